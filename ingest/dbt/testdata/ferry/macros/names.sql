{% macro generate_schema_name(custom, node) %}{{ custom or target.schema }}{% endmacro %}
{% macro keep_copy() %}insert into audit.copies select contact from {{ this }}{% endmacro %}
