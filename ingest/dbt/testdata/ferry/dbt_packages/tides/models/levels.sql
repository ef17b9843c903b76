select {{ var('unit') }} as height from raw.gauges
