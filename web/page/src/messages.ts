// The texts of the page: English, Japanese, Chinese. {0}, {1} … are replaced by values. In English, {table|tables} is the
// singular or the plural, by the first value.

const messages = {
  search: ['Search tables, columns, pages, jobs …', 'テーブル・カラム・ページ・ジョブを検索…', '搜索表、字段、页面、作业……'],
  searchHint: ['Filters: type:dashboard, owner:team, tag:pii, region:eu', '絞り込み: type:dashboard、owner:team、tag:pii、region:eu', '筛选：type:dashboard、owner:team、tag:pii、region:eu'],
  noResults: ['Nothing is called “{0}”.', '「{0}」は見つかりません。', '没有名为“{0}”的内容。'],
  recent: ['Recently viewed', '最近表示した項目', '最近查看'],
  moreResults: ['There are more. Type on to narrow them down.', 'ほかにもあります。続けて入力すると絞り込めます。', '还有更多结果，请继续输入以缩小范围。'],
  platformMap: ['The platform', 'プラットフォーム', '平台'],
  platformHint: ['Click a group or a line to open it, or a table to see its lineage.', 'グループや線をクリックすると開き、テーブルをクリックするとリネージを表示します。', '点击分组或连线可展开，点击表可查看血缘。'],
  by: ['Group by', 'グループ', '分组'],
  REGION: ['region', 'リージョン', '区域'],
  PLATFORM: ['system', 'システム', '系统'],
  NAMESPACE: ['server', 'サーバー', '服务器'],
  DATABASE: ['database', 'データベース', '数据库'],
  SCHEMA: ['schema', 'スキーマ', '模式'],
  regions: ['Regions', 'リージョン', '区域'],
  recentChanges: ['What changed', '最近の変更', '最近变更'],
  noChanges: ['Nothing has changed yet.', '変更はまだありません。', '尚无变更。'],
  today: ['Today', '今日', '今天'],
  ADDED: ['new', '新規', '新增'],
  MODIFIED: ['changed', '変更', '变更'],
  DELETED: ['deleted', '削除', '删除'],
  up: ['Upstream', '上流', '上游'],
  down: ['Downstream', '下流', '下游'],
  oneMore: ['One hop more', 'もう1ホップ', '再展开一级'],
  oneLess: ['One hop less', '1ホップ戻す', '收起一级'],
  all: ['All', 'すべて', '全部'],
  more: ['{0} more', 'あと{0}件', '另有 {0} 个'],
  moreGroups: ['{0} more {group|groups}', 'ほか{0}グループ', '另有 {0} 个分组'],
  columns: ['Columns', 'カラム', '字段'],
  moreColumns: ['{0} more {column|columns}', 'ほか{0}カラム', '另有 {0} 个字段'],
  producers: ['Written by', '書き込むジョブ', '写入作业'],
  consumers: ['Read by', '読み取るジョブ', '读取作业'],
  reads: ['Reads', '読み取り', '读取'],
  writes: ['Writes', '書き込み', '写入'],
  owner: ['Owner', '所有者', '负责人'],
  noOwner: ['No owner', '所有者なし', '无负责人'],
  tags: ['Tags', 'タグ', '标签'],
  changed: ['Changed', '更新', '更新时间'],
  lastRun: ['Last run', '最終実行', '最近运行'],
  aliases: ['Also known as', '別名', '别名'],
  partitions: ['Latest partitions', '最新のパーティション', '最新分区'],
  namespace: ['Namespace', 'ネームスペース', '命名空间'],
  kind: ['Kind', '種類', '类型'],
  name: ['Name', '名前', '名称'],
  distance: ['Hops', 'ホップ数', '级数'],
  sql: ['SQL', 'SQL', 'SQL'],
  sqlChanged: ['What changed in the SQL', 'SQLの変更点', 'SQL 的变更'],
  operators: ['Operators', '演算子', '算子'],
  sqlOfColumn: ['The SQL that makes this column', 'このカラムを作るSQL', '生成该字段的 SQL'],
  assumes: ['Provided that {0}', '前提: {0}', '前提：{0}'],
  expression: ['Made by', '計算式', '计算方式'],
  showLineage: ['Lineage of this', 'この項目のリネージ', '查看其血缘'],
  close: ['Close', '閉じる', '关闭'],
  back: ['Back', '戻る', '返回'],
  showPath: ['Only the path between this and {0}', 'これと{0}の間の経路だけ', '仅显示它与 {0} 之间的路径'],
  wholePicture: ['Whole picture', '全体の図', '完整视图'],
  noPath: ['Nothing flows between the two.', '両者の間にデータの流れはありません。', '两者之间没有数据流。'],
  savePng: ['Save as PNG', 'PNGで保存', '保存为 PNG'],
  pin: ['Pin', 'ピン留め', '固定'],
  unpin: ['Unpin', 'ピン留めを外す', '取消固定'],
  pinned: ['Pinned', 'ピン留め中', '已固定'],
  pinHint: ['Keep this in the picture while you go on', '別の項目に移っても図に残します', '切换到其他节点时仍保留在图中'],
  hide: ['Hide', '非表示', '隐藏'],
  hiddenCards: ['{0} hidden. Show', '{0}件を非表示中。表示する', '已隐藏 {0} 个。显示'],
  openGroups: ['{0} open {group|groups}. Close', '{0}グループを展開中。閉じる', '已展开 {0} 个分组。收起'],
  direct: ['Values only', '値の流れのみ', '仅取值依赖'],
  directHint: ['Only where values come from, without filters, joins and sorting', 'フィルター・結合・並べ替えを除き、値の流れだけを表示', '只看取值来源，不含过滤、关联和排序'],
  impact: ['Who is affected', '影響範囲', '影响范围'],
  whatIf: ['What if', '変更の種類', '变更类型'],
  changeData: ['its data change', 'データが変わる', '数据变化'],
  changeDrop: ['it is dropped', '削除する', '删除'],
  changeRename: ['it is renamed', '名前を変える', '重命名'],
  changeRetype: ['it gets another type', '型を変える', '修改类型'],
  rows: ['Only in rows with', '対象の行', '仅限以下行'],
  newType: ['New type', '新しい型', '新类型'],
  invalidScope: ['Write conditions as column=value,value or column=from..to, with ; between them.', '条件は column=value,value または column=from..to の形で、; で区切って入力してください。', '条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。'],
  nothingAffected: ['Nothing is affected.', '影響はありません。', '没有受影响的内容。'],
  effect: ['Effect', '影響', '影响'],
  effects: ['breaks: {0} · changes: {1}', '壊れる: {0} · 変わる: {1}', '中断：{0} · 变化：{1}'],
  breaks: ['breaks', '壊れる', '中断'],
  merelyChanges: ['changes', '変わる', '变化'],
  because: ['Reason', '理由', '原因'],
  inDoubt: ['In doubt: {0}', '不確実: {0}', '存疑：{0}'],
  excluded: ['Flows that read none of these rows', '対象の行を読まない流れ', '不读取这些行的数据流'],
  backfill: ['What must run again', '再実行が必要なタスク', '需要重跑的任务'],
  firstDay: ['First changed day', '変更の開始日', '变更起始日'],
  lastDay: ['Last changed day', '変更の終了日', '变更结束日'],
  nothingToRun: ['No task must run again.', '再実行が必要なタスクはありません。', '没有需要重跑的任务。'],
  wave: ['Wave', '順序', '批次'],
  runDates: ['Dates', '実行日', '运行日期'],
  once: ['once', '1 回', '一次'],
  allDays: ['all days', 'すべての日', '所有日期'],
  dayByDay: ['{0}, day by day', '{0}（1 日ずつ順に）', '{0}（逐日）'],
  unknownWindow: ['Unknown window: {0}', '参照期間が不明: {0}', '时间窗口未知：{0}'],
  sources: ['Where it comes from', '由来', '数据来源'],
  picture: ['Picture', '図', '图'],
  download: ['Download CSV', 'CSVをダウンロード', '下载 CSV'],
  copied: ['Copied', 'コピーしました', '已复制'],
  copyByHand: ['Copy this text:', 'このテキストをコピーしてください:', '请复制以下文本：'],
  copyLink: ['Copy link', 'リンクをコピー', '复制链接'],
  copyCommand: ['Copy as command', 'コマンドとしてコピー', '复制为命令'],
  copyQuery: ['Copy as GraphQL', 'GraphQLとしてコピー', '复制为 GraphQL'],
  saveImage: ['Save as SVG', 'SVGで保存', '保存为 SVG'],
  share: ['Share', '共有', '分享'],
  now: ['Now', '現在', '现在'],
  asOf: ['As of', '時点', '时间点'],
  compare: ['Compare with now', '現在と比較', '与现在比较'],
  added: ['New since then', 'その後に追加', '此后新增'],
  gone: ['Gone since then', 'その後に削除', '此后消失'],
  differs: ['Changed since then', 'その後に変更', '此后变更'],
  uncertainDifference: ['What is missing at one of the two times looks new or gone.', '一方の時点で欠けている項目は、追加または削除として表示されます。', '任一时间点缺失的内容会显示为新增或消失。'],
  failed: ['A part could not be loaded: {0} — Try again', '一部を読み込めませんでした: {0} — 再試行', '部分内容加载失败：{0} — 重试'],
  stale: ['This may be out of date: {0} — Try again', '最新ではない可能性があります: {0} — 再試行', '内容可能已过期：{0} — 重试'],
  gap: ['Region {0} is missing: {1}', 'リージョン{0}が欠けています: {1}', '缺少区域 {0}：{1}'],
  truncated: ['There is more than could be shown ({0}).', '表示しきれない項目があります（{0}）。', '内容过多，未能全部显示（{0}）。'],
  summedUp: ['Too many for one picture: the rest is summed up. Search finds all.', '多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。', '数量过多，其余已合并显示。可通过搜索找到全部。'],
  nearOnly: ['Only the nearest {0} {hop|hops} of the path. Show all', '経路のうち近い{0}ホップのみ。すべて表示', '仅显示路径中最近的 {0} 级。显示全部'],
  unimportant: ['{0} hidden by filters of the catalog', 'カタログのフィルターで{0}件を非表示', '目录的过滤规则隐藏了 {0} 个'],
  unimportantShown: ['Apply the filters of the catalog', 'カタログのフィルターを適用する', '应用目录的过滤规则'],
  hiddenBy: ['Hidden in the lineage of others: {0} ({1})', 'ほかのリネージでは非表示: {0}（{1}）', '在其他血缘中隐藏：{0}（{1}）'],
  sourceList: ['Sources', 'ソース', '数据源'],
  sourcesFailing: ['{0} {source fails|sources fail}', '{0} 件のソースでエラー', '{0} 个数据源出错'],
  sourceItems: ['{0} {task or table|tasks and tables}', 'タスクとテーブル {0} 件', '{0} 个任务和表'],
  sourceSent: ['sent by a client', 'クライアントから送信', '由客户端发送'],
  lastSuccess: ['Last success: {0}', '最終成功: {0}', '上次成功：{0}'],
  neverRead: ['Not read completely yet.', 'まだ完全には読み込まれていません。', '尚未完整读取。'],
  sourceFailed: ['Failed on {0}: {1}', '{0} に失敗: {1}', '{0} 失败：{1}'],
  problems: ['{0} {problem|problems}', '問題 {0} 件', '{0} 个问题'],
  moreProblems: ['and {0} more', 'ほか {0} 件', '另有 {0} 个'],
  task: ['Task', 'タスク', '任务'],
  file: ['File', 'ファイル', '文件'],
  schedule: ['Schedule', 'スケジュール', '调度'],
  deadline: ['Deadline', '期限', '截止时间'],
  priority: ['Priority', '優先度', '优先级'],
  version: ['Version', 'バージョン', '版本'],
  incompleteTasks: ['Flows may be missing: not all of {0} was understood.', 'フローが欠けている可能性があります。{0} の一部を解析できませんでした。', '可能缺少部分流向：{0} 未能完全解析。'],
  incomplete: ['Its lineage may be incomplete', 'リネージが不完全な可能性があります', '血缘可能不完整'],
  declarations: ['Declared by people', '手動の宣言', '人工声明'],
  correct: ['Correct a flow, owner or description', 'フロー・オーナー・説明を修正', '修正数据流、负责人或描述'],
  correctProcess: ['Correct the owner or description', 'オーナー・説明を修正', '修正负责人或描述'],
  correctColumn: ['Correct a flow or the description', 'フロー・説明を修正', '修正数据流或描述'],
  correction: ['Change', '変更内容', '更改'],
  'DECLARE FLOW': ['Add a flow into this', 'ここへのフローを追加', '添加流入的数据流'],
  'REMOVE FLOW': ['Remove a flow into this', 'ここへのフローを削除', '移除流入的数据流'],
  'DECLARE OWNER': ['Declare an owner', 'オーナーを宣言', '声明负责人'],
  'REMOVE OWNER': ['Remove an owner', 'オーナーを削除', '移除负责人'],
  'DECLARE DESCRIPTION': ['Write the description', '説明を書く', '编写描述'],
  'REMOVE DESCRIPTION': ['Remove the description', '説明を削除', '移除描述'],
  ownerHint: ['Declared owners replace the reported ones.', '宣言したオーナーは、報告されたオーナーを置き換えます。', '声明的负责人将取代上报的负责人。'],
  description: ['Description', '説明', '描述'],
  findSource: ['Find the table it comes from', '元のテーブルを検索', '搜索来源表'],
  flowSource: ['From', 'フロー元', '来源'],
  column: ['Column', 'カラム', '字段'],
  choose: ['Choose …', '選択…', '请选择……'],
  why: ['Reason (optional)', '理由（任意）', '原因（可选）'],
  save: ['Save', '保存', '保存'],
  cancel: ['Cancel', 'キャンセル', '取消'],
  withdraw: ['Withdraw', '取り消す', '撤回'],
  declaredFlow: ['Flow from {0}', '{0} からのフロー', '来自 {0} 的数据流'],
  declaredOwner: ['Owner {0}', 'オーナー {0}', '负责人 {0}'],
  removedFact: ['Removed: {0}', '削除済み: {0}', '已移除：{0}'],
  noticeUntil: ['until {0}', '{0}まで', '截至 {0}'],
  temporary: ['{0} temporary {table is|tables are} folded', '一時テーブル{0}件を省略', '已折叠 {0} 个临时表'],
  coarse: ['Dashed: known by table, not by column', '破線: テーブル単位でのみ判明', '虚线：仅知表级依赖'],
  provisional: ['Dotted: from a run that has not ended', '点線: 実行中のジョブによる', '点线：来自尚未结束的运行'],
  unresolved: ['Tables in the SQL that nobody has reported', 'SQL内の未報告テーブル', 'SQL 中尚未上报的表'],
  loading: ['Loading …', '読み込み中…', '加载中……'],
  slow: ['headwater takes longer than usual.', 'headwaterの応答に時間がかかっています。', 'headwater 响应比平时慢。'],
  notFound: ['This is not known, or was not at that time.', 'この項目は存在しないか、その時点では存在しませんでした。', '该项不存在，或在该时间点尚不存在。'],
  retry: ['Try again', '再試行', '重试'],
  offline: ['headwater does not answer. Is it running?', 'headwaterが応答しません。起動していますか？', 'headwater 无响应，请确认其正在运行。'],
  needsToken: ['This server needs a token.', 'このサーバーにはトークンが必要です。', '此服务器需要令牌。'],
  token: ['Token', 'トークン', '令牌'],
  signIn: ['Continue', '続ける', '继续'],
  nothing: ['Nothing flows here yet', 'まだデータの流れがありません', '尚无数据流'],
  nothingHint: ['Send events, or load some: headwater load FILE', 'イベントを送信するか、読み込んでください: headwater load FILE', '请发送事件或加载文件：headwater load FILE'],
  noFlows: ['No lineage is known for this.', 'リネージは不明です。', '暂无已知血缘。'],
  theme: ['Light or dark', '表示テーマ', '明暗主题'],
  language: ['Language', '言語', '语言'],
  editor: ['GraphQL editor', 'GraphQLエディター', 'GraphQL 编辑器'],
  zoomIn: ['Zoom in', '拡大', '放大'],
  zoomOut: ['Zoom out', '縮小', '缩小'],
  fit: ['Show all', '全体を表示', '显示全部'],
  details: ['Details', '詳細', '详情'],
  sensitive: ['Sensitive', '機密', '敏感'],
  global: ['Part of a global table', 'グローバルテーブルの一部', '全局表的一部分'],
  deleted: ['Deleted', '削除済み', '已删除'],
  dataStores: ['{0} {table or topic|tables and topics}', 'テーブル・トピック{0}件', '{0} 个表和主题'],
  dashboards: ['Dashboards', 'ダッシュボード', '仪表板'],
  openDashboard: ['Open {0}', '{0}を開く', '打开{0}'],
  usage: ['Usage', '利用状況', '使用情况'],
  notLogged: ['Not known: no query log covers this.', '不明です。対象のクエリログがありません。', '未知：没有覆盖此表的查询日志。'],
  noLog: ['no log', 'ログなし', '无日志'],
  loggedDays: ['A query log covers {0} of the last {1} days.', '直近{1}日のうち{0}日分のクエリログがあります。', '最近 {1} 天中有 {0} 天有查询日志。'],
  queries: ['Queries', 'クエリ数', '查询次数'],
  users: ['Users', 'ユーザー数', '用户数'],
  lastRead: ['Last read', '最終参照', '最近读取'],
  mostRead: ['Most read', 'よく参照されるカラム', '最常读取'],
  unknownColumns: ['Not all columns are known of {0} {query|queries}.', '{0}件のクエリは参照カラムの一部が不明です。', '有 {0} 次查询读取的字段不完全已知。'],
} as const

