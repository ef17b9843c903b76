CREATE SCHEMA mart;
CREATE SCHEMA "Sales";
CREATE TYPE address AS (city text, zip text);

CREATE TABLE customers (id serial PRIMARY KEY, name varchar(80), gone int, referrer int, home address, tags text[], profile jsonb);
ALTER TABLE customers DROP COLUMN gone;
COMMENT ON TABLE customers IS 'People who buy';
COMMENT ON COLUMN customers.name IS 'As on the invoice, 姓名';

CREATE TABLE orders (id bigint, customer_id int, total numeric(10, 2), status text, placed timestamptz) PARTITION BY RANGE (placed);
CREATE TABLE orders_2025 PARTITION OF orders FOR VALUES FROM ('2025-01-01') TO ('2026-01-01');
CREATE TABLE orders_2026 PARTITION OF orders FOR VALUES FROM ('2026-01-01') TO ('2027-01-01') PARTITION BY LIST (status);
CREATE TABLE mart.orders_2026_rest PARTITION OF orders_2026 DEFAULT;
CREATE TABLE order_log (order_id bigint, old_status text, new_status text);
CREATE TABLE "Sales"."ORDERS" ("Day" date, "net amount" numeric);
CREATE TABLE mart.totals (customer_id int PRIMARY KEY, total numeric);

CREATE VIEW mart.everything AS SELECT * FROM customers;
CREATE VIEW mart.renamed (who, town) AS SELECT name, (home).city FROM mart.everything WHERE id > 0;
CREATE VIEW "Sales"."by.day" AS SELECT "Day", sum("net amount") FROM "Sales"."ORDERS" GROUP BY ROLLUP (1) HAVING count(*) > 1;
CREATE VIEW mart.joined AS
    SELECT customer_id, o.total - t.total AS difference FROM orders o FULL JOIN mart.totals t USING (customer_id);
CREATE VIEW mart.latest AS
    SELECT DISTINCT ON (customer_id) id, rank() OVER w AS place, sum(total) FILTER (WHERE status = 'paid') OVER w AS paid
    FROM orders WINDOW w AS (ORDER BY placed);
CREATE VIEW mart.referrals AS
    WITH RECURSIVE chain AS (
        SELECT id, 0 AS depth FROM customers WHERE referrer IS NULL
        UNION ALL SELECT c.id, depth + 1 FROM customers c JOIN chain ON chain.id = c.referrer)
    SELECT * FROM chain;
CREATE VIEW mart.tagged AS
    SELECT tag.name, p.key, c.profile #>> '{a,b}' AS nested, last.placed AT TIME ZONE 'UTC' AS at
    FROM customers c, unnest(c.tags) WITH ORDINALITY tag(name, n), jsonb_each_text(c.profile) p,
        LATERAL (SELECT placed FROM orders o WHERE o.customer_id = c.id ORDER BY o.id DESC LIMIT 1) last;
CREATE VIEW mart.idle AS
    SELECT id, (SELECT max(total) FROM mart.totals) AS best FROM customers c
    WHERE NOT EXISTS (SELECT FROM orders o WHERE o.customer_id = c.id AND status IN ('paid', 'sent')) AND name ILIKE ANY (tags)
    EXCEPT SELECT order_id, 0 FROM order_log WHERE old_status IS DISTINCT FROM new_status;
CREATE MATERIALIZED VIEW mart.revenue AS
    SELECT c.name, extract(year FROM placed) AS year, percentile_cont(0.5) WITHIN GROUP (ORDER BY total) AS median,
        string_agg(status, ',' ORDER BY o.id) AS states
    FROM orders o JOIN customers c ON c.id = o.customer_id GROUP BY 1, 2;
ALTER MATERIALIZED VIEW mart.revenue OWNER TO reader;

CREATE PROCEDURE mart.refresh(since date) LANGUAGE plpgsql AS $$
DECLARE r record;
BEGIN
    FOR r IN SELECT customer_id, sum(total) AS total FROM orders WHERE placed >= since GROUP BY 1 LOOP
        INSERT INTO totals VALUES (r.customer_id, r.total) ON CONFLICT (customer_id) DO UPDATE SET total = excluded.total;
    END LOOP;
