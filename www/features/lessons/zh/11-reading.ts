// The texts of lessons/11-reading (model-translated).

export const LABELS = {
  'Five read modes': '五种读取方式',
  'the Raft paper, §8': 'Raft 论文第 8 节',
  'the thesis, §6.4': 'Raft 博士论文 6.4 节',
  'Can I read from a follower?': '可以从 Follower 读吗？',
  'How does ReadIndex work?': 'ReadIndex 是怎么工作的？',
  'Why not ask any server?': '为什么不能随便找个节点读？',
  'Every server has `x=1`, and a read changes nothing. So why not let any server answer from its own copy?':
    '每个节点都有 `x=1`，读取又不会改变数据。那为什么不让任意节点直接用自己的副本回答？',
  "Suppose that S5 and C2 get cut off now, and C1 writes `x=2`. Then C2 reads S5's copy. What does it get?":
    '假设 S5 和 C2 现在被隔离，C1 写入 `x=2`，然后 C2 读 S5 的副本。它会读到什么？',
  'C2 has read': 'C2 读完',
  'The old value, 1': '旧值 1',
  "C1's write had already succeeded, yet C2 got the old value. This is a **stale read**.":
    'C1 的写入早已成功，C2 却读到了旧值。这叫**过期读**。',
  'The new value, 2': '新值 2',
  'A write needs only a majority. It succeeded without S5, which still has `x=1`.':
    '写入只需要多数派。没有 S5 它也成功了，而 S5 上仍是 `x=1`。',
  'An error': '报错',
  'S5 cannot tell that it has missed a write. Its copy looks as good as ever.':
    'S5 察觉不到自己漏了一次写入。在它看来，自己的副本毫无问题。',
  'Three safe read modes': '三种安全的读取方式',
  'A **linearizable** read sees every write that finished before it began. The simplest way is to treat it like a write.':
    '**线性一致**读能读到发起之前已完成的所有写入的结果。最简单的做法是把读当成写来处理。',
  'C2 has read through the log': 'C2 完成日志读',
  'The leader appends the read to its log, commits it, and then replies. This is always correct, but as slow as a write.':
    'Leader 把读请求追加到日志，提交之后再回复。这样总是正确的，但和写入一样慢。',
  'C2 has read with ReadIndex': 'C2 完成 ReadIndex 读',
  '**ReadIndex** skips the log and the disk. S1 only confirms with heartbeats that it is still the leader.':
    '**ReadIndex** 不写日志，也不写磁盘。S1 只用一轮心跳确认自己仍是 Leader。',
  'S1 also notes its commit index when the read arrives, and replies only once it has applied all entries up to there.':
    '收到读请求时，S1 还会记下当时的提交索引，等应用到这个位置之后才回复。',
  ReadIndex: 'ReadIndex',
  'C2 has read with a lease': 'C2 完成租约读',
  'With a lease': '租约读',
  'A **lease** adds a rule: followers refuse to vote for a while after a heartbeat. While a majority does, S1 answers at once.':
    '**租约**多加了一条规则：收到心跳后的一段时间内，Follower 拒绝投票。只要多数派都是如此，S1 就可以立刻回复。',
  'The bar at S1 shows what is left of its lease. Leases depend on clocks, which have [a lesson of their own](12-leases).':
    'S1 旁的横条表示租约还剩多久。租约依赖时钟，这个话题[另有一课](12-leases)。',
  'the network splits': '网络断成两半',
  'The leader is cut off': 'Leader 被隔离',
  'S1 and C2 are cut off, and S1 does not know it. Next, the others elect a new leader, and C1 sets `x` to 2.':
    'S1 和 C2 被隔离了，S1 却不知道。接下来，其他节点选出新 Leader，C1 把 `x` 改成 2。',
  "C1's write has succeeded": 'C1 写入成功',
  'S1 still has x=1': 'S1 上仍是 x=1',
  'The new leader, S3, answered no reads until it had committed its no-op. Until then, it may not know which entries are committed.':
    '新 Leader S3 在提交自己的空操作之前不响应读请求，因为在那之前，它未必知道哪些写入已经提交。',
  '`x` is now 2, but S1 still thinks it is the leader. C2 reads from S1 with ReadIndex. What does C2 get?':
    '`x` 现在是 2，但 S1 仍以为自己是 Leader。C2 用 ReadIndex 从 S1 读取，会得到什么？',
  'C2 gets a reply or times out': 'C2 收到回复或超时',
  'The value 1': '读到 1',
  'That would be a stale read. With ReadIndex, S1 must first hear from a majority, and it cannot reach one.':
    '那就是过期读了。使用 ReadIndex 时，S1 必须先得到多数派的回应，而它联系不上多数派。',
  'No answer': '没有回复',
  "No majority replied to S1's heartbeats, so the read timed out. Better no answer than a stale one.":
    'S1 的心跳得不到多数派的回应，读请求于是超时。宁可不回答，也不能给出过期的值。',
  'A redirect to S3': '被重定向到 S3',
  'S1 has not heard about the new leader. All it notices is that nobody replies to its heartbeats.':
    'S1 还不知道有了新 Leader。它只发现没有节点回应自己的心跳。',
  'Get a stale read': '制造一次过期读',
  "S1's lease has expired too. Some systems let a leader answer alone, without any check. Which read gets an old value from S1?":
    'S1 的租约也到期了。有些系统让 Leader 不做任何检查就直接回复。哪种读法能从 S1 读到旧值？',
  'a client has read a stale value': '客户端读到了过期的值',
  'Leader alone, no check': 'Leader 本地读，不检查',
  'No replaced leader has an old value now. Go back to try again.':
    '现在找不到还存着旧值的旧 Leader。请返回重试。',
  "S1's lease has expired, and only a majority can renew it. So S1 does not answer from its copy.":
    'S1 的租约已到期，只有多数派才能为它续约。所以 S1 不会用自己的副本回答。',
  'With ReadIndex, S1 must first hear from a majority, and it cannot reach one.':
    '使用 ReadIndex 时，S1 必须先得到多数派的回应，而它联系不上多数派。',
  'In this mode, a server that thinks it is the leader answers without asking anyone.':
    '在这种方式下，节点只要自认为是 Leader，就直接回答，谁也不问。',
  'In this mode, any server answers from its own copy.': '在这种方式下，任何节点都直接用自己的副本回答。',
  'A read through the log must be committed first, and S1 cannot reach a majority.':
    '日志读必须先提交，而 S1 联系不上多数派。',
  'DEPOSED still has the old value. Only a read that checks nothing will return it.':
    'DEPOSED 上仍是旧值。只有不做任何检查的读取才会返回它。',
  'Five read modes compared': '五种读取方式对比',
  'Here is one read in all five modes, with time running to the right. The two that check nothing are fast, but can be stale.':
    '这是同一次读取在五种模式下的样子，时间从左向右。不做任何检查的那两种很快，但可能读到过期数据。',
  "**Through the log** and **ReadIndex** are always correct. A **lease** is correct only if the servers' clocks run at nearly the same speed.":
    '**日志读**和 **ReadIndex** 总是正确的。**租约**则要求各节点的时钟走得几乎一样快。',
  'C2 reads by the log.': 'C2 发起日志读。',
  'C2 reads by ReadIndex.': 'C2 发起 ReadIndex 读。',
  'C2 reads by lease.': 'C2 发起租约读。',
  'S1 and C2 are cut off.': 'S1 和 C2 被隔离。',
  'C1 sends x=2 to S3.': 'C1 向 S3 发送 x=2。',
  'C2 reads by ReadIndex from S1.': 'C2 向 S1 发起 ReadIndex 读。',
  'C2 reads by lease from S1.': 'C2 向 S1 发起租约读。',
};
