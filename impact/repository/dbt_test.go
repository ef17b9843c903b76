package repository

import "testing"

func TestModelsOfATargetForProductionAreStoredInItsSchema(t *testing.T) {
	for target, want := range map[string]string{
		"prod":           "shop.mart.orders",
		"PROD":           "shop.mart.orders",
		"live":           "shop.mart.orders",
		"snowflake_prod": "shop.mart.orders",
		"dev":            "orders",
		"product_tests":  "orders",
	} {
		files := map[string]string{
			"dbt_project.yml":   "name: shop\nprofile: shop",
			"profiles.yml":      "shop: {target: " + target + ", outputs: {" + target + ": " + postgresTarget + "}}",
			"models/orders.sql": "select 1 as id",
		}
		r, err := (&Git{Folder: t.TempDir()}).readRevision(t.Context(), files, files, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Stored["orders"]; got != want {
			t.Errorf("with the target %s, the table is %q, want %q", target, got, want)
		}
	}
}

const postgresTarget = "{type: postgres, host: db, dbname: shop, schema: mart}"
