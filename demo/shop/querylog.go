package shop

import (
	"encoding/json"
	"fmt"
	"time"
)

// loggedDays is how many days the query log has, up to yesterday.
const loggedDays = 14

// loggedQueries are what people and programs ask the database of reports, so many times on a working day.
var loggedQueries = []struct {
	user      string
	times     int
	statement string
}{
	{"metabase", 9, "SELECT DATE_TRUNC(day, 'week'), SUM(net_revenue) / SUM(orders) FROM daily_revenue GROUP BY 1"},
	{"metabase", 4, "SELECT category, SUM(profit_amount) / SUM(sales_amount) FROM product_sales GROUP BY category"},
	{"data_service", 6, "SELECT day, country, orders, net_revenue FROM daily_revenue WHERE day >= '2026-01-01' ORDER BY day"},
	{"mei", 2, "SELECT country, gross_revenue - net_revenue FROM daily_revenue WHERE is_holiday = 1"},
	{"jonas", 1, "SELECT channel, SUM(net_amount) FROM order_revenue GROUP BY channel"},
}

// QueryLog returns the request with the queries that the database of reports has answered in the days before a time. Those of a day
// are always the same, so a demo that is started again counts them once.
func QueryLog(now time.Time) (Request, error) {
	var messages []map[string]any
	for ago := loggedDays; ago > 0; ago-- {
		day := now.UTC().Truncate(24*time.Hour).AddDate(0, 0, -ago)
		for i, q := range loggedQueries {
			times := q.times + day.YearDay()*(i+1)%3
			if day.Weekday() == time.Saturday || day.Weekday() == time.Sunday {
				times /= 4
			}
			for n := range times {
				messages = append(messages, map[string]any{"query": map[string]any{
					"namespace": Namespace, "database": "internal", "schema": "report", "user": q.user, "statement": q.statement,
					"time": day.Add(time.Duration(8+n) * time.Hour), "id": fmt.Sprint(i, "-", n),
				}})
			}
		}
	}
	body, err := json.Marshal(messages)
	return Request{Reports, "/api/v1/lineage/batch", "application/json", body}, err
}
