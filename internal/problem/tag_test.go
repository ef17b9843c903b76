package problem

import "testing"

// The values are those that release 0.5.0 stored.
func TestTagsWithoutFacetKeepTheirIdentityInAnyWording(t *testing.T) {
	Scramble()
	defer Scramble()
	for value, want := range map[string]Code{
		"the write of a temporary table is not known":                               TemporaryWriteUnknown,
		"Hive's hook did not report the table a.b, which may be temporary or empty": HiveTableOmitted,
		"Flink did not report the data store behind a, b":                           FlinkStoreOmitted,
		"t: it may be in another schema or database because of USE x":               SessionDependentName,
		"Hive's hook did not report the table in time":                              "",
	} {
		v := OfTag(value, nil)
		if v.MainCode() != want || v.Key() != value || v.Cause().Key != Text(value).Cause().Key {
			t.Errorf("%q has the code %q, the key %q and the cause %q", value, v.MainCode(), v.Key(), v.Cause().Key)
		}
	}
}
