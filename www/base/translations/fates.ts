// The labels of the verdict on a story's writes, as in labels.ts.

export const FATE_LABELS = {
  Verdict: '结论',
  'After the last panel:': '最后一幅图之后：',
  '# is safe.': '# 是安全的。',
  '# is safe, although # has no confirmation.': '# 是安全的，尽管 # 没有收到确认。',
  '# can still go either way.': '# 可能保留，也可能丢失。',
  '# will be lost, unless # sends it again.': '# 将会丢失，除非 # 重新发送。',
  '# is lost, unless # sends it again.': '# 已经丢失，除非 # 重新发送。',
  '# was not written.': '# 没有写入。',
  '# has no effect.': '# 不会生效。',
  '# was acknowledged, then lost.': '# 已得到确认，随后却丢失了。',
  '# was acknowledged, but will be lost.': '# 已得到确认，却将会丢失。',
  '# was acknowledged, but can still be lost.': '# 已得到确认，但仍可能丢失。',
  'No verdict on #.': '无法判定 # 的结局。',

  // The reasons.
  'It has reached a majority, and is committed.': '它已复制到多数派，并且已经提交。',
  'Every server that can still win an election has it.': '所有还能赢得选举的节点都有它。',
  '# can win an election without it.': '# 没有它也能赢得选举。',
  '# could still commit it.': '# 仍有可能提交它。',
  'The leader, #, lacks it, and its next entry can overwrite it.':
    'Leader # 没有它，下一个条目就可能覆盖它。',
  'It can survive if # wins an election first.': '如果 # 先赢得选举，它仍可能保留。',
  'Servers that are down count too, because they may restart.': '宕机的节点也算在内，因为它们可能重启。',
  'A server without it can win after a leader has truncated other logs.':
    '在某个 Leader 截断其他日志之后，没有它的节点也能当选。',
  'The logs have it in different entries, so a server that receives only part of a leader’s log can win without it.':
    '它在各日志中位于不同的条目，因此只收到 Leader 部分日志的节点没有它也能当选。',
  'Too few disks have synced it, so it can be lost in a power failure.':
    '已把它落盘的节点太少，断电时它可能丢失。',
  'No server that has it can win an election any more.': '有它的节点都不可能再赢得选举。',
  'No log has it any more.': '所有日志里都已经没有它。',
  'It reached the log after a newer request from the same client, so the servers skip it.':
    '它排在同一客户端较新的请求之后进入日志，因此各节点会跳过它。',
  'No leader has accepted it.': '没有 Leader 接受它。',
  'The request is still on its way.': '请求仍在途中。',
  'A power failure could leave a log partly overwritten.': '断电可能让某个日志只被覆盖一部分。',
  'Entries from # are still on their way, and may change who can win.':
    '# 发出的条目仍在途中，可能改变谁能当选。',
  '# still leads an earlier term, and its entries may change who can win.':
    '# 仍是较早任期的 Leader，它的条目可能改变谁能当选。',
  'Delayed votes may still make # the leader of an earlier term.':
    '被延迟的选票仍可能让 # 成为较早任期的 Leader。',
  'The servers may disagree on who votes, because of a membership change.':
    '由于成员变更，各节点对谁能投票可能看法不一。',
  'Raft’s guarantees need the rule #, which was switched off.': 'Raft 的保证依赖规则 #，而它被关闭过。',
  'Servers here acknowledge data that is not synced, so a power failure can lose even a committed write.':
    '这里的节点会确认未落盘的数据，因此断电时连已提交的写入也可能丢失。',
  'A disk was erased or replaced, and Raft’s guarantees assume that disks keep their data.':
    '有磁盘被清空或更换过，而 Raft 的保证以磁盘不丢数据为前提。',
  'Raft cannot produce these logs.': 'Raft 不可能产生这样的日志。',
  'These servers do not run the built-in Raft.': '这些节点运行的不是内置的 Raft。',

  // The summary of the other writes.
  '# are safe.': '# 是安全的。',
  '# takes effect only if it is sent again.': '# 只有重新发送才会生效。',
  '# take effect only if they are sent again.': '# 都只有重新发送才会生效。',
  '# were acknowledged, then lost.': '# 都已得到确认，随后却丢失了。',
  'There is no verdict on #.': '无法判定 # 的结局。',
  '# earlier writes': '更早的 # 次写入',
  'This assumes that servers may crash and messages may be lost, but that disks keep their data and the membership stays the same.':
    '前提：节点可能宕机，消息可能丢失，但磁盘不丢数据，成员也不再变更。',

  'Show how it is lost': '看丢失过程',
  'Show how it survives': '看保留过程',
  'Open in Ask the logs': '在“日志推演”中打开',
};

export type FateLabel = keyof typeof FATE_LABELS;
