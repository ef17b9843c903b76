package scan

import (
	"slices"
	"testing"

	"headwater/ingest"
	"headwater/internal/mention"
)

func TestMappedClassesGetThePrefixOfTheSettings(t *testing.T) {
	const model = "class OrderLine < ApplicationRecord\nend\n"
	for settings, want := range map[string]bool{
		`config.active_record.table_name_prefix = "shop_"`: true,
		"def self.table_name_prefix\n  'shop_'\nend":       true,
		`'prefix' => env('DB_PREFIX', 'shop_'),`:           true,
		`NamingStrategy{TablePrefix: "shop_"}`:             true,
		`config.cache_prefix = "shop_"`:                    false,
	} {
		unread := []ingest.Unread{mentionsOf("order_line.rb", model), mentionsOf("application.rb", settings)}
		addPrefixedTables(unread, []mapping{
			mappingOf("order_line.rb", model, &unread[0]), mappingOf("application.rb", settings, &unread[1]),
		})
		table := mention.Named("shop_order_lines", 0)
		if got := slices.ContainsFunc(unread[0].Mentions.Tables, table.Matches); got != want {
			t.Errorf("with %s, the class may have the table: %t", settings, got)
		}
	}
}
