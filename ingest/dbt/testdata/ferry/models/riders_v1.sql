select email as contact, pier from {{ ref('everyone') }}
