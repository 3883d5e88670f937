// The narrator's sentences in the opening and the other stories that are written by hand (model-translated).

export const NARRATED_STORIES = {
  // opening.ts
  'Raft keeps the same data on several servers, even if some crash':
    'Raft 让多个节点保存相同的数据，即使部分节点宕机也不受影响',
  'Two crash, and the other three keep working': '两个节点宕机，其余三个照常工作',
  'Each row is a server’s log of changes': '每一行是一个节点的日志，记录着每次修改',
  'A # changes nothing': '# 不改变任何数据',
  'A client asks the leader to store #': '客户端请求 Leader 写入 #',
  '# adds # to its log and sends out copies': '# 把 # 追加到日志，并复制给其他节点',
  'Three of five are a majority, so # is committed': '五个节点中的三个已是多数派，于是 # 提交成功',
  '# and # restart and get what they missed': '# 和 # 重启，并补上错过的条目',
  'Each ring is a timer, which the leader’s heartbeats reset':
    '每个圆环是一个计时器，收到 Leader 的心跳就重置',
  'The leader crashes, so the timers run down': 'Leader 宕机后没有了心跳，计时器即将到期',
  '# times out first, starts term # and asks for votes': '# 最先超时，进入任期 # 并请求投票',
  '# wins term #: a term is a numbered period with at most one leader':
    '# 赢得任期 #：任期按顺序编号，每个任期最多一个 Leader',
  '# is back, and all five logs agree': '# 回来了，五份日志完全一致',
  'Now it is your turn. # leads this new cluster, which stores #':
    '轮到你了。这是一个新集群，# 是 Leader，已存有 #',
  // written-stories.ts
  'Five servers keep the same data, so that two may crash and nothing is lost':
    '五个节点保存相同的数据，即使两个宕机也不会丢数据',
  'Raft is how they agree on each change': '它们靠 Raft 就每次修改达成一致',
  '# is a client. It will ask for a change': '# 是客户端，稍后会请求一次修改',
  'Each server keeps a log: the list of all changes, in order': '每个节点都有一份日志，按顺序记录所有修改',
  'One server must lead and decide that order': '必须有一个节点担任 Leader，来决定这个顺序',
  'Each ring is a timer, set at random': '每个圆环是一个计时器，时长随机',
  '#’s timer ran out first. It is now a candidate and asks for votes':
    '# 的计时器最先到期。它成为 Candidate，开始请求投票',
  'An election begins a term: a numbered period with at most one leader':
    '每次选举开启一个任期：任期按顺序编号，最多一个 Leader',
  'Each server votes once per term': '每个节点在一个任期内投一票',
  '# has a majority of the votes, so it leads term #': '# 获得多数票，成为任期 # 的 Leader',
  'Its first log entry, #, changes nothing': '它的第一个条目是 #，不改变任何数据',
  'The leader sends heartbeats, which reset the timers': 'Leader 发送心跳，重置其他节点的计时器',
  '# asks the leader to store #': '# 请求 Leader 写入 #',
  'One copy is not safe yet': '只有一份副本，还不安全',
  'The others add it too and reply': '其他节点也追加这个条目，并回复 Leader',
  'A majority has #, so it is committed: safe for good': '多数派已有 #，于是它提交成功，再也不会丢失',
  'If two servers crash, a third still has it': '即使两个节点宕机，仍有第三个节点保存着它',
  'All five logs agree. Now crash the leader': '五份日志完全一致。现在让 Leader 宕机试试',
  'Three servers elect a leader': '三个节点选出一个 Leader',
  'The link from the leader to # is cut': 'Leader 到 # 的链路断开了',
  '# is committed, but the answer to # is lost': '# 已提交，但发给 # 的回复丢了',
  'Meanwhile # reads x, and then changes it to 2': '与此同时，# 读取 x，然后把它改成 2',
  'The link works again, and # sends the same request again': '链路恢复，# 重发同一个请求',
  '# is in the log twice, but x is still 2': '# 在日志里出现了两次，但 x 仍是 2',
  'Servers skip a repeated serial number': '节点会跳过序列号重复的请求',
  '# reads 2. Applying # again would have undone its write': '# 读到 2。如果再应用一次 #，就会覆盖它的写入',
};
