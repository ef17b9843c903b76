package dbt

import "testing"

func TestOperatorsAreThoseOfJinja(t *testing.T) {
	for expression, want := range map[string]string{
		"10 ** 3": "1000", "2 ** -1": "0.5", "range(2 ** 1) | length": "2", "7 % 4": "3", "-7 % 3": "2", "7 % -3": "-2", "7.5 % 2": "1.5",
		"'a_%s' % 1": "a_1", "'%s_%02d%%' % ('c', 1)": "c_01%", "'%.1f' % 2": "2.0", "'%(s)s.%(t)s' % {'s': 'raw', 't': 'orders'}": "raw.orders",
		"'a'.split('__')[-1]": "a", "'a__b'.split('__')[-1]": "b", "['a', 'b'][-2]": "a",
		// These fail.
		"9 ** (9 ** 9)": "", "1 % 0": "", "'%s' % (1, 2)": "", "'%s%s' % 1": "", "'%(a)s' % {'b': 1}": "", "'%y' % 1": "",
	} {
		if n := compileModel(t, "{{ "+expression+" }}", ""); n.CompiledCode != want || (n.Problem != "") != (want == "") {
			t.Errorf("%s: got %q with the problem %q, want %q", expression, n.CompiledCode, n.Problem, want)
		}
	}
}
