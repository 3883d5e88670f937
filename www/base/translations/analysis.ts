// The labels of the analysis, as in labels.ts (model-translated). The words between two asterisks are emphasised.

export const ANALYSIS_LABELS = {
  Analysis: '分析',
  'Next leader': '下一任 Leader',
  Writes: '写入',
  Reads: '读取',
  'Reads from any server': '从任意节点读',
  '# other servers': '另外 # 个节点',

  // The cluster.
  '*# can commit writes,* with no server to spare.': '*# 可以提交写入，*但不能再少任何节点。',
  '*# can commit writes,* with 1 server to spare.': '*# 可以提交写入，*还能容忍 1 个节点故障。',
  '*# can commit writes,* with # servers to spare.': '*# 可以提交写入，*还能容忍 # 个节点故障。',
  '*# can commit writes,* with no voter to spare.': '*# 可以提交写入，*但不能再少任何投票者。',
  '*# can commit writes,* with 1 voter to spare.': '*# 可以提交写入，*还能容忍 1 个投票者故障。',
  '*# can commit writes,* with # voters to spare.': '*# 可以提交写入，*还能容忍 # 个投票者故障。',
  '# can crash without affecting writes: only voters count.': '# 宕机不影响写入：只有投票者才算数。',
  '*Split brain:* # can each commit writes.': '*脑裂：*# 各自都能提交写入。',
  '# can commit writes, but *up to # of messages are lost.*': '# 可以提交写入，但*丢包率高达 #。*',
  '*# leads for now,* but #.': '*# 暂时还是 Leader，*但是，#。',
  '*No working leader yet,* but one can be elected.': '*还没有可用的 Leader，*但可以选出。',
  '*# elections have failed,* although a win is possible.': '*已有 # 次选举失败，*但仍有可能选出 Leader。',
  '*No working leader now,* but that may change, because #.':
    '*目前没有可用的 Leader，*但情况可能改变，因为 #。',
  '*Stuck:* #.': '*集群不可用：*#。',
  'No working leader for *#* in this run.': '本次运行中有 *#* 没有可用的 Leader。',
  'Up to # of messages are lost.': '丢包率高达 #。',
  '# elections have failed.': '已有 # 次选举失败。',
  'A leader needs # of # voters, including itself.': 'Leader 需要 #2 个投票者中的 #1 个（包括它自己）。',
  'An election starts when a server’s timer runs out.': '某个节点的计时器到期后，选举就会开始。',
  'Progress is possible, but may take many attempts.': '集群仍可能取得进展，但也许需要多次尝试。',
  'This holds while the current faults last.': '这一结论的前提是当前的故障持续存在。',
  'This assumes that the stall lasts.': '前提是磁盘持续卡顿。',

  // What a trial has shown.
  'In a test without #, the leader did not keep committing writes.':
    '在少了 # 的试运行中，Leader 未能持续提交写入。',
  '*# leads, but a test committed no write in #.*': '*# 是 Leader，但试运行 # 没有提交任何写入。*',
  '*# leads, but in a test it was replaced* before it committed a write.':
    '*# 是 Leader，但在试运行中，*它在提交写入之前就被取代了。',
  '*No working leader,* and a test committed no write in #.':
    '*没有可用的 Leader，*试运行 # 也没有提交任何写入。',
  '*# elections have failed,* and a test committed no write in #.':
    '*已有 # 次选举失败，*试运行 # 也没有提交任何写入。',
  '*# can still commit writes,* as a test shows.': '试运行表明，*# 仍然可以提交写入。*',
  'it lost its leadership in a test': '它在试运行中失去了领导权',
  'it stopped committing writes in a test': '它在试运行中不再提交写入',
  'The test sent writes to each leader in a copy of this run, in which the current faults last.':
    '试运行在本次运行的副本中进行：当前的故障持续存在，每个 Leader 都会收到写入。',
  'The cluster looks stuck, but messages in flight or a membership change can end that.':
    '集群看似不可用，但在途的消息或成员变更可以使它恢复。',
  'This cluster is too large or too busy for a complete test of this line.':
    '集群太大或太忙，无法对这一结论做完整的试运行。',

  // Why the cluster is stuck, or its leader may be deposed.
  'no voter is running': '没有投票者在运行',
  '1 of # voters is running': '# 个投票者中只有 1 个在运行',
  '# of # voters are running': '#2 个投票者中只有 #1 个在运行',
  'no server reaches a majority': '没有节点能联系上多数派',
  'too few voters have a working disk': '磁盘正常的投票者太少',
  'the messages that it needs are blocked': '所需的消息被拦截了',
  '# cannot commit, but its heartbeats prevent an election': '# 无法提交，但它的心跳阻止了选举',
  '# cannot finish its leadership transfer': '# 无法完成领导权移交',
  '# never resends lost entries': '# 不会重发丢失的条目',
  'candidates time out before their votes arrive': 'Candidate 在选票到达之前就会超时',
  'no server can become a working leader': '没有节点能成为可工作的 Leader',
  '# can depose it by starting an election': '# 发起选举就可能迫使它退位',
  '# can depose it with a later term': '# 的任期更高，可能迫使它退位',
  'it is being removed from the cluster': '它正在被移出集群',
  'followers can time out between its heartbeats': 'Follower 可能在两次心跳之间超时',
  'it refuses writes while it hands over to #': '它正在把领导权移交给 #，期间拒绝写入',
  'it cannot keep up with the replies to its heartbeats': '它来不及处理心跳的回复',
  'its CheckQuorum timeout can expire between two replies': '它的 CheckQuorum 可能在两次回复之间超时',

  // The next leader.
  'If # crashes, *# can take over.*': '如果 # 宕机，*# 可以接任。*',
  'If # crashes, *any other server can take over.*': '如果 # 宕机，*其他任何节点都可以接任。*',
  'If # crashes, *nobody can take over.*': '如果 # 宕机，*没有节点可以接任。*',
  '*Nobody can take over* while the current faults last.': '只要当前的故障还在，就*没有节点可以接任。*',
  '*Any server can win.*': '*任何节点都可能当选。*',
  '*# can win.*': '*# 可能当选。*',
  '*Only # can win.*': '*只有 # 能当选。*',
  '*Only # can win and then commit.*': '*只有 # 能当选并提交写入。*',
  'If # crashes, *# has the votes to take over.*': '如果 # 宕机，*# 能得到接任所需的选票。*',
  'If # crashes, # has the votes to win, but *a test committed no write in #.*':
    '如果 # 宕机，# 能得到足够的选票，但*试运行 # 没有提交任何写入。*',
  'any other server': '其他任何节点',
  '*# has the votes to win.*': '*# 能得到当选所需的选票。*',
  '*Any server has the votes to win.*': '*任何节点都能得到当选所需的选票。*',
  '*Uncertain,* because #.': '*无法确定，*因为 #。',
  'one of Raft’s rules is switched off': 'Raft 的一条规则被关闭了',
  'not all servers know of the membership change': '还有节点不知道成员变更',
  'a leader that cannot commit is still changing the logs': '一个无法提交的 Leader 仍在改动日志',
  'a test elected a leader that the state did not suggest': '试运行选出的 Leader 与根据状态推断的不同',
  'A winner needs votes from # of # voters, including itself.':
    '当选需要 #2 个投票者中 #1 个的选票（包括它自己）。',
  '# cannot win while down.': '# 已宕机，无法当选。',
  '# cannot win while paused.': '# 已暂停，无法当选。',
  '# cannot win with a stalled disk.': '# 的磁盘卡顿，无法当选。',
  '# cannot win with a full disk.': '# 的磁盘已满，无法当选。',
  '# cannot win: only voters can.': '# 不是投票者，无法当选。',
  '# would reach too few voters.': '# 能联系上的投票者太少。',
  '# cannot win: # would not vote for a log that is behind.': '# 的日志落后，得不到 # 的选票，无法当选。',
  '# cannot take over while heartbeats from # prevent an election.': '#2 的心跳阻止了选举，#1 无法接任。',
  '# would time out before hearing from #.': '# 在收到 # 的选票之前就会超时。',
  '# cannot win this election: a majority has already voted for #.':
    '多数派已经投票给 #2，#1 无法赢得这次选举。',
  '# could win, but could not replicate to a majority.': '# 可以当选，但无法把条目复制到多数派。',

  // The writes. The other labels are in fates.ts.
  'No client has written anything yet.': '还没有客户端写入过数据。',
  'A write is safe once no crash, lost message or election can remove it.':
    '当宕机、丢包和选举都不可能再抹去一次写入时，它就是安全的。',
  '# can go either way too.': '# 的结局同样未定。',
  'All # writes are safe.': '全部 # 次写入都是安全的。',
  '# other writes': '另外 # 次写入',
  '*# will be lost,* unless #’s retry succeeds.': '*# 将会丢失，*除非 # 重试成功。',
  '*# is lost,* unless #’s retry succeeds.': '*# 已经丢失，*除非 # 重试成功。',
  '*# is not written yet,* and # is still trying.': '*# 还没有写入，*# 仍在重试。',
  '# is not written yet.': '# 还没有写入。',
  '# are not written yet.': '# 都还没有写入。',
  'This includes what can happen after the faults end.': '这也包括故障结束之后可能发生的情况。',
  '“Cluster” and “Next leader” assume that the faults last. A write’s fate also covers restarts and a healed network.':
    '“集群”和“下一任 Leader”假定故障持续存在，而写入的结局还考虑了节点重启和网络恢复。',
  'The outage stops new writes, but cannot undo a safe one.':
    '集群不可用只会阻止新的写入，不会撤销已经安全的写入。',
  '# is not committed, but no server can win an election without it.':
    '# 没有提交，但没有它的节点都无法当选。',

  // What has led to the position, in a brief answer.
  '# committed it once a majority had it.': '它复制到多数派之后，由 # 提交。',
  '# committed it later, together with an entry of its own term.':
    '后来 # 把它连同自己任期的条目一起提交了。',
  '*# is not committed:* it is on only # of # voters.': '*# 没有提交：*#3 个投票者中只有 #2 个有它。',
  '*# is not committed,* although it is on # of # voters: #.':
    '*# 没有提交，*尽管 #3 个投票者中 #2 个有它：#4。',
  'It can still be committed or lost.': '它仍可能提交，也可能丢失。',
  'It is safe all the same: no server can win an election without it.':
    '但它已经安全：没有它的节点都无法当选。',
  'its term is old, and a leader counts only the copies of its own term’s entries':
    '它属于旧任期，而 Leader 只对自己任期的条目按副本数提交',
  'only a working leader can commit it': '只有可用的 Leader 才能提交它',
  'too few of them have synced it': '把它落盘的节点太少',
  'the leader has not heard from enough of them': 'Leader 收到的回复还不够',
  'It was never acknowledged.': '它从未得到确认。',
  '*# was acknowledged, and is still on #.*': '*# 已得到确认，目前仍在 # 上。*',
  'There is no guarantee that it stays.': '但不能保证它不会丢失。',
  '# got the confirmation.': '# 收到了确认。',
  '# has no confirmation.': '# 没有收到确认。',
  '*# gets no answer unless it retries.*': '*除非重试，否则 # 不会得到回复。*',
  '# has been the leader all the time.': '# 一直是 Leader。',
  'The leader, #, crashed.': 'Leader # 宕机了。',
  'The leader, #, lost power.': 'Leader # 断电了。',
  'The leader, #, was blocked by its disk, and stopped sending heartbeats.':
    'Leader # 被磁盘阻塞，不再发送心跳。',
  'The leader, #, heard from no majority, so CheckQuorum made it step down.':
    'Leader # 收不到多数派的回复，于是 CheckQuorum 使它退位。',
  'The leader, #, was paused.': 'Leader # 被暂停了。',
  'The leader, #, lost touch with a majority.': 'Leader # 与多数派失去了联系。',
  'The leader, #, was removed.': 'Leader # 被移出了集群。',
  '# handed over to #.': '# 把领导权移交给了 #。',
  '*# had reached term #, so # stepped down.*': '*# 的任期已增加到 #，于是 # 退位了。*',
  '# has reached term #, which # does not know yet.': '# 的任期已增加到 #，而 # 还不知道。',
  'The voters are #.': '投票者是 #。',
  'The voters are changing from # to #.': '投票者正在从 # 变为 #。',
  '#’s read returned *#.*': '# 读到了 *#。*',
  '#’s read returned #, *which is stale.*': '# 读到了 #，*这是旧值。*',
  '*#’s read has no answer.*': '*# 的读取没有得到回复。*',
  '*#’s read failed.*': '*# 的读取失败了。*',
  'a preset only sets values: a real etcd member that has lost its disk cannot rejoin until it is removed and added again':
    '预设只设定参数：真实的 etcd 成员丢失磁盘后不能直接重新加入，必须先移除再添加',
  'The sender adds:': '分享者补充：',
  'The sender’s answer:': '分享者的回答：',
  'This is the moment that the answer describes.': '这就是上面的回答所描述的时刻。',
  Rule: '规则',
  'Why this rule?': '为什么有这条规则？',
  'The whole story': '完整经过',

  // The reads.
  'There is nothing to read yet.': '还没有可读的数据。',
  '*No server can answer.*': '*没有节点能够响应。*',
  'no value for #': '空值（没有 #）',
  'Every running server would return *#.*': '所有运行中的节点都会返回 *#。*',
  'Every running member would return *#.*': '所有运行中的成员都会返回 *#。*',
  '*# is committed, but no running server has applied it.* All would return #.':
    '*# 已经提交，但运行中的节点都没有应用它。*各节点都会返回 #。',
  'All would return # now, but *reads can differ if # commits.*':
    '目前各节点都会返回 #，但*如果 # 提交，读到的值就可能不同。*',
  '*Two clients can read different values:* # from #, but # from #.':
    '*两个客户端可能读到不同的值：*从 #2 读到 #1，从 #4 却读到 #3。',
  'Others would return #.': '另一些节点会返回 #。',
  '# would return #.': '# 会返回 #。',
  '# would return #, *which is stale.*': '# 会返回 #，*这是旧值。*',
  '# would return *stale values of #.*': '# 会返回 *# 的旧值。*',
  '# has been acknowledged, so any older value is stale.': '# 已得到确认，因此更早的值都已过期。',
  '# has not been acknowledged, so the older value is not stale.':
    '# 没有得到确认，因此读到之前的值不算过期读。',
  'This lag is normal: followers learn of a commit from the leader’s next message.':
    '这种滞后是正常的：Follower 要从 Leader 的下一条消息才能得知提交。',
  'This line is about local reads, which ask no other server.': '这一行说的是不询问其他节点的本地读。',
  'It leaves out spare servers, which have no data.': '备用节点没有数据，不计在内。',
  'ReadIndex reads are never stale, but they wait for a leader that a majority confirms.':
    'ReadIndex 读不会返回旧值，但要等到有 Leader 得到多数派的确认。',
  'ReadIndex reads are not affected.': 'ReadIndex 读不受影响。',
};
