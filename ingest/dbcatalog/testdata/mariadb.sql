CREATE DATABASE shop;
CREATE DATABASE mart;

CREATE TABLE shop.customers (id int AUTO_INCREMENT PRIMARY KEY, name varchar(80) COMMENT 'As on the invoice, 姓名') COMMENT 'People who buy';
CREATE TABLE shop.Orders (id bigint, customer_id int, total decimal(10, 2), status enum('new', 'paid'), year int)
    PARTITION BY RANGE (year) (PARTITION p2025 VALUES LESS THAN (2026), PARTITION rest VALUES LESS THAN MAXVALUE);
CREATE TABLE shop.order_log (order_id bigint, note text);
CREATE SEQUENCE shop.numbers;
CREATE TABLE mart.totals (customer_id int PRIMARY KEY, total decimal(12, 2));

CREATE VIEW mart.revenue AS
    SELECT concat(c.name, '''s') AS whose, sum(o.total) AS total, group_concat(DISTINCT o.status ORDER BY o.id SEPARATOR ',') AS states
    FROM shop.Orders o JOIN shop.customers c ON c.id = o.customer_id WHERE o.year > 2020 GROUP BY c.name;

CREATE PROCEDURE mart.refresh(IN since int) COMMENT 'Nightly' MODIFIES SQL DATA
BEGIN
    DECLARE EXIT HANDLER FOR SQLEXCEPTION ROLLBACK;
    CREATE TEMPORARY TABLE fresh AS SELECT customer_id, sum(total) AS total FROM shop.Orders WHERE year >= since GROUP BY 1;
    INSERT INTO totals SELECT * FROM fresh ON DUPLICATE KEY UPDATE total = VALUES(total);
    DROP TEMPORARY TABLE fresh;
END;
CREATE FUNCTION mart.refresh(who int) RETURNS decimal(12, 2) READS SQL DATA RETURN (SELECT total FROM totals WHERE customer_id = who);
CREATE PROCEDURE mart.dynamic(source text)
BEGIN
    SET @s = concat('INSERT INTO totals SELECT * FROM ', source);
    PREPARE s FROM @s;
    EXECUTE s;
END;
CREATE TRIGGER shop.logged AFTER UPDATE ON shop.Orders FOR EACH ROW INSERT INTO order_log VALUES (NEW.id, concat('it''s ', NEW.status));
CREATE EVENT shop.purge_log ON SCHEDULE EVERY 1 DAY DO DELETE FROM order_log WHERE order_id NOT IN (SELECT id FROM Orders);

CREATE TABLE shop.dropped (id int, note text);
CREATE VIEW shop.orphan AS SELECT id, note FROM shop.dropped;
DROP TABLE shop.dropped;

CREATE TABLE shop.cards (number int PRIMARY KEY, credit int, doubled int AS (credit * 2) STORED, touched date);
CREATE TABLE mart.charges (card int, amount int, CONSTRAINT of_card FOREIGN KEY (card) REFERENCES shop.cards (number));
CREATE TRIGGER shop.touching BEFORE UPDATE ON shop.cards FOR EACH ROW SET NEW.touched = current_date;
