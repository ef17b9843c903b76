select
    id as order_id,
    book_id,
    quantity * price_cents / 100.0 as amount
from {{ source('raw', 'orders') }}
where status = 'paid'
