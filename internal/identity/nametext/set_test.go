package nametext

import "testing"

func TestFind(t *testing.T) {
	var s Set
	for _, name := range []string{"hr.pay_{date}", "out/bonus_2026-12-30.csv", "visits/{hour}", "hr.user", "hr.薪资"} {
		s.Add(OfStore(name)...)
	}
	s.Add(OfColumn("ip", InIdentifiers, OfStore("crm.leads"))...)
	s.Add(OfColumn("home.zip_code", InIdentifiers, nil)...)
	s.Add(OfStore("übung")...)
	s.Add(OfColumn("grade", Alone, nil)...)
	s.Add(OfStore("lab.hiv_results")...)
	s.Add(OfStore("hr.severance")...)
	for text, want := range map[string]bool{
		`"HR"."PAY_20270101"`: true, "loadPay20270101": true, `{"sql": "from\npay"}`: true, "hr%2Epay": true,
		"s3://lake/visits/2026/01/02/03": true, "bonus_2027-01-01.csv": true, "无法读取薪资表": true, `\u85aa\u8d44`: true,
		"hr.user": true, "leads.ip": true, "zipCode_idx": true, "the grade": true, `C:\visits`: true,
		"hr.payments": false, "repay": false, "a.csv": false, "the user": false, "ip": false, "grade_id": false,
		"\x1b[31mpay\x1b[0m": true, `\u001b[1;31mpay`: true, "hr&#46;user": true, "in visi…": true, "visi": false,
		`\xc3\xbcbung`: true, `\303\274bung`: true, "u\u0308bung": true,
		"tblhiv_results": true, "hiv_resultsv2": true, "two PAYs": true, "the hiv result says": false,
		"PAYValidator": true, "parsePAYField": true, "perseverance": false, "tblseverance": true,
		"2026-12-30": false, "": false, "\xff": false,
	} {
		got := false
		for range s.Find(text) {
			got = true
		}
		if got != want {
			t.Errorf("%q: got %t", text, got)
		}
	}
}
