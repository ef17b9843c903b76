{% macro rounded(c) %}{{ return(adapter.dispatch('rounded', 'tides')(c)) }}{% endmacro %}
{% macro default__rounded(c) %}0{% endmacro %}
{% macro duckdb__rounded(c) %}round({{ c }}){% endmacro %}
