{{ config(alias='mail', tags=['shared'], post_hook=["{{ keep_copy() }}", "analyze {{ this }}"]) }}
with riders as (select * from {{ ref('riders', v=2) }})
select contact, r.pier,
  {% for p in var('piers') %}r.pier = '{{ p }}' as at_{{ p }},{% endfor %}
  {{ tides.rounded('l.height') }} as height
from {{ ref('riders') }} r join riders using (pier) join {{ ref('tides', 'levels') }} l on true
