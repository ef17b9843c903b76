{#
  Stand-ins for macros of dbt's packages that are more than a function of their arguments. They have the columns and rows of the real
  ones as far as these are known without a database.
#}

{# The columns are listed only where a star would mean others, as in a join, which may be written with a comma. #}
{% macro dbt_utils__star(from, relation_alias='', except=[], prefix='', suffix='', quote_identifiers=true, unquote_aliases=false, rename={}) %}
{%- set table = relation_alias ~ '.' if relation_alias else '' %}
{%- set join = '(?i)\\sjoin[\\s({]|\\bfrom\\s+(\\{\\{[^}]*\\}\\}|[\\w."`]+)(\\s+(as\\s+)?\\w+)?\\s*,|,\\s*\\{\\{-?\\s*(ref|source)\\s*\\(|\\slateral\\s' %}
{%- set joined = not relation_alias and modules.re.search(join, model.raw_code or '') %}
{%- set names = dbt_utils.get_filtered_columns_in_relation(from, except) if joined or prefix or suffix or rename | length else [] %}
{%- for c in names %}
{{- table }}{{ adapter.quote(c) }}
{%- if c in rename %} as {{ rename[c] }}{% elif prefix or suffix %} as {{ adapter.quote(prefix ~ c ~ suffix) }}{% endif %}{% if not loop.last %}, {% endif %}
{%- else %}
{{- table }}*{% if except %} except (
{%- for c in except %}{{ adapter.quote(c) if modules.re.search('[^\\w"`]', c) and c[:1] not in '"`' else c }}{% if not loop.last %}, {% endif %}{% endfor -%}
){% endif %}
{%- endfor %}
{%- endmacro %}

{% macro dbt_utils__get_filtered_columns_in_relation(from, except=[]) %}
{%- set except = except | map('lower') | list %}
{%- set names = [] %}
{%- for c in adapter.get_columns_in_relation(from) if c.name | lower not in except %}{% do names.append(c.name) %}{% endfor %}
{{- return(names) }}
{%- endmacro %}

{% macro dbt_utils___is_relation(obj, macro) %}{% endmacro %}

{% macro dbt_utils___is_ephemeral(obj, macro) %}{% endmacro %}

{% macro dbt_utils__group_by(n) %}group by {% for i in range(n) %}{{ i + 1 }}{% if not loop.last %}, {% endif %}{% endfor %}{% endmacro %}

{#
  The macro matches columns by name. A relation with unknown columns gives all that are included, or else a star. EXCEPT after that
  would make a project without a profile look like one for BigQuery.
#}
{% macro dbt_utils__union_relations(relations, column_override={}, include=[], exclude=[], source_column_name='_dbt_source_relation', where='') %}
{%- set include = include | map('lower') | list %}
{%- set names = [] %}
{%- set known = [] %}
{%- set stars = [] %}
{%- for r in relations %}
{%- set is_known = adapter.knows_columns(r) %}
{%- set own = dbt_utils.get_filtered_columns_in_relation(r, exclude) | map('lower') | list if is_known else include %}
{%- do known.append(own) %}
{%- if not is_known and not include %}{% do stars.append(loop.index0) %}{% endif %}
{%- for c in own if c not in names and (not include or c in include) %}{% do names.append(c) %}{% endfor %}
{%- endfor %}
{%- for r in relations %}
{%- set own = known[loop.index0] %}
(select {% if source_column_name %}'{{ r }}' as {{ source_column_name }}, {% endif %}
{%- if loop.index0 in stars %}*{% if exclude %} exclude ({{ exclude | join(', ') }}){% endif %}
{%- else %}
{%- for c in names %}{{ adapter.quote(c) if c in own else 'null' }} as {{ adapter.quote(c) }}{% if not loop.last %}, {% endif %}{% else %}*{% endfor %}
{%- endif %}
from {{ r }}{% if where %} where {{ where }}{% endif %})
{% if not loop.last %}union all{% if stars %} by name{% endif %}{% endif %}
{%- endfor %}
{%- endmacro %}

{% macro dbt_utils__unpivot(relation=none, cast_to='varchar', exclude=[], remove=[], field_name='field_name', value_name='value', quote_identifiers=false, table=none) %}
{%- for c in dbt_utils.get_filtered_columns_in_relation(relation or table, (exclude or []) + (remove or [])) %}
select {% for e in exclude or [] %}{{ e }}, {% endfor %}'{{ c }}' as {{ field_name }}, cast({{ adapter.quote(c) }} as {{ cast_to }}) as {{ value_name }}
from {{ relation or table }}
{% if not loop.last %}union all{% endif %}
{%- endfor %}
{%- endmacro %}

{% macro dbt_utils__date_spine(datepart, start_date, end_date) %}select date_spine({{ start_date }}, {{ end_date }}) as date_{{ datepart }}{% endmacro %}

{% macro dbt_utils__generate_series(upper_bound) %}select generate_series(1, {{ upper_bound }}) as generated_number{% endmacro %}

{% macro dbt_utils__deduplicate(relation, partition_by, order_by) %}
select * from {{ relation }} qualify row_number() over (partition by {{ partition_by }} order by {{ order_by }}) = 1
{% endmacro %}

{% macro dbt_utils__pivot(column, values, alias=true, agg='sum', cmp='=', prefix='', suffix='', then_value=1, else_value=0, quote_identifiers=true, distinct=false) %}
{%- for v in values %}
{{ agg }}({% if distinct %}distinct {% endif %}case when {{ column }} {{ cmp }} '{{ v }}' then {{ then_value }} else {{ else_value }} end)
{%- if alias %} as {{ adapter.quote(prefix ~ v ~ suffix) if quote_identifiers else dbt_utils.slugify(prefix ~ v ~ suffix) }}{% endif %}{% if not loop.last %},{% endif %}
{%- endfor %}
{%- endmacro %}

{# The real one selects null for columns that the source lacks. Here, it has them all. #}
{% macro fivetran_utils__fill_staging_columns(source_columns, staging_columns) %}
{%- for c in staging_columns %}
{{ c.name }} as {{ c.alias or c.name }}{% if not loop.last %},{% endif %}
{%- endfor %}
{%- endmacro %}

{% macro dbt_utils__get_single_value(query, default=none) %}{{ return(adapter.query('get_single_value')) }}{% endmacro %}

{% macro dbt_utils__slugify(string) %}
{%- if string[:1] in '0123456789' %}_{% endif %}
{%- for c in string | lower | replace('-', ' ') | replace('  ', ' ') | replace(' ', '_') %}
{%- if c in 'abcdefghijklmnopqrstuvwxyz0123456789_' %}{{ c }}{% endif %}
{%- endfor %}
{%- endmacro %}

{% macro dbt_utils__get_column_values() %}{{ return(adapter.query('get_column_values')) }}{% endmacro %}

{% macro dbt_utils__get_query_results_as_dict() %}{{ return(adapter.query('get_query_results_as_dict')) }}{% endmacro %}

{% macro dbt_utils__get_relations_by_pattern() %}{{ return(adapter.query('get_relations_by_pattern')) }}{% endmacro %}

{% macro dbt_utils__get_relations_by_prefix() %}{{ return(adapter.query('get_relations_by_prefix')) }}{% endmacro %}

{% macro dbt_utils__generate_surrogate_key(field_list) %}generate_surrogate_key(coalesce({{ field_list | join(", ''), coalesce(") }}, '')){% endmacro %}

{% macro dbt_utils__safe_divide(numerator, denominator) %}({{ numerator }}) / nullif({{ denominator }}, 0){% endmacro %}

{% macro dbt_utils__safe_add(field_list) %}coalesce({{ field_list | join(', 0) + coalesce(') }}, 0){% endmacro %}

{% macro dbt_utils__safe_subtract(field_list) %}coalesce({{ field_list | join(', 0) - coalesce(') }}, 0){% endmacro %}

{% macro dbt_utils__get_url_parameter(field, url_parameter) %}get_url_parameter({{ field }}, '{{ url_parameter }}'){% endmacro %}

{% macro dbt_utils__haversine_distance(lat1, lon1, lat2, lon2, unit='mi') %}haversine_distance({{ lat1 }}, {{ lon1 }}, {{ lat2 }}, {{ lon2 }}){% endmacro %}

{% macro dbt_utils__log_info(message) %}{% endmacro %}
