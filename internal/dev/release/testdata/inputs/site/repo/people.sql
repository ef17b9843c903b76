insert into shop.mart.people select id, lower(email) as contact from shop.public.users;
