// The texts that only the Doubts view needs: English, Japanese, Chinese.
import {translator} from '../messages'

export const word = translator({
  question: [
    'Where may lineage be incomplete or wrong?',
    'リネージが不完全・不正確かもしれない箇所は？',
    '哪些血缘可能不完整或有误？',
  ],
  intro: [
    'The causes that affect the most tables come first. Fix a cause, or accept its doubts if they do not matter.',
    '影響するテーブルが多い原因から順に表示します。原因を修正するか、問題がなければ疑義を承認してください。',
    '影响表最多的原因排在最前。请修复原因；如无影响，也可接受其疑点。',
  ],
  none: ['There are no doubts.', '疑義はありません。', '没有疑点。'],
  incomplete: [
    'Not everything could be checked, so this list may be incomplete.',
    'すべては確認できなかったため、この一覧は不完全な可能性があります。',
    '未能检查全部内容，此列表可能不完整。',
  ],
  forbidden: [
    'You do not have permission to see this list. Each answer still shows its own doubts.',
    'この一覧を閲覧する権限がありません。各結果の疑義は引き続き表示されます。',
    '您无权查看此列表。各结果中仍会显示其疑点。',
  ],
  affected: ['Affects {0} {table|tables}', '{0} テーブルに影響', '影响 {0} 张表'],
  openCount: ['{0} open {doubt|doubts}', '未解決の疑義 {0} 件', '{0} 个未处理疑点'],
  acceptedCount: ['{0} accepted', '承認済み {0} 件', '{0} 个已接受'],
  expiredCount: ['{0} changed since being accepted', '承認後に変更 {0} 件', '{0} 个在接受后有变更'],
  expired: ['Changed since it was accepted', '承認後に変更されました', '接受后已有变更'],
  tables: ['Tables: {0}', 'テーブル: {0}', '表：{0}'],
  accepted: ['Accepted: {0}', '承認済み: {0}', '已接受：{0}'],
  inSource: [
    'To reopen it, edit .headwater.yml in {0}.',
    '未解決に戻すには {0} の .headwater.yml を編集してください。',
    '如需重新打开，请编辑 {0} 中的 .headwater.yml。',
  ],
  acceptAll: ['Accept all {0}', '{0} 件すべてを承認', '接受全部 {0} 个'],
  acceptHint: [
    'Accepting covers all doubts about the same file or job, until its code changes. You need the editor role.',
    '承認は、コードが変更されるまで同じファイルやジョブのすべての疑義に適用されます。編集者ロールが必要です。',
    '接受将适用于同一文件或作业的所有疑点，直到其代码变更。需要编辑者角色。',
  ],
  reopen: ['Reopen', '未解決に戻す', '重新打开'],
})
