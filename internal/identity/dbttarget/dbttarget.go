// Package dbttarget tells from its name what a target in a profile of dbt is for.
package dbttarget

import "regexp"

var production = regexp.MustCompile(
	`(?i)^((snowflake|bigquery|bq|redshift|postgres|databricks)[-_])?(prod|production|prd|live)([-_]\w+)?$`)

// IsProduction reports whether a name is that of a target for production, and does not only resemble one: prd, but
// not pre_prod.
func IsProduction(name string) bool { return production.MatchString(name) }
