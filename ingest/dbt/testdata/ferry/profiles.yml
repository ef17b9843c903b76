ferry: {target: prod, outputs: {prod: {type: duckdb, path: port.duckdb, schema: core}}}
