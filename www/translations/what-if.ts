// The labels of *What if…?*, as in labels.ts.

export const WHAT_IF_LABELS = {
  // Moves. Each is a button, and can be a clause of the title.
  'let it run': '继续运行',
  '# crashes': '# 宕机',
  '# loses power': '# 断电',
  '# loses its disk': '# 丢失磁盘数据',
  '# restarts': '# 重启',
  '# pauses': '# 暂停',
  '# resumes': '# 恢复运行',
  '# is cut off': '# 被隔离',
  '# and # are cut off': '# 和 # 被隔离',
  'the link between # and # fails': '# 与 # 之间的链路中断',
  'the network heals': '网络恢复',
  '#’s messages reach # again': '# 的消息重新到达 #',
  '#’s delayed message reaches #': '# 被延迟的消息到达 #',
  'the messages in flight arrive': '途中的消息到达',
  '# runs for leader': '# 发起选举',
  '# misses the heartbeats and times out': '# 因收不到心跳而超时',
  '# runs for leader while all of #’s heartbeats are lost': '# 在 # 的心跳全部丢失时发起选举',
  '# hands over to #': '# 把领导权移交给 #',
  '# replicates its log': '# 复制日志',
  '#’s log reaches #': '# 的日志到达 #',
  '# reaches #': '# 到达 #',
  '# takes a snapshot': '# 生成快照',
  '# becomes a voter': '# 成为投票成员',
  '# is removed': '# 被移出集群',
  '# writes #': '# 写入 #',
  '# sends # to #': '# 把 # 发给 #',
  '#’s # reaches only #': '# 的 # 只到达 #',
  '# retries': '# 重试',
  '# reads #': '# 读取 #',
  '# reads # from #': '#1 从 #3 读取 #2',
  '# reads # from # alone': '#1 只从 #3 读取 #2',
  '# reads # from # with ReadIndex': '#1 用 ReadIndex 从 #3 读取 #2',
  '# reads # under #’s lease': '#1 凭 #3 的租约读取 #2',

  // The title.
  'What if it keeps running?': '如果继续运行，会怎样？',
  'What if #?': '如果 #，会怎样？',
  'What if #, and #?': '如果 #，然后 #，会怎样？',
  'What if #, #, and #?': '如果 #，#，然后 #，会怎样？',
  'What if #, …, and #?': '如果 #，……，最后 #，会怎样？',
  'What if … and then #?': '如果……最后 #，会怎样？',

  // What is still in force.
  '#’s messages to # are still delayed.': '# 发给 # 的消息仍被延迟。',
  '#’s messages to # are still lost.': '# 发给 # 的消息仍会丢失。',
  'One message from # to # will be delayed.': '# 发给 # 的一条消息将被延迟。',
  'One message from # to # will be lost.': '# 发给 # 的一条消息将丢失。',

  // The controls.
  'What happens next?': '接下来发生什么？',
  'You can also click a server.': '也可以点击一个节点。',
  'What happens to #?': '# 会怎样？',
  'More…': '更多…',
  Undo: '撤销',
  Close: '关闭',
  Share: '分享',
  Edit: '编辑',
  'Show the original ending': '显示原来的结局',
  'Hide the original ending': '隐藏原来的结局',
  'A story has at most # panels.': '一个故事最多有 # 幅图。',
  'Continue in the editor': '在编辑器中继续',

  // No longer shown, but published figures may have them in `labels`.
  'Copy link': '复制链接',
  Copied: '已复制',
  'This story is too long for a link.': '这个故事太长，无法生成链接。',
};

export type WhatIfLabel = keyof typeof WHAT_IF_LABELS;