/** Values of the API in Japanese and Chinese: kinds of nodes and of dependencies, states of runs, reasons for a cut. */
const terms: Record<string, [string, string]> = {
  TABLE: ['テーブル', '表'], VIEW: ['ビュー', '视图'], MATERIALIZED_VIEW: ['マテリアライズドビュー', '物化视图'], COLUMN: ['カラム', '字段'],
  TOPIC: ['トピック', '主题'], STREAM: ['ストリーム', '流'], KEY_VALUE: ['キーバリュー', '键值存储'], FILE: ['ファイル', '文件'],
  ENDPOINT: ['エンドポイント', '接口'], PAGE: ['ページ', '页面'], EVENT: ['イベント', '事件'], DASHBOARD: ['ダッシュボード', '仪表板'],
  CHART: ['チャート', '图表'], REPORT: ['レポート', '报表'],
  METRIC: ['指標', '指标'], MODEL: ['モデル', '模型'], SERVICE: ['サービス', '服务'], APPLICATION: ['アプリケーション', '应用'],
  SYNC: ['同期', '同步'], SCRIPT: ['スクリプト', '脚本'], QUERY: ['クエリ', '查询'], UNKNOWN: ['不明', '未知'],
  IDENTITY: ['そのまま', '直接复制'], TRANSFORMATION: ['変換', '转换'], AGGREGATION: ['集計', '聚合'], JOIN: ['結合', '关联'],
  FILTER: ['フィルター', '过滤'], GROUP_BY: ['グループ化', '分组'], SORT: ['並べ替え', '排序'], WINDOW: ['ウィンドウ', '窗口'],
  CONDITIONAL: ['条件', '条件'], OTHER: ['その他', '其他'],
  START: ['開始', '已开始'], RUNNING: ['実行中', '运行中'], COMPLETE: ['完了', '已完成'], FAIL: ['失敗', '失败'], ABORT: ['中止', '已中止'],
  LIMIT: ['件数の上限', '数量上限'], DEADLINE: ['時間切れ', '超时'], EDGES: ['線の数の上限', '连线数量上限'],
}

