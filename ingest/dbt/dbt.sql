{#
  Stand-ins for the macros of dbt itself. They read the same columns as those for any database, in SQL that every dialect parses.
#}

{% macro default__generate_database_name(custom_database_name=none, node=none) %}{{ custom_database_name or target.database }}{% endmacro %}

{% macro default__generate_schema_name(custom_schema_name, node) -%}
{{ target.schema }}{% if custom_schema_name %}_{{ custom_schema_name | trim }}{% endif %}
{%- endmacro %}

{% macro default__generate_alias_name(custom_alias_name=none, node=none) -%}
{% if custom_alias_name %}{{ custom_alias_name | trim }}{% else %}{{ node.name }}{% if node.version %}_v{{ node.version | replace('.', '_') }}{% endif %}{% endif %}
{%- endmacro %}

{% macro generate_database_name(custom_database_name=none, node=none) %}{{ dbt.default__generate_database_name(custom_database_name, node) }}{% endmacro %}
{% macro generate_schema_name(custom_schema_name=none, node=none) %}{{ dbt.default__generate_schema_name(custom_schema_name, node) }}{% endmacro %}
{% macro generate_alias_name(custom_alias_name=none, node=none) %}{{ dbt.default__generate_alias_name(custom_alias_name, node) }}{% endmacro %}

{% macro generate_schema_name_for_env(custom_schema_name, node) -%}
{% if target.name == 'prod' and custom_schema_name %}{{ custom_schema_name | trim }}{% else %}{{ target.schema }}{% endif %}
{%- endmacro %}

{% macro should_full_refresh() %}{{ return(false) }}{% endmacro %}
{% macro load_relation(relation) %}{{ return(relation) }}{% endmacro %}
{% macro load_cached_relation(relation) %}{{ return(relation) }}{% endmacro %}
{% macro get_columns_in_relation(relation) %}{{ return(adapter.get_columns_in_relation(relation)) }}{% endmacro %}
{% macro get_columns_in_query(select_sql) %}{{ return(adapter.query('get_columns_in_query')) }}{% endmacro %}
{% macro make_temp_relation(base_relation, suffix='__dbt_tmp') %}{{ return(base_relation.replace_path(identifier=base_relation.identifier ~ suffix)) }}{% endmacro %}
{% macro create_table_as(temporary, relation, sql) %}create {{ 'temporary ' if temporary }}table {{ relation }} as {{ sql }}{% endmacro %}
{% macro create_view_as(relation, sql) %}create view {{ relation }} as {{ sql }}{% endmacro %}
{% macro set_sql_header(config) %}{% endmacro %}
{% macro before_begin(sql) %}{{ sql }}{% endmacro %}
{% macro after_commit(sql) %}{{ sql }}{% endmacro %}
{% macro in_transaction(sql) %}{{ sql }}{% endmacro %}

{% macro type_string() %}{{ 'string' if target.type in ['bigquery', 'spark', 'databricks'] else 'text' }}{% endmacro %}
{% macro type_timestamp() %}timestamp{% endmacro %}
{% macro type_int() %}integer{% endmacro %}
{% macro type_bigint() %}bigint{% endmacro %}
{% macro type_float() %}float{% endmacro %}
{% macro type_numeric() %}numeric(28, 6){% endmacro %}
{% macro type_boolean() %}boolean{% endmacro %}

{% macro current_timestamp() %}now(){% endmacro %}
{% macro current_timestamp_backcompat() %}now(){% endmacro %}
{% macro current_timestamp_in_utc_backcompat() %}now(){% endmacro %}
{% macro snapshot_get_time() %}now(){% endmacro %}
{% macro date(year, month, day) %}date '{{ '%04d-%02d-%02d' % (year | int, month | int, day | int) }}'{% endmacro %}
{% macro date_trunc(datepart, date) %}date_trunc('{{ datepart | trim("'") }}', {{ date }}){% endmacro %}
{% macro last_day(date, datepart) %}last_day({{ date }}, '{{ datepart | trim("'") }}'){% endmacro %}
{% macro dateadd(datepart, interval, from_date_or_timestamp) %}dateadd('{{ datepart | trim("'") }}', {{ interval }}, {{ from_date_or_timestamp }}){% endmacro %}
{% macro datediff(first_date, second_date, datepart) %}datediff('{{ datepart | trim("'") }}', {{ first_date }}, {{ second_date }}){% endmacro %}
{% macro date_spine(datepart, start_date, end_date) %}{{ dbt_utils.date_spine(datepart, start_date, end_date) }}{% endmacro %}
{% macro generate_series(upper_bound) %}{{ dbt_utils.generate_series(upper_bound) }}{% endmacro %}

{% macro cast(field, type) %}cast({{ field }} as {{ type }}){% endmacro %}
{% macro safe_cast(field, type) %}cast({{ field }} as {{ type }}){% endmacro %}
{% macro cast_bool_to_text(field) %}cast({{ field }} as {{ dbt.type_string() }}){% endmacro %}
{% macro concat(fields) %}concat({{ fields | join(', ') }}){% endmacro %}
{% macro hash(field) %}md5({{ field }}){% endmacro %}
{% macro length(expression) %}length({{ expression }}){% endmacro %}
{% macro position(substring_text, string_text) %}strpos({{ string_text }}, {{ substring_text }}){% endmacro %}
{% macro replace(field, old_chars, new_chars) %}replace({{ field }}, {{ old_chars }}, {{ new_chars }}){% endmacro %}
{% macro right(string_text, length_expression) %}right({{ string_text }}, {{ length_expression }}){% endmacro %}
{% macro split_part(string_text, delimiter_text, part_number) %}split_part({{ string_text }}, {{ delimiter_text }}, {{ part_number }}){% endmacro %}
{% macro string_literal(value) %}'{{ value }}'{% endmacro %}
{% macro escape_single_quotes(expression) %}{{ expression | replace("'", "\\'" if target.type in ['bigquery', 'spark', 'databricks'] else "''") }}{% endmacro %}
{% macro equals(expr1, expr2) %}({{ expr1 }} is not distinct from {{ expr2 }}){% endmacro %}

{% macro any_value(expression) %}any_value({{ expression }}){% endmacro %}
{% macro bool_or(expression) %}bool_or({{ expression }}){% endmacro %}
{% macro listagg(measure, delimiter_text="','", order_by_clause=none, limit_num=none) -%}
string_agg({{ measure }}, {{ delimiter_text }} {{ order_by_clause or '' }})
{%- endmacro %}

{% macro array_construct(inputs=[], data_type=none) %}array_construct({{ inputs | join(', ') }}){% endmacro %}
{% macro array_append(array, new_element) %}array_append({{ array }}, {{ new_element }}){% endmacro %}
{% macro array_concat(array_1, array_2) %}array_concat({{ array_1 }}, {{ array_2 }}){% endmacro %}

{% macro except() %}except{{ ' distinct' if target.type == 'bigquery' }}{% endmacro %}
{% macro intersect() %}intersect{{ ' distinct' if target.type == 'bigquery' }}{% endmacro %}
