package dated

import "testing"

func TestMatchWildcard(t *testing.T) {
	for c, want := range map[[2]string]bool{
		{"hr.pay_20*", "hr.pay_{date}"}:            true,
		{"HR.PAY_2*", "HR.PAY_{DATE}"}:             true,
		{"hr.pay_20261230", "hr.pay_{date}"}:       true,
		{"hr.*1231", "hr.pay_{date}"}:              true,
		{"visits/*/*/*", "visits/{date}"}:          true,
		{"out/*2026-*.csv", "out/fees_{date}.csv"}: true,
		{"dump_20261230_0715", "dump_{time}"}:      true,
		{"p.d.hits_2026*", "p.d.hits_*"}:           true,
		{"2026/*/a_2026*", "{month}/a_{date}"}:     true,
		{"hr.pay_19*", "hr.pay_{date}"}:            false,
		{"hr.pay_2026", "hr.pay_{date}"}:           false,
		{"hr.pay_20*_old", "hr.pay_{date}"}:        false,
		{"hr.pay_20*", "hr.pay_{id}"}:              false,
		{"*_01", "hr.pay_{date}"}:                  false,
		{"*-*", "hr.pay_{date}"}:                   false,
	} {
		if got := MatchWildcard(c[0], c[1]); got != want {
			t.Errorf("%q: got %t", c, got)
		}
	}
}
