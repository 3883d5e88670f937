// The labels of a story's page, as in labels.ts.

import { FATE_LABELS } from './fates.ts';
import { WHAT_IF_LABELS } from './what-if.ts';

export const STORY_LABELS = {
  ...WHAT_IF_LABELS,
  ...FATE_LABELS,
  'Show all steps': '显示全部步骤',
  'What if…?': '如果…？',
  'Loading…': '加载中…',
  'Download failed. Try again': '下载失败，请重试',
  'Continue on the stage': '在演练场中继续',
  'A shared story': '他人分享的故事',
  'A shared story, based on #': '他人分享的故事，基于 #',
  'Based on #': '基于 #',
  'an answer in Raft Playground': 'Raft Playground 的一篇解答',
  'At #:': '在 # 时：',
  'At the end of this story:': '故事结束时：',
  'At the end of the original story:': '原故事结束时：',
  'Next leader, writes and reads': '下一任 Leader、写入和读取',
  Moves: '操作',
  Logs: '日志',
  'How it can end': '可能的结局',
  'Compare: #': '对比：#',
  'Legend: #': '图例：#',
  'This story has # stops, too many for one page. It shows one at a time.':
    '这个故事有 # 步，一页放不下，因此逐步显示。',

  // Footnotes, and the texts of their links.
  'Yellow marks what has changed.': '黄色标出变化之处。',
  'Yellow marks what has changed, or where the cases first differ.':
    '黄色标出变化之处，或各情形最先出现的差异。',
  'In this story, a new leader appends no #.': '在这个故事里，新 Leader 不追加 #。',
  '# is on.': '已启用 #。',
  CheckQuorum: 'CheckQuorum',
  'Leader stickiness': 'Leader 粘性',
  'Reads use #.': '读请求使用 #。',
  'the leader’s lease': 'Leader 的租约',
  'the mode “Leader alone”': '“Leader 本地读”模式',
  'the mode “Any server”': '“任意节点”模式',
  'A “get” entry is a read: here, reads #.': '这里的读请求也会#。',
  'go through the log': '写入日志',
  'The height of a wedge is the time left on an #.': '楔形的高度表示#的剩余时间。',
  'election timer': '选举计时器',
};
