create view shop.mart.cities as select city, count(*) as n from shop.public.users where id in (select user_id from shop.public.orders) group by city;
