require "pg"

db = PG.connect(dbname: "shop")
db.exec("SELECT email FROM raw.orders").each do |row|
  db.exec_params("INSERT INTO marketing.recipients (email) VALUES ($1)", [row["email"]])
end
