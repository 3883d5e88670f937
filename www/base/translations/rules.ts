// The labels of the rule behind an outcome, as in results.ts (model-translated).

export const RULE_LABELS = {
  // Elections.
  'A candidate needs votes from a majority (#) to become the leader: #':
    'Candidate 要获得多数派（#）的选票才能成为 Leader：#',
  'in term #, # got its own vote and #': '在任期 #，# 得到了自己的一票和 #',
  'that of #': '# 的一票',
  'those of #': '# 的选票',
  '# got # votes in term #': '#1 在任期 #3 得到了 #2 票',
  'A server starts an election when its election timer runs out: # moves to term # and votes for itself':
    '选举计时器到期后，节点就发起选举：# 进入任期 #，并投票给自己',
  'With PreVote, a server whose timer runs out first asks the others, so # starts an election only if a majority (#) would vote for it':
    '启用 PreVote 后，计时器到期的节点会先询问其他节点，所以 # 要等多数派（#）愿意投给它，才发起选举',
  'A server votes only once per term, so candidates can split the votes and none gets a majority (#): in term #, #':
    '每个节点在一个任期内只投一票，所以选票可能被瓜分，谁都得不到多数派（#）：在任期 #，#',
  '# got #': '# 得到 # 票',
  'the best of # candidates got #': '# 个 Candidate 中，得票最多的也只有 # 票',
  'A leader hands over only once its successor has acknowledged its whole log, and # had not done so when # began the transfer':
    '继任者确认了完整的日志之后，Leader 才会移交，而 #2 开始移交时，#1 还没有确认',

  // Refused votes.
  'A server rejects any request from an earlier term: #’s is from term #, and # is already in term #':
    '节点会拒绝任期更低的请求：# 的请求来自任期 #，而 # 已进入任期 #',
  'A server votes only once per term, and # has already voted for # in term #':
    '每个节点在一个任期内只投一票，而 #1 在任期 #3 已经投给了 #2',
  'A server votes only once per term, and a candidate votes for itself, so # has no vote left for # in term #':
    '每个节点在一个任期内只投一票，而 Candidate 会投给自己，所以 #1 在任期 #3 不能再投给 #2',
  'A server votes only for a candidate whose log is at least as up to date as its own: #':
    '节点只投票给日志至少和自己一样新的 Candidate：#',
  '#’s log ends in term #, but #’s only in term #': '# 的日志以任期 # 结尾，而 # 的日志只到任期 #',
  'both logs end in term #, but #’s reaches entry # and #’s only entry #':
    '两者都以任期 # 结尾，但 # 的日志到条目 #，而 # 的只到条目 #',
  '# has entries, and # has none': '# 的日志中有条目，而 # 的日志是空的',
  'With #, a server supports no candidate while it believes that a leader is alive, and #':
    '启用 # 后，节点只要认为 Leader 还在，就不支持任何 Candidate，而 #',
  '# still regards # as the leader': '# 仍认为 # 是 Leader',
  '# is the leader itself': '# 自己就是 Leader',
  '# may have heard from one recently': '# 可能刚收到过 Leader 的消息',
  PreVote: 'PreVote',
  'leader stickiness': 'Leader 粘性',
  'In this run only voters may vote, and # is not a voter in its own configuration':
    '在这次运行中只有投票者才能投票，而 # 在自己的配置中不是投票者',

  // Logs.
  'A follower accepts entries only if its log matches the leader’s up to that point: #':
    '只有此前的日志与 Leader 一致，Follower 才接受新条目：#',
  '# checks for entry #, which # does not have': '# 核对的是条目 #，而 # 没有这个条目',
  'entry # is from term # on #, but from term # on #': '条目 #1 在 #3 上属于任期 #2，在 #5 上却属于任期 #4',
  'Where logs conflict, the leader’s wins: #, so # deletes its own from there on':
    '日志冲突时以 Leader 为准：#，所以 # 从这里起删除自己的条目',
  'Where logs conflict, the leader’s wins: #, so # deletes its own from there on. That entry was not committed, so no server has applied it':
    '日志冲突时以 Leader 为准：#，所以 # 从这里起删除自己的条目。该条目并未提交，因此没有节点应用过它',
  'A leader cannot send entries that it has compacted, and # needs some of those, so # sends its snapshot through entry # instead':
    'Leader 无法发送已被压缩的条目，而 # 正需要其中一些，所以 # 改为发送截至条目 # 的快照',

  // Commits.
  'An entry is committed once a majority has stored it, and #': '条目被多数派保存后即可提交，而 #',
  'Learners do not count: an entry is committed once a majority of the voters has stored it, and #':
    'Learner 不计入多数派：条目被多数投票者保存后即可提交，而 #',
  '# is a majority': '# 就是多数派',
  '# is the only voter': '# 是唯一的投票者',
  'While the voters change, an entry needs a majority of both groups: #':
    '变更投票者期间，条目需要新旧两组各自的多数派：#',
  'An entry is committed only once a majority (#) has stored it, and #':
    '条目被多数派（#）保存后才能提交，而 #',
  'Learners do not count: an entry needs a majority of the voters (#), and #':
    'Learner 不计入多数派：条目需要多数投票者（#）保存，而 #',
  '# is only on #': '# 只在 # 上',
  'only # voters have #': '只有 # 个投票者有 #',
  'no voter has #': '没有投票者有 #',
  'the only voter that has # is #': '投票者中只有 #2 有 #1',
  'A leader does not commit an entry of an earlier term by counting copies: # is from term #, so # must first get an entry of term # onto a majority. Until then, it is not committed on any server':
    'Leader 不能靠统计副本数来提交之前任期的条目：# 属于任期 #，所以 # 必须先把任期 # 的条目复制到多数派。在此之前，它在任何节点上都未提交',
  'A leader commits an entry of an earlier term only together with one of its own: # is from term #, and is committed with entry # of term #':
    'Leader 只能随自己任期内的条目一起提交之前任期的条目：#1 属于任期 #2，随任期 #4 的条目 #3 一起提交',
  'Servers remember each client’s latest request and skip repeats: # was already applied as entry #, so entry # changes nothing':
    '节点会记住每个客户端最近的请求，并跳过重复的请求：# 已作为条目 # 应用过，所以条目 # 不会再生效',
  'Servers remember each client’s latest request and skip older ones: entry # has a later request from #, so # changes nothing':
    '节点会记住每个客户端最近的请求，并跳过更早的请求：条目 # 是 # 之后发出的请求，所以 # 不会生效',
  'Only a leader can add a write to the log, so # forwarded it to # and kept no copy. That message was lost, and only # can send the write again':
    '只有 Leader 能把写入加进日志，所以 # 把它转发给了 #，自己没有保留。这条消息丢失了，只有 # 能重新发送这次写入',

  // Leaders that step down.
  'A leader steps down as soon as it sees a higher term: # led term #, and a message from # carried term #':
    'Leader 一旦看到更高的任期就会退位：# 是任期 # 的 Leader，而 # 的消息带有任期 #',
  'With CheckQuorum, a leader steps down unless a majority answers it within an election timeout, and a majority here is #':
    '启用 CheckQuorum 后，Leader 若在一个选举超时内得不到多数派的回复就会退位，而这里的多数派是 #',
  '#, including # itself': '#（包括 # 自己）',

  // Reads.
  'A leader may have been replaced without knowing it, so # answers a read only after a majority (#) confirms that it still leads':
    'Leader 可能已被取代而不自知，所以 # 要等多数派（#）确认它仍是 Leader，才响应读请求',
  'Without a valid lease, # answers a read only after a majority (#) confirms that it still leads':
    '没有有效的租约，# 要等多数派（#）确认它仍是 Leader，才响应读请求',
  'A new leader does not know what is committed until it commits an entry of its own term, so # holds reads until it has committed one in term #':
    '新 Leader 提交自己任期内的条目之前，并不知道哪些条目已提交，所以 # 要先提交任期 # 的条目，才响应读请求',
  'A follower answers a read only after it has applied its log up to the index that the leader has given it, and # has not applied entry # yet':
    'Follower 要把日志应用到 Leader 给出的索引，才响应读请求，而 # 还没有应用条目 #',
  'In this read mode, # answers from its own copy without asking any other server, so it can miss newer writes. Raft as in the paper does not read like this: only a leader answers, once a majority confirms that it still leads':
    '在这种读取方式下，# 不询问其他节点，直接用自己的副本响应，因此可能读不到较新的写入。论文中的算法不会这样读：只有 Leader 响应，而且要先由多数派确认它仍是 Leader',
  'In this read mode, # answers without checking that it still leads, so it does not notice that #':
    '在这种读取方式下，# 不确认自己是否仍是 Leader 就响应，因此没有发现 #',
  'A lease is safe only if it ends before another leader is elected, but # still trusts its lease after #':
    '租约必须在新 Leader 当选之前到期才安全，但 #1 在 #2 之后仍然相信自己的租约',
  '# has replaced it': '# 已取代它',
  'a later term has begun': '更高的任期已经开始',

  // Parts.
  '#.': '#。',
  '# and #': '# 和 #',
  '#, #': '#、#',
  '# of #': '#/#',
  '# of # new and # of # old voters': '#/# 个新投票者和 #/# 个旧投票者',
  'entry #': '条目 #',
  'del #': '删除 #',
};

export type RuleLabel = keyof typeof RULE_LABELS;
