view: revenue {
  sql_table_name: mart.revenue ;;
  dimension: city {
    sql: ${TABLE}.city ;;
  }
  measure: turnover {
    type: sum
    sql: ${TABLE}.total ;;
  }
}
