// The names and icons of the systems that hold data. The API calls them platforms, and names them by their URL scheme.
import {t} from '../messages'

/** The systems by the kind of their icon. The scheme of each is its name in lower case, or follows the colon. */
const known: Record<string, string> = {
  DATABASE:
    'PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,' +
    'Cassandra,HBase,Elasticsearch,SQL',
  WAREHOUSE:
    'Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,' +
    'Teradata,Vertica,Iceberg,Athena:awsathena',
  TOPIC: 'Kafka,Pulsar,Kinesis,RabbitMQ',
  KEY_VALUE: 'Redis,Memcached',
  FILE: 'S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS',
  DASHBOARD: 'Superset,Metabase,Grafana,Tableau,Looker',
}

export interface System {
  name: string
  icon: string
}

const systems = new Map<string, System>([
  ...Object.entries(known).flatMap(([icon, list]) =>
    list.split(',').map((entry): [string, System] => {
      const [name = '', scheme = name.toLowerCase()] = entry.split(':')
      return [scheme, {name, icon}]
    }),
  ),
  ['http', {name: t('web'), icon: 'PAGE'}],
  ['https', {name: t('web'), icon: 'PAGE'}],
  ['service', {name: t('services'), icon: 'ENDPOINT'}],
  ['file', {name: t('files'), icon: 'FILE'}],
])

export const systemOf = (platform: string | null): System =>
  systems.get(platform ?? '') ?? {name: platform ?? '', icon: 'GROUP'}

/** Returns the system of one data store. It is empty where the kind of the data store says more, as for a page. */
export const productOf = (platform: string | null): string =>
  /^(https?|service|file)$/.test(platform ?? '') ? '' : systemOf(platform).name

/** Returns the platform of a data store. If none was reported, the scheme of its namespace tells. */
export const platformOf = ({platform, namespace}: {platform: string | null; namespace: string}): string | null =>
  platform ?? /^([a-z0-9+-]+):\/\//.exec(namespace)?.[1] ?? null
