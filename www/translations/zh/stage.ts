// The labels of the stage's toolbar, tabs and moves, as in labels.ts (model-translated). Only a page in Chinese loads this table.

export const STAGE_LABELS = {
  // The toolbar.
  Scenarios: '场景',
  'Move by move': '逐步操作',
  'Time waits for your next move': '你不操作，时间就不走',
  Share: '分享',
  Replaying: '正在重放',
  Cancel: '取消',

  // Stops, and *Present*.
  'That was the last move.': '这是最后一步操作。',
  'This run has no moves.': '本次运行没有任何操作。',
  Present: '演示',
  'Fill the screen, for a talk': '全屏显示，用于讲课',
  'Read more': '了解更多',
  'Instead…': '换一步…',
  'Back to the prepared moves': '回到准备好的操作',
  'Next:': '下一步：',
  'What will happen?': '会发生什么？',
  'Next: back to the prepared moves.': '下一步：回到准备好的操作。',
  'Next: another ending.': '下一步：另一种结局。',
  'Back here, for another ending.': '回到这里，看另一种结局。',
  'Press Esc again to end the talk, or F5 for full screen.': '再按一次 Esc 结束演示，或按 F5 全屏。',
  'Show the talk again': '恢复显示',
  'Compare:': '对比：',
  'Stop presenting': '结束演示',

  // The size.
  '# server': '# 个节点',
  'Add a server': '添加节点',
  'Now, in this run': '立即作用于本次运行',
  'Start over with this many servers': '以此节点数重新开始',
  'Replay the same moves with this many servers': '以此节点数重放相同的操作',

  // Rules.
  Rules: '规则',
  'Rules (#)': '规则（#）',
  'Rules: #': '规则：#',
  'The rules are as in the paper.': '规则与论文一致。',
  modified: '已修改',
  PreVote: 'PreVote',
  'A server asks whether it could win before it starts an election.': '节点先询问自己能否当选，再发起选举。',
  CheckQuorum: 'CheckQuorum',
  'A leader steps down when it stops hearing from a majority.': 'Leader 收不到多数派的消息时主动退位。',
  Leases: '租约',
  'A leader answers reads alone, while its followers promise not to vote.':
    '在 Follower 承诺不投票期间，Leader 独自响应读请求。',
  'A change replays the same moves.': '更改后会重放相同的操作。',
  'A change replays this run.': '更改后会重放本次运行。',
  'Presets of real systems': '真实系统的预设',
  none: '无',

  // Options.
  Options: '选项',
  'Stage options': '演练场选项',
  'Edit this run': '编辑本次运行',
  'Open it in the editor, as steps': '在编辑器中以步骤形式打开',
  'Ask the logs': '日志推演',
  'Who can win, and what is safe?': '谁能当选？哪些条目是安全的？',
  Lessons: '课程',
  'Hide the analysis': '隐藏分析',
  'Show the analysis': '显示分析',
  'Hide the moves': '隐藏操作列表',
  'Show the moves': '显示操作列表',
  'Keys and colours': '快捷键和图例',

  // The tabs and the analysis.
  More: '更多',
  Logs: '日志',
  Moves: '操作',
  'Moves (#)': '操作（#）',
  Analysis: '分析',
  'Show the full analysis': '显示完整分析',
  'Show less': '收起',
  'Hide the reasons': '隐藏原因',
  'Show how it is lost': '看丢失过程',
  'Show how it survives': '看保留过程',

  // The bottom bar.
  Details: '详情',
  'Space-time, events': '时空图、事件',
  '1 earlier move': '之前的 1 步',
  '# earlier moves': '之前的 # 步',
  'Open or close the drawer': '打开或关闭抽屉',
  Undo: '撤销',
  'Start over': '重新开始',
  'Remove all moves, and keep the size and the rules': '移除所有操作，保留节点数和规则',
  'Next moves': '下一步操作',
  'This run is too long for another move.': '本次运行过长，无法再添加操作。',
  'Compare reads': '比较读取方式',
  Reads: '读取',
  'More…': '更多…',
  Timing: '计时',
  Timeouts: '超时',
  'Close the menu': '关闭菜单',
  'Time will run': '即将恢复计时',
  'This turns Move by move off, so election timers can fire again.':
    '这会关闭逐步操作，选举计时器将重新开始计时。',
  'Let time run': '恢复计时',
  'The current move has not finished': '当前操作仍在进行',
  '“#” will happen after it.': '“#”将在它结束后发生。',
  'You can make it end earlier:': '你可以让它提前结束：',
  'Stop it here': '在此处停止',
  'Let it finish': '等它结束',
};

export type StageLabel = keyof typeof STAGE_LABELS;
