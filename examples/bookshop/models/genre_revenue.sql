select
    books.genre,
    sum(sales.amount) as revenue
from {{ ref('sales') }} as sales
join {{ ref('books') }} as books on books.id = sales.book_id
group by books.genre
