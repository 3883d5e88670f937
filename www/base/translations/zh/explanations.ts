// What the cards explain: checks, conclusions, messages, and why something has not happened (model-translated).

export const EXPLANATION_LABELS = {
  // Majorities.
  '# is needed': '需要 # 个',
  '# are needed': '需要 # 个',
  ' and ': ' 和 ',
  '# new voters and # old voters': '# 个新投票者和 # 个旧投票者',

  // Rules.
  'Servers sync only periodically in this run, so a power loss can erase what they rely on.':
    '本次运行中节点只是定期落盘，所以断电可能抹掉它们所依赖的数据。',
  'erratum to thesis': '博士论文勘误',
  thesis: '博士论文',
  'This rule is off: # (#).': '这条规则已关闭：#（#）。',

  // Why a message is lost.
  'The network loses some messages at random.': '网络会随机丢失一些消息。',
  'A partition or a cut link blocked it.': '网络分区或断开的链路挡住了它。',
  '# was down.': '# 当时已宕机。',
  'The link was full: too many messages were already on it.': '链路已满：上面的消息太多了。',
  'A command dropped it.': '一条命令丢弃了它。',
  'It is not part of the current step.': '它不属于当前这一步。',

  // The fate of an entry.
  'It is safe.': '它是安全的。',
  '# Safe is not the same as committed.': '#安全并不等于已提交。',
  'It can still go either way.': '它仍可能保留，也可能丢失。',
  'It will be lost.': '它将会丢失。',
  'There is no verdict.': '无法判定。',

  // Refusals.
  'Its own log is more up to date: it ends in a later term (§5.4.1).':
    '它的日志比对方新：最后一个条目的任期更高（§5.4.1）。',
  'Its own log is more up to date: it is longer (§5.4.1).': '它的日志比对方新：条目更多（§5.4.1）。',
  'When the request arrived, it ended at entry # of term #, the candidate’s log at entry # of term #.':
    '请求到达时，它的日志止于条目 #（任期 #），Candidate 的日志止于条目 #（任期 #）。',
  'The request is from term #, but this server is already in term # (§5.1).':
    '请求来自任期 #，而这个节点已进入任期 #（§5.1）。',
  'It already voted for # in this term, and a server votes only once per term (§5.2).':
    '它在本任期已经投给了 #，而每个节点在一个任期内只投一票（§5.2）。',
  'It is not a voter in the configuration that it uses (thesis 4.2.1).':
    '在它使用的配置中，它不是投票者（博士论文 4.2.1）。',
  'It heard from a leader recently, or may have done so just before it restarted. No election is needed (thesis 4.2.3, 9.6).':
    '它刚收到过 Leader 的消息，或者可能在重启前刚收到过，所以不需要选举（博士论文 4.2.3、9.6）。',
  'As far as it knows, # is still the leader. No election is needed (thesis 4.2.3, 9.6).':
    '据它所知，# 仍是 Leader，所以不需要选举（博士论文 4.2.3、9.6）。',
  'It has no entry #: its log ends at entry #. The leader will retry from an earlier entry (§5.3).':
    '它没有条目 #：它的日志只到条目 #。Leader 会从更早的条目重试（§5.3）。',
  'Its entry # has term #, but the leader’s has term #. The leader will retry from an earlier entry (§5.3).':
    '它的条目 # 属于任期 #，而 Leader 的属于任期 #。Leader 会从更早的条目重试（§5.3）。',

  // Why an entry is not committed, and why an operation is not done.
  '# does not know this yet: it learns the commit index from AppendEntries (§5.3).':
    '# 还不知道：它要从 AppendEntries 中得知提交索引（§5.3）。',
  'It is on #': '它在 # 上',
  'It is committed on #, but #': '它在 # 上已提交，但 #',
  'The entry committed at # is part of the snapshot of #. #': '索引 # 处已提交的条目包含在 # 的快照里。#',
  '#; # (§5.3#). #': '#；#（§5.3#）。#',
  'there is no leader to commit it': '没有 Leader 来提交它',
  'A new leader that has this entry commits it together with the first entry of its own term (§5.4.2).':
    '存有该条目的新 Leader 会把它随自己任期内的第一个条目一起提交（§5.4.2）。',
  '#, but #. #': '#，但 #。#',
  '#, but it is from term # and the leader is in term #. A leader counts copies only for entries of its own term. This entry is committed together with the next one of those (§5.4.2).':
    '#，但它属于任期 #，而 Leader 处于任期 #。Leader 只为自己任期内的条目统计副本数，这个条目会随下一个这样的条目一起提交（§5.4.2）。',
  '#, but only # of them synced it to disk; # (§5.3, Figure 2).':
    '#，但其中只有 # 个已落盘；#（§5.3，图 2）。',
  'it needs a new leader: #’s term is over': '它需要一个新的 Leader：# 的任期已经结束',
  '#, the leader of term #,': '任期 #2 的 Leader #1',
  '#, but # has a different entry at #, from term #. When # receives that entry, it replaces this one (§5.3).':
    '#，但 # 在索引 # 处是另一个条目，属于任期 #。# 收到那个条目后，就会覆盖这一个（§5.3）。',
  '#, but # does not have it. The next entry that # receives at # replaces it (§5.3).':
    '#，但 # 没有它。# 在索引 # 处收到的下一个条目会覆盖它（§5.3）。',
  '#, and enough disks report it as synced': '#，报告已落盘的磁盘也足够多',
  '#, but #, the leader, is paused.': '#，但 Leader # 已暂停。',
  '#, but #, the leader, is waiting for its disk.': '#，但 Leader # 正在等待磁盘。',
  '#, and # knows it. It can commit the entry in its next step.': '#，# 也知道这一点，下一步就能提交该条目。',
  'messages from # do not reach it': '# 的消息到不了它那里',
  'it has no acknowledgement from #': '它没有收到 # 的确认',
  '#, but # does not know this yet: # (§5.3).': '#，但 # 还不知道：#（§5.3）。',
  'There is no leader to send it.': '没有 Leader 来发送它。',
  '#, the leader, is paused': 'Leader # 已暂停',
  '#, the leader, is waiting for its disk': 'Leader # 正在等待磁盘',
  '# must receive a snapshot first': '# 必须先接收快照',
  '# has not received it yet.': '# 还没有收到它。',
  '# have not received it yet.': '# 还没有收到它。',
  ', and ': '，而且 ',
  'Only the leader can answer a read in this mode (§8, thesis 6.4).':
    '这种方式的读请求只能由 Leader 响应（§8，博士论文 6.4）。',
  'It is not the leader. As far as it knows, # is.': '它不是 Leader。据它所知，# 才是。',
  'It is not the leader, and does not know the leader either.': '它不是 Leader，也不知道谁是 Leader。',
  'The last message about it, from # to #, was lost.': '与它有关的最后一条消息（# 发给 #）丢失了。',
  '# replied to # that it is not the leader. Only a leader accepts commands (§8).':
    '# 回复 # 说自己不是 Leader。只有 Leader 才接受命令（§8）。',
  'Its request is on the way to #.': '它的请求正在发往 #。',
  '# has received the request. A transaction needs the vote of every server, and a read waits while a transaction has locked its key.':
    '# 已收到请求。事务需要每个节点都投票，而键被事务锁定时，读请求只能等待。',
  'It can reply once a majority has answered a new round of heartbeats and it has applied all entries that were committed before (§8, thesis 6.4).':
    '要等多数派回复了新一轮心跳，并且此前已提交的条目都已应用，它才能回复（§8，博士论文 6.4）。',
  '# has received the request. #': '# 已收到请求。#',
  '# has received the request. It can reply once its own log has the write.':
    '# 已收到请求。写入进入它自己的日志后，它就能回复。',
  '# has received the request. It can reply once the command is committed and applied (§5.3, §8).':
    '# 已收到请求。命令提交并应用之后，它才能回复（§5.3，§8）。',

  // What a message is for.
  '# asks # to #.': '# 请求 # 执行 #。',
  '# asks # for the value of #.': '# 向 # 读取 # 的值。',
  '# sends the reply for # to #.': '#1 把给 #2 的回复发给 #3。',
  '# passes it on to the client.': '# 再把它转给客户端。',
  '# sends # on to #.': '# 把 # 转发给 #。',
  'Only a leader accepts commands (§8).': '只有 Leader 才接受命令（§8）。',
  'The client did not ask for a majority. If another server becomes the leader before the entry is committed, the write is lost.':
    '客户端没有要求多数派确认。如果条目提交之前别的节点当上了 Leader，这次写入就会丢失。',
  '# replies to #: done.': '# 回复 #：已完成。',
  '# replies to #: done, the value is #.': '# 回复 #：已完成，值为 #。',
  'It does not know the leader either.': '它也不知道谁是 Leader。',
  'As far as it knows, # is.': '据它所知，# 才是。',
  '# replies to # that it is not the leader.': '# 回复 # 说自己不是 Leader。',
  '# replies to #: it has the write.': '# 回复 #：已收下这次写入。',
  '# replies to # that the transaction is aborted.': '# 回复 # 说事务已中止。',
  'It has no effect, now or later.': '它现在不会生效，以后也不会。',
  '# replies to # that it is not the coordinator.': '# 回复 # 说自己不是协调者。',
  '# is.': '# 才是。',
  'Any server replies with what it has applied, however old (thesis 6.4).':
    '任意节点都用自己已应用的状态响应，无论它有多旧（博士论文 6.4）。',
  'A server that believes it is the leader replies without asking the others. If it is wrong, the value may be stale (§8).':
    '自认为是 Leader 的节点不询问其他节点，直接响应。如果它想错了，返回的可能是旧值（§8）。',
  'The leader first confirms with a round of heartbeats that it is still the leader (§8, thesis 6.4).':
    'Leader 先用一轮心跳确认自己仍是 Leader（§8，博士论文 6.4）。',
  'The lease is meant to expire before another server can be elected (thesis 6.4.1).':
    '按照设计，租约会在别的节点有可能当选之前到期（博士论文 6.4.1）。',
  'A leader with a lease replies without asking the others. #':
    '持有租约的 Leader 不询问其他节点，直接响应。#',
  '# asks # for its vote in term #.': '# 请求 # 在任期 # 投票给自己。',
  '# compares this with its own log (§5.4.1).': '# 会拿它和自己的日志比较（§5.4.1）。',
  '# #|sentences': '##',
  '# sends # its vote for term #.': '#1 把任期 #3 的选票投给 #2。',
  'A server writes its vote to disk before it sends it, so that a restart does not erase the vote (Figure 2, thesis 3.8).':
    '节点先把投票落盘再发出，这样重启也不会忘记（图 2，博士论文 3.8）。',
  '# tells # that it will not vote for it in term #.': '# 告诉 #，自己在任期 # 不会投票给它。',
  '# asks # whether it would vote for it in term #.': '# 询问 # 是否愿意在任期 # 投票给自己。',
  '# A pre-vote does not change any term, so it does not disturb a working leader (thesis 9.6).':
    '#预投票不改变任何任期，所以不会干扰正常工作的 Leader（博士论文 9.6）。',
  '# tells # that it would vote for it.': '# 告诉 #，愿意投票给它。',
  '# tells # that it would not vote for it.': '# 告诉 #，不愿投票给它。',
  'This is not yet a vote, so it does not bind the server (thesis 9.6).':
    '这还不是正式投票，所以对节点没有约束力（博士论文 9.6）。',
  '# tells # to start an election at once.': '# 让 # 立即发起选举。',
  'A leader does this to transfer its leadership, once the other server has its whole log (thesis 3.10).':
    '等对方拥有完整的日志之后，Leader 用这种方式移交领导权（博士论文 3.10）。',
  '# asks # for the commit index, to answer a read.': '为了响应读请求，# 向 # 询问提交索引。',
  'A follower can answer a read once it has applied all entries through the leader’s commit index (thesis 6.4).':
    'Follower 应用到 Leader 的提交索引之后，就可以响应读请求（博士论文 6.4）。',
  '# tells # that it cannot confirm the read.': '# 告诉 #，自己无法确认这次读取。',
  'It is not the leader (thesis 6.4).': '它不是 Leader（博士论文 6.4）。',
  '# tells # that it can answer the read once it has applied entry #.':
    '# 告诉 #，应用条目 # 之后就可以响应读请求。',
  'The leader has confirmed that it was still the leader after the read began (thesis 6.4).':
    'Leader 已确认，读请求开始之后自己仍是 Leader（博士论文 6.4）。',
  'There is no previous entry, so any log matches (§5.3).': '没有前一个条目，所以任何日志都匹配（§5.3）。',
  '# accepts this message only if its log has entry # with term # (§5.3).':
    '# 只有在日志中有条目 #（任期 #）时才接受这条消息（§5.3）。',
  '# sends # a heartbeat for term #.': '# 向 # 发送任期 # 的心跳。',
  'A heartbeat is an AppendEntries without entries. It is meant to prevent elections (§5.2), and the reply shows whether the logs match (§5.3). #':
    '心跳是不带条目的 AppendEntries。它用来阻止选举（§5.2），而回复能表明双方日志是否一致（§5.3）。#',
  '# tells # that the commit index is #.': '# 告诉 #，提交索引是 #。',
  '# asks # whether their logs match through entry #.': '# 询问 #，双方日志截至条目 # 是否一致。',
  '# sends # #.': '# 向 # 发送 #。',
  '# tells # that their logs match through entry #.': '# 告诉 #，双方日志截至条目 # 都一致。',
  'A follower acknowledges entries only after its disk has reported them as synced (Figure 2, thesis 3.8).':
    'Follower 要等磁盘报告条目已落盘，才会确认（图 2，博士论文 3.8）。',
  '# tells # that it has refused its AppendEntries.': '# 告诉 #，已拒绝它的 AppendEntries。',
  'The refusal names no entry, so the leader learns only the sender’s term (§5.1).':
    '这次拒绝没有指明条目，所以 Leader 只能得知发送方的任期（§5.1）。',
  '# refuses AppendEntries from # at entry #.': '#1 在条目 #3 处拒绝了 #2 的 AppendEntries。',
  'If # is still the leader, it retries from an earlier entry (§5.3).':
    '如果 # 仍是 Leader，它会从更早的条目重试（§5.3）。',
  'Their logs can match through entry # of term # at most, so the leader skips the entries after it (§5.3).':
    '双方日志最多只能一致到条目 #（任期 #），所以 Leader 会跳过它之后的条目（§5.3）。',
  '# sends # its snapshot through entry #.': '# 向 # 发送截至条目 # 的快照。',
  'The leader’s log no longer has the entries that the follower needs (§7).':
    'Follower 需要的条目已经不在 Leader 的日志里了（§7）。',
  '# refuses the snapshot from #.': '# 拒绝了 # 的快照。',
  'It comes from an earlier term (§5.1).': '它来自更早的任期（§5.1）。',
  '# tells # that their logs match through entry #, the end of the snapshot.':
    '# 告诉 #，双方日志截至条目 #（快照末尾）都一致。',
  'Replication continues after this entry (§7).': '复制从这个条目之后继续（§7）。',
  'Its log is empty.': '它的日志是空的。',
  'Its log ends at entry # of term #.': '它的日志止于条目 #（任期 #）。',

  // The checks of Figure 2.
  'Is # a member?': '# 是集群成员吗？',
  'It is not in #’s configuration.': '它不在 # 的配置中。',
  'Is # leaderless?': '# 处于无 Leader 状态吗？',
  'Is the message’s term current?': '消息的任期是最新的吗？',
  'Is #’s vote still free?': '# 还能投票吗？',
  'It has not voted in term #.': '它在任期 # 没有投过票。',
  'It voted for # in term #, and can repeat that vote.': '它在任期 #2 投给了 #1，可以再投一次同样的票。',
  'It voted for # in term #.': '它在任期 #2 已经投给了 #1。',
  'commitIndex rises from # to #.': 'commitIndex 从 # 升到 #。',
  'leaderCommit is #, but the message ends at index #; commitIndex stays #.':
    'leaderCommit 是 #，但这条消息只到索引 #；commitIndex 仍是 #。',
  'leaderCommit is #; commitIndex stays #.': 'leaderCommit 是 #；commitIndex 仍是 #。',
  'Is # a voter?': '# 是投票者吗？',
  'Its own configuration does not list it as one.': '它自己的配置没有把它列为投票者。',
  'Is #’s log at least as up to date?': '# 的日志至少一样新吗？',
  'Is # a #?': '# 是 # 吗？',
  'It is still a #.': '它仍是 #。',
  'It is a #.': '它是 #。',
  'Does # have the previous entry?': '# 有前一个条目吗？',
  'Is its log free of conflicts?': '它的日志与新条目一致吗？',
  'It #.': '它#。',
  'Are more entries committed?': '有新提交的条目吗？',
  'Does # need the snapshot?': '# 需要这个快照吗？',
  'It lacks entry # of term #.': '它缺少条目 #（任期 #）。',
  'It already has entry # of term #.': '它已经有条目 #（任期 #）。',
  'Did # say yes?': '# 同意了吗？',
  'voteGranted is #.': 'voteGranted 为 #。',
  'Is this a new vote?': '这是新的一票吗？',
  '# has already counted #.': '# 已经计过 # 的票。',
  'Does # have enough votes?': '# 的票数够了吗？',
  'Does # learn more about #’s log?': '# 记录的 # 复制进度有变化吗？',
  'matchIndex #, nextIndex #.': 'matchIndex #，nextIndex #。',
  'Does the leader have it?': 'Leader 有这个条目吗？',
  '# has no entry # of term #.': '# 没有条目 #（任期 #）。',
  'Have enough voters confirmed it?': '确认它的投票者够多吗？',
  'Confirmed by #': '已确认：#',
  'Is it from the leader’s own term?': '它属于 Leader 自己的任期吗？',
  'It is from term #, and # leads term #.': '它属于任期 #，# 正是任期 # 的 Leader。',
  'It is from term #, but # leads term #.': '它属于任期 #，而 # 是任期 # 的 Leader。',
  'Does a later entry commit it?': '后面的条目能带着它一起提交吗？',
  '# has no entry of its own term yet.': '# 还没有自己任期内的条目。',
  'Entry # is confirmed by #': '条目 # 的确认情况：#',
  'stays #': '仍是 #',
  '# new voters': '# 个新投票者',
  '# old voters': '# 个旧投票者',
  '#; #.': '#；#。',
  'It is the leader itself.': '它自己就是 Leader。',
  'It is not hearing from one.': '它没有收到 Leader 的消息。',
  'It may have heard from one recently.': '它可能刚收到过 Leader 的消息。',
  'It may have heard from one # ago': '它可能在 # 前收到过 Leader 的消息',
  'It heard from # # ago': '它在 #2 前收到过 #1 的消息',
  '#; the minimum election timeout is #.': '#；最短选举超时是 #。',
  '#, and follows it until its own election timer fires, which is due in #.':
    '#，并会一直跟随它，直到自己的选举计时器在 # 后到期。',
  '#, and follows it until its own election timer fires, which is due now.':
    '#，并会一直跟随它，直到自己的选举计时器到期，也就是现在。',
  '# is in term # too.': '# 也处于任期 #。',
  'It is for term #, but # is in term #.': '消息属于任期 #，而 # 已处于任期 #。',
  '# is later than #, so # moves to term #.': '# 大于 #，所以 # 进入任期 #。',
  'It is for term #; # stays in term #.': '消息属于任期 #；# 仍留在任期 #。',
  'Both logs are empty.': '两份日志都是空的。',
  '#’s log is empty.': '# 的日志是空的。',
  'It is empty, and #’s ends at index #.': '它是空的，而 # 的日志到索引 #。',
  'Both end in term #: its log at index #, #’s at #.':
    '两者都以任期 # 结尾：它的日志到索引 #，# 的到索引 #。',
  'It ends at index #, and #’s at #.': '它到索引 #，# 的到索引 #。',
  'It ends in term #, and #’s in term #.': '它以任期 # 结尾，# 的以任期 # 结尾。',
  'With no previous entry, any log matches.': '没有前一个条目，任何日志都匹配。',
  'Its entry # has term #, like #’s.': '它的条目 # 属于任期 #，与 # 的相同。',
  'Its entry # has term #, but #’s has term #.': '它的条目 # 属于任期 #，而 # 的属于任期 #。',
  'Its snapshot covers entry #.': '它的快照包含条目 #。',
  'It needs entry #, but its log is empty.': '它需要条目 #，但它的日志是空的。',
  'It needs entry #, but its log ends at #.': '它需要条目 #，但它的日志只到 #。',

  // What a receiver does.
  'appends #|follower': '追加 #',
  'already has #': '已经有 #',
  'removes # and appends #': '删除 #，再追加 #',
  'removes #|follower': '删除 #',
  'coordinator and participant': '协调者兼参与者',
  '# of term #|role': '任期 #2 的 #1',
  '# in term #|role': '任期 #2 的 #1',
  '# of # is not committed': '#2 的 #1 没有提交',
  '# forgot its commit index when it stopped': '# 停止运行时忘记了提交索引',
  '# forgot its commit index in the crash': '# 宕机时忘记了提交索引',
  '# does not know that': '# 不知道这一点',
  'length counts only when the last terms are equal': '只有最后的任期相同时，才比较日志长度',
  'a copy counts once the leader knows that it is on disk': 'Leader 只统计已确认落盘的副本',
  '# #|predicate': '# #',
  'on arrival, #': '消息到达后，#',
  'at #, #|time': '# 时，#',
  'It is held, so it does not reach #.': '它已被扣留，所以到不了 #。',
  'It has to wait until # can handle it.': '这条消息要等 # 有空才能处理。',
  '# discards it.': '# 丢弃了它。',
  'It never reaches #.': '它到不了 #。',
  refuses: '拒绝了它',
  'becomes a follower in term #': '成为任期 # 的 Follower',
  'ignores the message: #': '忽略这条消息：#',
  'votes for #': '投票给 #',
  'says that it would vote for #': '表示愿意投票给 #',
  'commits through #': '提交到 #',
  'keeps its log': '保留自己的日志',
  'counts # but needs more votes': '计入 # 的一票，但票数还不够',
  'starts an election': '发起选举',
  'wins the election': '赢得选举',
  'learns nothing new about #’s log': '记录的 # 复制进度不变',
  'learns that #’s log matches through #': '得知 # 的日志截至 # 都与自己一致',
  'tries again from #': '从 # 开始重试',
  'accepts # as its leader, and their logs match': '承认 # 是 Leader，双方日志一致',
  'accepts the message': '接受这条消息',
  'refuses the request: #': '拒绝这个请求：#',
  'refuses: #': '拒绝：#',
  'refuses, because only voters vote (§6)': '拒绝，因为只有投票者才能投票（§6）',
};
