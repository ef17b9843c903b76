select * from {{ ref('piers') }} where berths < 1
