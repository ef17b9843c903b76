create table raw.orders (
    id          integer primary key,
    book_id     integer not null,
    email       text not null,
    quantity    integer not null,
    price_cents integer not null,
    status      text not null
);