export type Message = keyof typeof messages
export const languages = {en: 'English', ja: '日本語', zh: '中文'} as const
export type Language = keyof typeof languages

const stored = () => {
  try {
    return localStorage.getItem('language')
  } catch {
    return null // storage is off
  }
}

const column = (): Language => {
  const wanted = [stored() ?? '', ...navigator.languages].map(l => l.slice(0, 2))
  return wanted.find((l): l is Language => l in languages) ?? 'en'
}

export const language = column()
document.documentElement.lang = language

export function setLanguage(l: Language) {
  localStorage.setItem('language', l)
  location.reload()
}

const index = Object.keys(languages).indexOf(language)

/** Returns a text in the reader's language. */
export function t(key: Message, ...values: (string | number)[]): string {
  return messages[key][index]!.replace(/\{([a-z ]+)\|([a-z ]+)\}/g, values[0] === 1 ? '$1' : '$2').replace(/\{(\d)\}/g, (_, n: string) => {
    const v = values[Number(n)]
    return typeof v === 'number' ? v.toLocaleString(language) : v ?? ''
  })
}

/** Returns a value of the API, such as MATERIALIZED_VIEW, as words in the reader's language. */
export const term = (value: string) => terms[value]?.[index - 1] ?? value.toLowerCase().replaceAll('_', ' ')

export const formatTime = (time: string) =>
  new Date(time).toLocaleString(language, {dateStyle: 'medium', timeStyle: 'short'})

/** Leaves out the year, if it is this one. */
export const formatShortTime = (time: string) => new Date(time).toLocaleString(language, {
  month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', hourCycle: 'h23',
  ...(time.slice(0, 4) !== String(new Date().getFullYear()) && {year: 'numeric'}),
})
