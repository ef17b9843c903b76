package tagging

import (
	"testing"

	"headwater/analysis/tags"
	"headwater/gateway/feed"
	"headwater/graph"
)

func TestStarterRules(t *testing.T) {
	for _, r := range StarterRules() {
		if err := r.Check(); err != nil {
			t.Error(err)
		}
	}
	matcher := tags.Matcher{Rules: compile(StarterRules())}
	table := feed.ID(graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "t"}.ID())
	for column, want := range map[string]string{
		"email": "email", "customerEmailAddress": "email", "user.e_mail": "email", "PHONE_NUMBER": "phone", "Last Name": "name",
		"address": "address", "web_address": "", "dob": "birth-date", "address_line_1": "address", "client_ip": "ip-address", "ssn": "national-id", "iban": "payment", "手机号": "phone",
		"has_email": "", "email_domain": "", "email_hash": "", "hashed_email": "", "zip": "", "ship": "", "iphone": "", "name": "", "is_mobile": "",
		"contenttype_full_name": "", "user_full_name": "name",
	} {
		got := ""
		for _, m := range matcher.Matches((&feed.Node{ID: table, Columns: []feed.Column{{Path: column}}}).View()) {
			got += m.Rule.Value
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", column, got, want)
		}
	}
}
