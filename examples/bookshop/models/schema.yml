version: 2

sources:
  - name: raw
    tables:
      - name: orders
        description: Orders from the online shop

models:
  - name: sales
    description: One row for each paid order
  - name: genre_revenue
    description: Revenue by book genre
    columns:
      - name: revenue
        description: Total of paid orders, in dollars

exposures:
  - name: finance_dashboard
    type: dashboard
    owner:
      name: finance
    depends_on:
      - ref('genre_revenue')
