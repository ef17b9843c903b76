package eval

// This file has the options of libraries that are followed, or known to leave a value as it is. Any other option makes
// the value unknown, which casts a doubt only where it ends up in SQL or in the name of a table.

import (
	"cmp"
	"slices"
	"strings"
)

var (
	// parameterOptions are those of an option of Click or Typer.
	parameterOptions = strings.Fields(`
		default default_factory envvar callback parser flag_value expose_value
		type required help metavar hidden deprecated is_flag is_eager multiple nargs count case_sensitive formats
		min max prompt prompt_required confirmation_prompt hide_input show_default show_choices show_envvar
		rich_help_panel shell_complete autocompletion allow_from_autoenv
		exists file_okay dir_okay readable writable resolve_path allow_dash path_type mode encoding`)
	// fieldOptions are those of a Field of Pydantic.
	fieldOptions = strings.Fields(`
		default default_factory alias validation_alias validate_default
		env serialization_alias title description example examples json_schema_extra deprecated exclude repr frozen
		init kw_only strict discriminator pattern regex gt ge lt le multiple_of min_length max_length min_items
		max_items max_digits decimal_places`)
	// modelOptions are those in the configuration of a model of Pydantic.
	modelOptions = strings.Fields(`
		validate_default
		title extra frozen allow_mutation strict arbitrary_types_allowed validate_assignment use_enum_values
		populate_by_name validate_by_name validate_by_alias allow_population_by_field_name from_attributes orm_mode
		protected_namespaces json_encoders json_schema_extra schema_extra hide_input_in_errors str_strip_whitespace
		env_file env_file_encoding env_prefix env_nested_delimiter env_ignore_empty case_sensitive secrets_dir`)
	// schemaOptions are those of a DataFrameSchema of Pandera. changesData looks at the first four.
	schemaOptions = strings.Fields(`
		strict drop_invalid_rows parsers add_missing_columns
		columns checks index dtype coerce name ordered unique report_duplicates unique_column_names title description
		metadata`)
)

// hasOtherOption reports whether a call turns on an option that is not among the known ones.
func hasOtherOption(options []Keyword, known []string) bool {
	return slices.ContainsFunc(options, func(k Keyword) bool {
		return k.Value != nil && k.Value != false && !slices.Contains(known, k.Name)
	})
}

// hasOtherFieldOption reports whether a field of a model of Pydantic has such an option, or the model does.
func (c *Class) hasOtherFieldOption(markers []*Unknown) bool {
	if !c.extends("pydantic") {
		return false
	}
	var options []Keyword
	switch config := cmp.Or(c.find("model_config", nil), c.find("Config", nil)).(type) {
	case *Dict:
		options = keywordsOf(config)
	case *Unknown:
		options = config.Args.Keywords
	case *Class:
		options = keywordsOf(config.members)
	}
	return hasOtherOption(options, modelOptions) || slices.ContainsFunc(markers, func(u *Unknown) bool {
		return u.calledName() == "Field" && hasOtherOption(u.Args.Keywords, fieldOptions)
	})
}
