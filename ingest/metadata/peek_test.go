package metadata

import "testing"

func TestPeekAgreesWithMessage(t *testing.T) {
	for name, isSimple := range map[string]bool{"dw.orders": true, "dw.订单": true, `dw."a.b"`: false, `a\b`: false} {
		table := DataStore{Ref: Ref{Namespace: "hive://dw", Name: name}, Description: "Orders"}
		if ref, ok := Peek(table.Message()); ok != isSimple || ok && ref != table.Ref {
			t.Errorf("%s: got %v, %v", name, ref, ok)
		}
	}
	for _, other := range []string{"", `{"task":{"namespace":"a","name":"b"}}`} {
		if ref, ok := Peek([]byte(other)); ok {
			t.Errorf("%q: got %v", other, ref)
		}
	}
}
