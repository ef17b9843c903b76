select pier from {{ source('app', 'riders') }}
