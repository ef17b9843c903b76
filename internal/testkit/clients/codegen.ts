import type { CodegenConfig } from '@graphql-codegen/cli'

// Generates types for the queries in typed.ts from the schema that the demo serves.
const config: CodegenConfig = {
  schema: (process.env.HEADWATER ?? 'http://127.0.0.1:8080') + '/graphql',
  documents: ['typed.ts'],
  generates: { './generated/': { preset: 'client', config: { scalars: { DateTime: 'string', JSON: 'Record<string, unknown>' } } } },
}
export default config
