package match

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"headwater/internal/columntype"
)

func TestValuesAreFoundInOtherForms(t *testing.T) {
	const text, number, date = columntype.Text, columntype.Number, columntype.Time
	const none Quality = 99
	long := strings.Repeat("many words ", 10)
	for _, c := range []struct {
		family      columntype.Family
		value, text string
		want        Quality
	}{
		{text, "Ann Lee", "Ann Lee", Equal},
		{text, "Ann Lee", "Dear Ann Lee,", Contained},
		{text, "Zoë O'Neil", "/people/zoe-oneil", Changed},
		{text, "McDonald", "MCDONALD", Changed},
		{text, "Smith", "AnnSmith", Contained},
		{text, "Smith", "Smithson", none},
		{text, "山田", "山田太郎様", Contained},
		{text, "6085551023", "(608) 555-1023", Changed},
		{text, "A rather long title of a book", "A rather long titl…", Changed},
		{text, long + "and an end", long + "[more]", Changed},
		{text, "true", "true", none},
		{text, "Germany", "Germany", none},
		{text, "EUR", "EUR", none},
		{text, "42", "42", none},
		{number, "1234.50", "1234.5", Equal},
		{number, "1234.50", "$1,234.50 due", Contained},
		{number, "1234.50", "1.234,50 €", Equal},
		{number, "123450", "1,234.50", Changed},
		{number, "12.3456", "12.35", Changed},
		{number, "100023", "/orders/100023/", Contained},
		{number, "100023", "a100023f", none},
		{number, "1", "1", none},
		{number, "2024", "2024", none},
		{date, "1990-03-05", "March 5, 1990", Equal},
		{date, "1990-03-05", "born 05.03.1990", Contained},
		{date, "1990-03-05", "3/5/1990", Equal},
		{date, "1990-03-05", "1990年3月5日", Equal},
		{date, "1990-03-05", "1990-03-05T00:00:00.000Z", Contained},
		{date, "1990-03-05", "1990-03-06", none},
		{date, "2020-03-05 15:07:09.123456+00", "2020-03-05T16:07:09.123+01:00", Equal},
		{date, "2020-03-05 15:07:09", "5 Mar 2020, 10:07 a.m.", Changed},
		{date, "2020-03-05 15:07:09", "1583420829", Equal},
		{date, "2026-01-01 12:00:05", "2026-01-01 12:00:05", none}, // during the test
		{columntype.Boolean, "true", "true", none},
	} {
		x := NewIndex()
		now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
		x.Now = [2]time.Time{now, now}
		x.Add("something else")
		id, _ := x.Add(c.text)
		s, got := x.NewSource(c.family), none
		s.Add(c.value, nil)
		for _, h := range s.Hits {
			if h.Text == id && (got == none || h.Quality > got) {
				got = h.Quality
			}
		}
		if got != c.want {
			t.Errorf("%q in %q: quality %d, want %d", c.value, c.text, got, c.want)
		}
	}
}

func TestNumberProvesLessInALargerColumn(t *testing.T) {
	bitsAmong := func(rows int) float64 {
		x := NewIndex()
		x.Add("123457")
		s := x.NewSource(columntype.Number)
		for i := range rows {
			s.Add(strconv.Itoa(123457+i), nil)
		}
		return s.Bits(&s.Hits[0])
	}
	if few, many := bitsAmong(1), bitsAmong(200_000); few < 16 || many > 4 {
		t.Errorf("%.1f bits alone and %.1f among many, want at least 16 and at most 4", few, many)
	}
}

func FuzzLookUp(f *testing.F) {
	f.Add("Zoë 1,5", "5 Mar 2020, 10:07 zoe 1.5…")
	f.Fuzz(func(t *testing.T, value, text string) {
		x := NewIndex()
		id, _ := x.Add(text)
		for _, family := range []columntype.Family{columntype.Text, columntype.Number, columntype.Time} {
			s := x.NewSource(family)
			s.AddAny(value, nil)
			for _, h := range s.Hits {
				if h.Start < 0 || h.Start >= h.End || int(h.End) > len(x.Folded(id)) {
					t.Errorf("the hit %+v is not within %q", h, x.Folded(id))
				}
			}
		}
	})
}