EXCEPTION WHEN others THEN RAISE NOTICE 'failed';
END $$;
COMMENT ON PROCEDURE mart.refresh(date) IS 'Nightly';
CREATE PROCEDURE mart.refresh(source text, days int) LANGUAGE plpgsql AS $$
BEGIN
    EXECUTE format('INSERT INTO mart.totals SELECT * FROM %I', source);
END $$;
CREATE PROCEDURE shadows() LANGUAGE plpgsql SET search_path = "Sales", public, mart AS $$
BEGIN
    WITH totals AS (SELECT id FROM Customers) INSERT INTO order_log (order_id) SELECT id FROM totals, pg_class;
    UPDATE order_log SET new_status = "Day" FROM "ORDERS" WHERE order_log.order_id = 1;
END $$;
CREATE PROCEDURE reset() LANGUAGE sql SET search_path = mart, public
BEGIN ATOMIC
    INSERT INTO mart.totals SELECT id, 0 FROM customers;
END;
CREATE FUNCTION total_of(who int) RETURNS numeric LANGUAGE sql SET search_path = mart
    AS 'SELECT total FROM totals WHERE customer_id = who';
CREATE FUNCTION total_of() RETURNS numeric RETURN (SELECT sum(total) FROM orders);
CREATE FUNCTION remote() RETURNS void LANGUAGE plpgsql AS $$
BEGIN
    PERFORM dblink_connect('host=db user=ann password=s3cret');
END $$;
CREATE FUNCTION native() RETURNS language_handler LANGUAGE c AS '$libdir/plpgsql', 'plpgsql_call_handler';
CREATE FUNCTION log_order() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE was text := OLD.status;
BEGIN
    INSERT INTO order_log VALUES (NEW.id, was, NEW.status);
    RETURN NEW;
END $$;
CREATE TRIGGER logged AFTER UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION log_order();

CREATE TABLE badges (code int, "CODE" int, label text);
CREATE PROCEDURE copy_codes() LANGUAGE sql AS 'INSERT INTO order_log (order_id) SELECT "CODE" FROM badges';
CREATE PROCEDURE copy_labels() LANGUAGE sql AS 'INSERT INTO order_log (new_status) SELECT label FROM badges';
CREATE TABLE notes (id int, "Old Text" text);
CREATE FUNCTION log_note() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO order_log (order_id, new_status) VALUES (NEW.id, NEW."Old Text");
    RETURN NEW;
END $$;
CREATE TRIGGER stale AFTER INSERT ON notes FOR EACH ROW EXECUTE FUNCTION log_note();
ALTER TABLE notes RENAME "Old Text" TO body;
CREATE PROCEDURE pull() LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notes SELECT * FROM dblink('other', 'SELECT id, body FROM far') AS t(id int, body text);
    PERFORM dblink_exec('other', 'DELETE FROM far');
END $$;

CREATE TABLE cards (number int PRIMARY KEY, holder text, credit int, doubled int GENERATED ALWAYS AS (credit * 2) STORED, touched date);
CREATE TABLE charges (card int REFERENCES cards, amount int);
CREATE POLICY own_cards ON cards USING (holder = current_user);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.touched := current_date; RETURN NEW; END $$;
CREATE TRIGGER touching BEFORE UPDATE ON cards FOR EACH ROW EXECUTE FUNCTION touch();

CREATE TABLE articles (title text, words tsvector, state text, pages int);
CREATE TRIGGER indexing BEFORE INSERT ON articles FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger(words, 'pg_catalog.english', title);
CREATE FUNCTION check_states() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM 1 FROM fresh WHERE state = 'bad'; RETURN NULL; END $$;
CREATE TRIGGER checking AFTER INSERT ON articles REFERENCING NEW TABLE AS fresh EXECUTE FUNCTION check_states();
CREATE FUNCTION sheets(a articles) RETURNS int LANGUAGE sql AS $$ SELECT a.pages / 2 $$;
