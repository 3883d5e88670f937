// The captions of the built-in scenarios, except those in scenarios/broken/ (model-translated). A caption that several scenarios share is listed once.

const CAPTIONS = {
  // first-value
  'Five servers, no leader. Each waits for a random election timeout.':
    '五个节点，没有 Leader。每个节点都在等自己随机的选举超时。',
  'S3 times out first. It becomes a candidate in term 1 and asks the others for their votes.':
    'S3 最先超时。它成为任期 1 的 Candidate，向其他节点请求投票。',
  'S3 has three of five votes: it is the leader. It sends a heartbeat every 50 ms.':
    'S3 得到五票中的三票，当选 Leader。它每 50 ms 发一次心跳。',
  'S3 has appended x=10 and sends it to the others. It is not committed yet.':
    'S3 追加了 x=10，并发给其他节点。这个条目尚未提交。',
  'A majority has x=10 on disk. S3 commits it and answers the client.':
    'x=10 已在多数派上落盘。S3 提交它，并回复客户端。',
  'The next heartbeat told the followers. All five servers have the same log and state.':
    'Follower 从下一次心跳得知已提交。五个节点的日志和状态都相同。',
  // split-vote
  'S1, S3 and S5 time out together. Each votes for itself. Two votes are left.':
    'S1、S3 和 S5 同时超时，各自投给自己。还剩两票。',
  'S1 and S5 have two votes each, S3 has one. Nobody has three, so nobody wins term 1.':
    'S1 和 S5 各得两票，S3 得一票。谁都不够三票，所以任期 1 没有选出 Leader。',
  "Each server has set its timer to a new random time. S3's runs out first.":
    '每个节点都把计时器重置为新的随机时长。S3 的最先到期。',
  'S3 times out, and starts term 2. In a new term, every server can vote again.':
    'S3 超时，进入任期 2。到了新任期，每个节点又可以投票了。',
  'S3 wins the election and leads term 2.': 'S3 当选，成为任期 2 的 Leader。',
  // late-vote
  'S1 is a candidate in term 1, and asks both others. One vote will be lost, and one delayed.':
    'S1 是任期 1 的 Candidate，向另外两个节点请求投票。一张选票会丢失，另一张会迟到。',
  'S1 got no reply and tries again in term 2. So does S3, whose request reaches S2 first.':
    'S1 没收到回复，在任期 2 重试。S3 也发起选举，而且它的请求先到达 S2。',
  'S2 has voted for S3 in term 2. Its vote for S1, from term 1, is still on its way.':
    'S2 在任期 2 投给了 S3。它在任期 1 投给 S1 的那一票还在路上。',
  'S1 receives the old vote. It would be the second of three, but it is for term 1. S1 ignores it.':
    'S1 收到了那张旧选票。算上它就是三票中的两票，但它属于任期 1，所以 S1 忽略它。',
  'S3 leads term 2 and is its only leader.': 'S3 是任期 2 的 Leader，也是该任期唯一的 Leader。',
  // short-timeout
  'Messages take 110 to 130 ms, but election timeouts are only 150 to 300 ms.':
    '消息要 110 到 130 ms 才能送达，选举超时却只有 150 到 300 ms。',
  'Before any candidate has three votes, another server times out and starts the next term.':
    '还没有哪个 Candidate 凑够三票，就又有节点超时，进入下一个任期。',
  'Now election timeouts are 1 to 2 seconds.': '现在把选举超时改为 1 到 2 秒。',
  'Now the votes arrive before the next timeout. S1 leads term 7.':
    '这下选票赶在下一次超时之前到达。S1 成为任期 7 的 Leader。',
  // three-commands
  "Index 1 holds the leader's no-op, index 2 holds x=1. Every server has applied both.":
    '索引 1 是 Leader 的空操作，索引 2 是 x=1。所有节点都已应用这两个条目。',
  'A delete is an entry too. The log keeps all three commands, the state only y=3.':
    '删除也是一个条目。日志保留全部三条命令，状态机里只剩 y=3。',
  // follower-repaired
  'S5 is down and misses three entries. The other four are a majority and continue.':
    'S5 已宕机，错过了三个条目。其余四个节点构成多数派，照常工作。',
  'The leader S1 crashes too. The other three are still a majority, so they can elect a new leader.':
    'Leader S1 也宕机了。其余三个节点仍是多数派，可以选出新 Leader。',
  'S5 restarts with only one entry. The new leader S3 does not know that: its nextIndex for S5 is 5.':
    'S5 重启，只有一个条目。新 Leader S3 并不知情：它为 S5 记录的 nextIndex 是 5。',
  'S3 has asked whether S5 has entry 4. S5 refuses, so S3 moves its nextIndex back to 4.':
    'S3 询问 S5 是否有条目 4。S5 拒绝，于是 S3 把 nextIndex 回退到 4。',
  'The logs agree at index 1. S3 has sent S5 every entry after it.':
    '两份日志在索引 1 处一致。S3 已把其后的所有条目发给 S5。',
  // overwritten-entries
  'S1 is cut off. It appends x=8 and y=9 but cannot commit them.':
    'S1 被隔离。它追加了 x=8 和 y=9，但无法提交。',
  'The others have elected S5 in term 2. At index 3, S5 has its no-op and S1 has x=8.':
    '其他节点在任期 2 选出了 S5。在索引 3 处，S5 存的是自己的空操作，S1 存的是 x=8。',
  "C1 and C2 have given up: their writes are unknown. C3's write x=2 has succeeded.":
    'C1 和 C2 已放弃，它们的写入结果未知。C3 的 x=2 写入成功。',
  'S1 follows S5. S5 searches for the last entry that both logs share. Its nextIndex for S1 is 3.':
    'S1 跟随 S5。S5 查找两份日志最后一个相同的条目。它为 S1 记录的 nextIndex 是 3。',
  "From index 3 on, S1 now has S5's entries. x=8 and y=9 were never committed.":
    '从索引 3 起，S1 的条目都换成了 S5 的。x=8 和 y=9 从未提交。',
  // dropped-append
  'S1 sends x=1 to S2 and S3. The message to S3 is lost.': 'S1 把 x=1 发给 S2 和 S3。发给 S3 的消息丢了。',
  'S1 and S2 have x=1: two of three, so it is committed. S3 does not have it.':
    'S1 和 S2 都有 x=1：三个节点中占两个，所以已提交。S3 没有这个条目。',
  'A heartbeat has shown that S3 does not have x=1. S1 sends it again.':
    'S1 通过心跳发现 S3 没有 x=1，于是重发。',
  // old-copies
  'The network has copied the AppendEntries message with x=1. The copy is delayed.':
    '网络把带有 x=1 的 AppendEntries 消息复制了一份，这份重复消息会迟到。',
  'All servers have x=1, x=2 and x=3. Soon the copy arrives: "after entry 1 comes x=1".':
    '所有节点都有 x=1、x=2 和 x=3。重复消息即将到达：“条目 1 之后是 x=1”。',
  "The copy agrees with S3's log. S3 keeps its later entries and acknowledges only x=1.":
    '重复消息与 S3 的日志一致。S3 保留后面的条目，只确认 x=1。',
  // figure-7
  'These are the logs of Figure 7. L will be the leader, and (a) to (f) its followers.':
    '这是图 7 中的日志。L 将成为 Leader，(a) 到 (f) 是它的 Follower。',
  '(a) lacks entry 10, and (b) lacks entries 5 to 10.': '(a) 缺少条目 10，(b) 缺少条目 5 到 10。',
  '(c) and (d) have extra entries: (c) one of term 6, and (d) two of term 7.':
    '(c) 和 (d) 有多余的条目：(c) 多一个任期 6 的，(d) 多两个任期 7 的。',
  '(e) and (f) differ from L: (e) from entry 6 on, and (f) from entry 4 on.':
    '(e) 和 (f) 与 L 不一致：(e) 从条目 6 开始，(f) 从条目 4 开始。',
  'L wins term 8, and appends entry 11. It assumes that all followers have its first ten entries.':
    'L 在任期 8 当选，并追加条目 11。它先假定所有 Follower 都有它的前十个条目。',
  'L asks whether they have entry 10 of term 6. (a), (b), (e) and (f) refuse. Their nextIndex is still 11.':
    'L 询问它们是否有任期 6 的条目 10。(a)、(b)、(e) 和 (f) 拒绝。它们的 nextIndex 仍是 11。',
  'So L moves their nextIndex back to 10, and asks about entry 9.':
    '于是 L 把它们的 nextIndex 回退到 10，再询问条目 9。',
  "(c) and (d) have the same entry 10 as L. They replace what follows it by L's entry 11.":
    '(c) 和 (d) 的条目 10 与 L 的相同。它们用 L 的条目 11 覆盖其后的内容。',
  '(a) has entry 9, so L has sent it entries 10 and 11.': '(a) 有条目 9，所以 L 把条目 10 和 11 发给了它。',
  '(b), (e) and (f) refuse again and again. Each refusal moves nextIndex back by one.':
    '(b)、(e) 和 (f) 一再拒绝。每拒绝一次，nextIndex 就回退一位。',
  "(e) agrees with L up to entry 5. It removes its entries 6 and 7, and takes L's.":
    '(e) 直到条目 5 都与 L 一致。它删除自己的条目 6 和 7，换成 L 的条目。',
  '(b) agrees with L up to entry 4. It gets the rest, and removes nothing.':
    '(b) 直到条目 4 都与 L 一致。它补上其余条目，无需删除。',
  '(f) agrees only up to entry 3. It removes eight entries, none of which was committed.':
    '(f) 只到条目 3 与 L 一致。它删除了八个条目，这些条目都未提交。',
  'All seven logs are equal. L has only added to its own log.':
    '七份日志完全一致。L 对自己的日志只做过追加。',
  // figure-7-elections
  'Seven servers restart with the logs of Figure 7. Who can become the leader?':
    '七个节点带着图 7 的日志重启。谁能当选 Leader？',
  '(f) has a long log, but its last term is 3. All others have a later one, and refuse to vote for it.':
    '(f) 的日志很长，但最后一个条目的任期是 3。其他节点的都比它新，所以都拒绝投票。',
  '(b) ends with term 4. Only (f) votes for it, so (b) has two of seven votes.':
    '(b) 的日志以任期 4 结尾。只有 (f) 投给它，所以 (b) 只得到七票中的两票。',
  '(e) also ends with term 4, and is longer than (b). With (b) and (f), it has three votes: one too few.':
    '(e) 的日志也以任期 4 结尾，而且比 (b) 的长。加上 (b) 和 (f) 共三票，还差一票。',
  "(a) ends with term 6. (b), (e) and (f) vote for it: four of seven. (a) leads, although L's log is longer.":
    '(a) 的日志以任期 6 结尾。加上 (b)、(e) 和 (f)，它得到七票中的四票。虽然 L 的日志更长，当选的却是 (a)。',
  "L's entry 10 is gone. Only three servers had it, so it was not committed.":
    'L 的条目 10 没了。只有三个节点有它，所以它并未提交。',
  'L, (c) and (d) could have won too. Like (a), they had the nine entries that were on a majority.':
    'L、(c) 和 (d) 本来也能当选。和 (a) 一样，已在多数派上的那九个条目它们都有。',
  // figure-8-moves
  '(a) S1 leads term 2, and copies x=2 only to S2.': '(a) S1 是任期 2 的 Leader，只把 x=2 复制给 S2。',
  '(b) S1 crashes. S5 wins term 3, and appends x=3.': '(b) S1 宕机。S5 在任期 3 当选，并追加 x=3。',
  '(c) S5 crashes. S1 wins term 4, and copies x=2 to a majority.':
    '(c) S5 宕机。S1 在任期 4 当选，把 x=2 复制到多数派。',
  '(d) S5 wins term 5, and overwrites every copy of x=2.': '(d) S5 在任期 5 当选，覆盖 x=2 的所有副本。',
  '(e) x=4 reaches a majority, which commits x=2 too.': '(e) x=4 复制到多数派，x=2 也随之提交。',
  // leader-crash
  'S1 has crashed. The others only notice that its heartbeats stop. Who times out first?':
    'S1 宕机了。其他节点只知道心跳停了。谁会最先超时？',
  'S5 times out first and asks for votes in term 2. Its log has x=1, so the others may vote for it.':
    'S5 最先超时，在任期 2 请求投票。它的日志里有 x=1，所以其他节点可以投给它。',
  'S5 leads. Its first entry is a no-op. Committing it shows S5 that all earlier entries are committed.':
    'S5 当选。它的第一个条目是空操作。提交之后，S5 就知道之前的条目都已提交。',
  'The client asks S1, which is down. After 400 ms without an answer, it will look for the new leader.':
    '客户端请求已宕机的 S1。等 400 ms 没有回复，它就会去找新 Leader。',
  'S1 restarts with the log on its disk, follows the new leader and receives what it missed.':
    'S1 带着磁盘上的日志重启，跟随新 Leader，补上错过的条目。',
  // nine-servers
  'Four of nine servers are down. The other five are a majority, and x=1 is committed.':
    '九个节点中有四个宕机。其余五个构成多数派，x=1 已提交。',
  'S5 crashes too. Five of nine servers are down, so nothing can be committed.':
    'S5 也宕机了。九个节点中有五个宕机，什么都无法提交。',
  'S1 has x=2 on four servers and needs a fifth.': 'x=2 已在四个节点上，S1 还需要第五个。',
  'S9 restarted and received the entries it missed. x=2 is now on five servers, so it is committed.':
    'S9 重启并补上了错过的条目。现在五个节点有 x=2，所以它已提交。',
  // restart-remembers
  'S2 has voted for S1 and lost power. The vote is on its disk.': 'S2 投给 S1 之后断电了。这一票已落盘。',
  'S3 has not heard from S1 and asks for votes in the same term. S2 has voted and refuses.':
    'S3 没收到 S1 的消息，在同一任期请求投票。S2 已投过票，所以拒绝。',
  'All servers have lost power. Their disks hold term 1, their votes and both entries.':
    '所有节点都断电了。磁盘上保存着任期 1、各自的投票和两个条目。',
  'The logs are back. No server knows yet what was committed, so the state is empty.':
    '日志恢复了。但还没有节点知道哪些条目已提交，所以状态机是空的。',
  'S3 leads term 2 and has committed its no-op. So it knows that x=1 is committed too, and applies it again.':
    'S3 是任期 2 的 Leader，已提交自己的空操作。由此它知道 x=1 也已提交，于是重新应用。',
  // power-failure
  'C1 has its answer: x=1 is on the disks of a majority.': 'C1 收到了回复：x=1 已在多数派上落盘。',
  'All servers have lost power and everything that was only in memory.':
    '所有节点都断电了，只在内存里的数据全部丢失。',
  'C1 reads 1. Everything that a client was told has survived the power failure.':
    'C1 读到 1。凡是向客户端确认过的，断电后都还在。',
  // power-failure-unsynced
  'C1 has its answer after 40 ms. An fsync takes 100 ms, so x=1 is only in page caches.':
    'C1 在 40 ms 后收到回复。一次 fsync 要 100 ms，所以 x=1 还只在页缓存里。',
  'All servers have lost power. The no-op of term 1 is on their disks, but x=1 is not.':
    '所有节点都断电了。任期 1 的空操作已落盘，x=1 却没有。',
  'C1 reads x and finds no value, although its write was acknowledged.':
    'C1 的写入明明已确认，读 x 时却没有值。',
  // minority-partition
  'The network splits. S1 still acts as leader, but reaches only S2 and client C1.':
    '网络发生分区。S1 仍以 Leader 自居，但只能连上 S2 和客户端 C1。',
  'x=2 is on two of five servers, not a majority. S1 cannot commit it or answer C1.':
    '五个节点中只有两个有 x=2，不构成多数派。S1 无法提交它，也无法回复 C1。',
  'On the other side, S4 wins three of five votes and leads term 2. S1 does not know.':
    '在另一侧，S4 得到五票中的三票，成为任期 2 的 Leader。S1 并不知情。',
  'x=3 is on three of five servers: it is committed.': '五个节点中有三个有 x=3，所以它已提交。',
  'C1 gives up. It cannot know whether x=2 was written: the outcome is unknown.':
    'C1 放弃等待。它无从得知 x=2 是否写入：结果未知。',
  "The partition has healed. S1 has stepped down, and the majority's entries replace x=2.":
    '分区已恢复。S1 已退位，多数派的条目覆盖了 x=2。',
  // even-cluster
  'x=2 is on two of four servers. S1 needs three to commit it.':
    '四个节点中只有两个有 x=2。S1 需要三个才能提交。',
  "S3 has S4's vote. Two of four are not a majority, so S3 will try again in higher terms.":
    'S3 得到了 S4 的票。四票中的两票不构成多数派，所以 S3 会在更高的任期里重试。',
  'The client has given up. x=2 is unknown: it may still be written.':
    '客户端已放弃。x=2 的结果未知：它仍有可能写入。',
  "The network is whole. S1 learns of S3's higher term and steps down.":
    '网络已恢复。S1 得知 S3 的任期更高，于是退位。',
  'S3 asks all for their votes. Its log lacks x=2, so S1 and S2 refuse.':
    'S3 向所有节点请求投票。它的日志缺少 x=2，所以 S1 和 S2 拒绝。',
  'S2 has won, with x=2 in its log. x=2 is committed long after the client gave up.':
    'S2 当选，它的日志里有 x=2。客户端放弃很久之后，x=2 才提交。',
  // one-way-cut
  'S3 can still send, but receives nothing, not even heartbeats.':
    'S3 仍能发送消息，但什么也收不到，连心跳也收不到。',
  'S3 asks for votes in term 2. S1 sees the higher term and steps down, although it works.':
    'S3 在任期 2 请求投票。S1 本来工作正常，但看到更高的任期，只能退位。',
  'S3 receives no votes and starts an election in term 3. The others have to start again.':
    'S3 收不到选票，又在任期 3 发起选举。其他节点只好重新来过。',
  'S2 wins term 5. As long as S3 receives nothing, no leader lasts long.':
    'S2 在任期 5 当选。只要 S3 收不到消息，哪个 Leader 都当不长。',
  'S3 receives messages again and becomes a follower. The elections stop.':
    'S3 又能收到消息了，成为 Follower。选举就此平息。',
  // deaf-leader
  "S1's heartbeats arrive, but all replies to S1 are lost. S2 and S3 hear a leader and start no election.":
    'S1 的心跳能送达，但发给 S1 的回复全部丢失。S2 和 S3 收得到心跳，所以不发起选举。',
  'S2 and S3 have x=1 on disk. Their acknowledgements are lost, so S1 cannot commit it.':
    'x=1 已在 S2 和 S3 上落盘。但它们的确认丢了，所以 S1 无法提交。',
  'C1 got no answer for a second. This could last for hours. With CheckQuorum, S1 would step down.':
    'C1 等了一秒也没有回复。这种状况可能持续几小时。若开启 CheckQuorum，S1 就会退位。',
  // deaf-leader-steps-down
  "S1's heartbeats arrive, but all replies to S1 are lost.": 'S1 的心跳能送达，但发给 S1 的回复全部丢失。',
  'No majority answered S1 for an election timeout. It steps down.':
    '整整一个选举超时内，S1 都没收到多数派的回复，于是退位。',
  'S2 leads term 2. Its log already had x=1, which is committed now.':
    'S2 是任期 2 的 Leader。它的日志里本来就有 x=1，现在 x=1 已提交。',
  'S1 asks whether it could win term 2. The others have already voted in that term, and say no. No term changes.':
    'S1 询问自己能否在任期 2 当选。其他节点在该任期已投过票，都拒绝了。各节点的任期不变。',
  // lossy-network
  'Two clients keep writing. Follow a lost message: a later one replaces it.':
    '两个客户端不停地写入。留意一条丢失的消息：后面的消息会把它补上。',
  'The network loses no more messages. All five logs are the same, and no write was applied twice.':
    '网络不再丢包。五份日志完全一致，也没有哪次写入应用了两遍。',
  // thin-link
  'S1 sends a heartbeat of 100 bytes every 50 ms. It occupies the link from S1 to S3 for 33 ms. Entries have to wait.':
    'S1 每 50 ms 发一次 100 字节的心跳，每次占用 S1 到 S3 的链路 33 ms。条目只能排队。',
  'When the load ended, S1 and S2 had committed 88 entries, S3 only 47. Now S3 gets the missing ones in two large messages.':
    '负载结束时，S1 和 S2 已提交 88 个条目，S3 只有 47 个。现在 S3 通过两条大消息补上缺少的条目。',
  'S3 has every entry.': 'S3 已有全部条目。',
  // slow-disk
  'S1 must have its own vote on disk before it asks for others. That takes 60 ms.':
    'S1 必须先把投给自己的一票落盘，才能请求投票。这要花 60 ms。',
  'The others also wrote their votes to disk first. S1 leads after 140 ms instead of 30 ms.':
    '其他节点也要先把投票落盘。S1 用了 140 ms 才当选，而不是 30 ms。',
  'S1 has sent x=1 while it is still writing it to its own disk.': 'S1 自己还在写盘，就已经把 x=1 发了出去。',
  'S1 loses power before x=1 is on its disk. The other four are still writing it.':
    'x=1 还没在 S1 上落盘，S1 就断电了。其余四个节点还在写盘。',
  'x=1 is on four disks. A server without x=1 cannot win a majority of the votes.':
    'x=1 已在四个节点上落盘。没有 x=1 的节点得不到多数派的选票。',
  'S3 is the new leader, x=1 is committed, and the client has its answer.':
    'S3 是新 Leader，x=1 已提交，客户端也收到了回复。',
  // fsync-stall
  'S2 and S3 have x=1 on disk: it is committed. S1 is still writing it.':
    'x=1 已在 S2 和 S3 上落盘，所以已提交。S1 还在写盘。',
  'x=2 is committed too. S1 has not started to write it: its disk writes one batch at a time.':
    'x=2 也已提交。S1 还没开始写它：磁盘一次只写一批。',
  "S1's disk has finished both writes.": 'S1 的磁盘完成了这两次写入。',
  // slow-disk-leader
  'S1 has sent x=2 and waits for its disk. Until that is ready, it sends no heartbeats.':
    'S1 已发出 x=2，正在等待落盘。写完之前，它不发心跳。',
  'S2 and S3 heard nothing from S1, so S2 leads now. S1 does not know it: it still waits.':
    'S2 和 S3 收不到 S1 的消息，于是 S2 成为 Leader。S1 并不知情，还在等磁盘。',
  "S1's disk is ready. S1 reads what has arrived in the meantime, and follows S2.":
    'S1 的磁盘写完了。S1 处理这期间到达的消息，转而跟随 S2。',
  // rarely-slow-disk
  'S1 leads. Its disk is fast, except for one sync in a hundred.':
    'S1 是 Leader。它的磁盘很快，但每一百次落盘会慢一次。',
  'One sync took 600 ms. S1 sent no heartbeats in that time, so S3 replaced it.':
    '有一次落盘用了 600 ms。这期间 S1 没发心跳，于是 S3 取代了它。',
  // hung-disk
  'S1 keeps x=2 to itself until its disk has it. It sends only heartbeats.':
    'x=2 落盘之前，S1 不会把它发出去，只发心跳。',
  'C1 has given up. S2 and S3 still hear the heartbeats of S1, so they elect no other leader.':
    'C1 已放弃。S2 和 S3 仍能收到 S1 的心跳，所以不会另选 Leader。',
  'Someone has stopped S1. The others have elected S2, and writes work again.':
    '有人停掉了 S1。其他节点选出 S2，写入恢复正常。',
  // full-disk
  'S1 had no space for x=1 and stopped. It has neither answered C1 nor sent x=1 to the others.':
    'S1 没有空间存放 x=1，停止了运行。它既没回复 C1，也没把 x=1 发给其他节点。',
  'Another server leads and has answered C1.': '另一个节点成为 Leader，并回复了 C1。',
  'S1 restarted and received the entries it lacks. It had no space for them and stopped again.':
    'S1 重启后收到了缺少的条目，但没有空间存放，再次停止运行。',
  "S1's disk has space again. S1 has restarted and stores the entries it lacks.":
    'S1 的磁盘又有空间了。S1 重启，存下缺少的条目。',
  // torn-write
  'S3 was writing three entries. Two are on its disk. The third is torn and will be dropped.':
    'S3 当时正在写三个条目。两个已落盘，第三个只写了一部分，将被丢弃。',
  'S3 has dropped the torn entry, and S1 has sent it again. All three logs are the same.':
    'S3 丢弃了残缺的条目，S1 已重发。三份日志完全一致。',
  // lying-disk
  'S1 and S2 report x=1 as synced: a majority, so it is committed. It is on no disk.':
    'S1 和 S2 都报告 x=1 已落盘，构成多数派，所以已提交。其实哪块磁盘上都没有它。',
  'S1 and S2 have lost power. S3 never received x=1.': 'S1 和 S2 断电了。S3 从未收到 x=1。',
  'S3 is elected without x=1. S1 and S2 have forgotten it, so they voted for S3.':
    'S3 没有 x=1，却当选了。S1 和 S2 已丢失这个条目，所以投给了 S3。',
  // restored-backup
  "S1 and S3 have stored x=1: a majority. S3's backup is older.":
    'S1 和 S3 存下了 x=1，构成多数派。S3 的备份是在这之前做的。',
  'S1 fails, and S3 starts again with the disk from its backup. It has forgotten x=1.':
    'S1 发生故障，S3 用备份的磁盘重新启动，丢掉了 x=1。',
  'S2 and S3 are a majority, and have elected S2. Neither has x=1, which C1 was promised.':
    'S2 和 S3 构成多数派，选出了 S2。x=1 已向 C1 确认过，但它们都没有。',
  // late-sync
  'C1 has its answer. S1 and S2 have x=1, but on no disk: they sync only every two minutes.':
    'C1 收到了回复。S1 和 S2 都有 x=1，但都没落盘：它们每两分钟才落盘一次。',
  'S1 has lost power, and with it x=1. S2 has crashed, which erases nothing.':
    'S1 断电，x=1 随之丢失。S2 只是宕机，不会丢数据。',
  'S1 and S3 are a majority. They have elected S3, which never had x=1.':
    'S1 和 S3 构成多数派，选出了 S3，而 S3 从未有过 x=1。',
  'C1 finds no x, although it was told that x=1 was written.':
    'C1 明明收到了 x=1 写入成功的回复，却读不到 x。',
  // drifting-clock
  'S1 should send heartbeats every 80 ms. Its slow clock makes that 160 ms.':
    'S1 本应每 80 ms 发一次心跳，但它的时钟偏慢，间隔变成了 160 ms。',
  "S3's timeout is just over 150 ms. No heartbeat came in time, so it starts an election.":
    'S3 的选举超时只比 150 ms 略长。心跳没有及时到达，于是它发起选举。',
  "S3's clock is right. It sends a heartbeat every 80 ms and stays the leader.":
    'S3 的时钟是准的。它每 80 ms 发一次心跳，稳居 Leader。',
  // once
  'x=1 is committed, but C1 does not know: answers from S1 to C1 are lost.':
    'x=1 已提交，但 C1 不知道：S1 发给 C1 的回复都丢了。',
  'Meanwhile C2 has written x=2. C1 will send its request again.': '与此同时，C2 写入了 x=2。C1 将重发请求。',
  'x=1 is in the log twice, with the same number. The second is answered, not applied: x is still 2.':
    'x=1 在日志里出现两次，序号相同。第二次只回复，不应用：x 仍是 2。',
  "C2 read 1, wrote 2 and now reads 2. Applying x=1 a second time would have undone C2's write.":
    'C2 先读到 1，再写入 2，现在读到 2。如果再应用一次 x=1，C2 的写入就被抹掉了。',
  // unknown-but-done
  "C1's request is delayed. C1 waits for 300 ms.": 'C1 的请求在路上耽搁了。C1 会等 300 ms。',
  'C1 gives up. Its request may still arrive, so the outcome is unknown, not failed.':
    'C1 放弃等待。请求仍有可能到达，所以结果是未知，而不是失败。',
  'C2 finds no x. So far nothing was written.': 'C2 读不到 x。到目前为止还没有任何写入。',
  'Now the request arrives. C1 no longer waits for an answer, but the write is carried out.':
    '请求现在到了。C1 已不再等回复，但写入照样执行。',
  'C2 reads 1. Had C1 reported a failure, nobody could explain this value.':
    'C2 读到 1。如果 C1 当时报告了失败，这个值就无法解释了。',
  // acknowledged-by-leader
  'S1 leads, but it can no longer reach S2 and S3. It does not know that yet.':
    'S1 是 Leader，但已连不上 S2 和 S3。它自己还不知道。',
  'C1 did not want to wait for a majority. S1 alone has x=new and has said yes.':
    'C1 不想等多数派。x=new 只在 S1 上，S1 就回复了成功。',
  'S2 and S3 have elected a new leader. It has never heard of x=new.':
    'S2 和 S3 选出了新 Leader，它从未见过 x=new。',
  'S1 follows the new leader. Its log had to match, so x=new is gone.':
    'S1 跟随新 Leader。日志必须与 Leader 一致，所以 x=new 没了。',
  'C2 reads the old value, although C1 was told that x=new is done.':
    'C1 明明收到了 x=new 写入成功的回复，C2 却读到旧值。',
  // stale-read
  'Messages from S1 to S3 take 400 ms from now on.': '从现在起，S1 发给 S3 的消息要 400 ms 才能送达。',
  'x=2 is committed and acknowledged. S3 has not received it yet.': 'x=2 已提交，也已确认。S3 还没收到它。',
  'C2 asks S3 for x and reads 1. C1 was told before that x is 2, so this read is stale.':
    'C2 向 S3 读取 x，读到 1。C1 此前已得知 x 是 2，所以这是一次过期读。',
  // leader-local-read
  'S1 and S2 are cut off, and S1 still acts as leader. The other three servers will elect a new leader.':
    'S1 和 S2 被隔离，S1 仍以 Leader 自居。其余三个节点将选出新 Leader。',
  'The larger side has committed x=2 and told C2.': '节点多的一侧提交了 x=2，并回复了 C2。',
  'S1 believes that it leads, so it has answered from its own data, without asking any other server.':
    'S1 以为自己还是 Leader，没有询问任何节点，就用本地数据作了回复。',
  // read-index
  'S1 believes that it leads, but only S2 answers its heartbeats: two of five. It does not answer C1.':
    'S1 以为自己还是 Leader，但只有 S2 回复心跳，五个节点中只占两个。所以它不回复 C1。',
  'The partition has healed, and S1 has stepped down. C1 has asked S3, which checked with the new leader. C1 reads 2.':
    '分区已恢复，S1 已退位。C1 改问 S3，S3 向新 Leader 作了确认。C1 读到 2。',
  // four-ways-to-read
  'C1 writes. C2 and C3 ask the leader they know of. While it still leads, they read the latest value.':
    'C1 写入，C2 和 C3 向各自所知的 Leader 读取。只要它仍是 Leader，读到的就是最新值。',
  'S1 is cut off from the majority and does not know it. The larger side will elect a leader and continue.':
    'S1 与多数派断开，自己却不知道。节点多的一侧将选出 Leader，继续工作。',
  'S1 still answers C2 at once, with stale values. A read by lease, by ReadIndex or by the log would wait.':
    'S1 仍然立即回复 C2，返回的却是旧值。换成租约读、ReadIndex 或日志读，请求就会等待。',
  'The partition has healed. All servers follow the new leader.': '分区已恢复。所有节点都跟随新 Leader。',
  'Two servers have crashed. Three of five are enough for every way to read.':
    '两个节点宕机。五个节点还剩三个，哪种读取方式都够用。',
  // lease-within-drift
  'S2 leads term 3 and has committed x=2. S1 allowed for the drift of the clocks, so its lease has ended.':
    'S2 是任期 3 的 Leader，已提交 x=2。S1 为时钟漂移留了余量，所以它的租约已到期。',
  'S1 has not answered C1. No answer is better than a stale one.':
    'S1 没有回复 C1。宁可不回复，也不返回旧值。',
  // lease-beyond-drift
  "S1's clock is slow, those of S2 and S3 are fast. S1 is cut off together with C1. It answers reads alone until its lease ends.":
    'S1 的时钟偏慢，S2 和 S3 的偏快。S1 和 C1 一起被隔离。租约到期之前，S1 独自响应读请求。',
  "S2 leads term 3 and has committed x=2. On S1's slow clock, the lease has not ended yet.":
    'S2 是任期 3 的 Leader，已提交 x=2。按 S1 偏慢的时钟，租约尚未到期。',
  'S1 tells C1 that x is 1. A lease that allows for the drift would have ended before S2 was elected.':
    'S1 告诉 C1：x 是 1。如果租约为时钟漂移留足余量，它在 S2 当选前就已到期。',
  // clock-jump-lease
  'S1 is cut off and its lease has ended. The others have elected a leader and written x=2.':
    'S1 已被隔离，租约也已到期。其他节点选出了 Leader，并写入了 x=2。',
  "S1's clock has jumped back, so S1 considers its lease valid. C1 reads 1, but x=2 has replaced that value.":
    'S1 的时钟回拨，于是它以为租约有效。C1 读到 1，但这个值已被 x=2 取代。',
  // paused-leader
  "S1 is paused, and C2's read waits. S2 leads and has committed x=2.":
    'S1 已暂停，C2 的读请求在等待。S2 成为 Leader，并提交了 x=2。',
  'S1 resumed as leader of term 1. Its lease had ended, so it did not answer C2. Then it learned of the new term.':
    'S1 恢复运行时仍是任期 1 的 Leader。它的租约已到期，所以没有回复 C2。随后它得知了新任期。',
  // frozen-leader
  "S1's machine and clock stand still. The others have elected a leader and written x=2.":
    'S1 的机器和时钟都停住了。其他节点选出了 Leader，并写入了 x=2。',
  "For S1's clock, no time has passed. S1 trusted its lease and answered with x=1, an old value.":
    '按 S1 的时钟，时间根本没走。S1 相信租约有效，返回了旧值 x=1。',
  "Only now has the lease ended on S1's clock.": '按 S1 的时钟，租约直到现在才到期。',
  // promote-under-load
  'S1 refuses to make S4 a voter: S4 lacks the latest entry. While C1 writes, there is always a new one.':
    'S1 拒绝把 S4 提升为投票者：S4 缺少最新的条目。只要 C1 在写入，就总有新条目。',
  'Now it is enough that S4 has 90 % of the entries. S4 is a voter.':
    '现在 S4 只要有 90% 的条目就够了。S4 成为投票者。',
  // joint-consensus
  'S4 and S5 are new. They receive the log but have no vote, so they cannot delay commits.':
    'S4 和 S5 是新节点。它们接收日志，但没有投票权，所以不会拖慢提交。',
  'The change begins. A decision now needs two of S1, S2, S3 and two of S1, S4, S5.':
    '变更开始。现在每个决定都需要 S1、S2、S3 中的两个，以及 S1、S4、S5 中的两个同意。',
  'A second entry has ended the change. S2 and S3 are no longer voters.':
    '第二个条目结束了这次变更。S2 和 S3 不再是投票者。',
  'S2 and S3 are switched off. The new cluster does not need them.': 'S2 和 S3 已关机。新集群不需要它们。',
  // lease-and-transfer
  'S1 tells S2 to start an election at once. By doing so, S1 gives up its lease.':
    'S1 让 S2 立即发起选举，同时也就放弃了自己的租约。',
  "S2 has been elected. S1 did not answer C2's read, because it had no lease any more.":
    'S2 已当选。S1 已没有租约，所以没有回复 C2 的读请求。',
  'S2 has answered C2: x is 1.': 'S2 回复了 C2：x 是 1。',
  // three-zones
  'The zones are close, so x=1 is committed within a few milliseconds.':
    '可用区之间很近，x=1 几毫秒内就提交了。',
  'The leader’s zone is lost. The other two zones have two of the three servers.':
    'Leader 所在的可用区宕机。另外两个可用区有三个节点中的两个。',
  'They have elected a leader, and committed x=2.': '它们选出了 Leader，并提交了 x=2。',
  // two-data-centres
  'Frankfurt has three of the five servers, so x=1 is committed before Dublin has heard of it.':
    '法兰克福有五个节点中的三个，所以都柏林还没收到 x=1，它就已经提交了。',
  'Frankfurt is lost. Dublin has a full copy of the data, but only two of the five votes.':
    '法兰克福宕机。都柏林有完整的数据副本，但只有五票中的两票。',
  'Dublin cannot elect a leader, so x=2 is not written. The cluster has stopped.':
    '都柏林选不出 Leader，x=2 写不进去。集群停摆了。',
  // tie-breaker
  'Frankfurt has only two of the five servers, so x=1 has waited for an answer from elsewhere.':
    '法兰克福只有五个节点中的两个，所以 x=1 要等其他地域的回复。',
  'Frankfurt is lost. Dublin and the tie-breaker in Sweden have three of the five votes.':
    '法兰克福宕机。都柏林加上瑞典的仲裁节点，有五票中的三票。',
  'They have elected a leader, and committed x=2. The cluster goes on.':
    '它们选出了 Leader，并提交了 x=2。集群继续运行。',
  // one-continent
  'The leader in California waits 49 ms for Iowa, its nearest neighbour, and commits x=1.':
    '加利福尼亚的 Leader 等最近的艾奥瓦等了 49 ms，然后提交 x=1。',
  'The leadership has moved to Virginia, which is closer to Iowa.':
    'Leader 身份移交到了离艾奥瓦更近的弗吉尼亚。',
  'From there, a majority is only 29 ms away. x=2 is committed before California has replied.':
    '从那里到多数派只要 29 ms。加利福尼亚还没回复，x=2 就已提交。',
  // around-the-world
  'x=1 is committed after one round trip to Frankfurt. The leader does not wait for Tokyo.':
    '到法兰克福往返一次后，x=1 就提交了。Leader 不用等东京。',
  'Frankfurt is lost. Now the majority needs Tokyo.': '法兰克福宕机。现在要凑成多数派，就得靠东京。',
  'The cluster goes on, but x=2 has waited for a round trip of 172 ms instead of 95 ms.':
    '集群继续运行，但 x=2 等的往返时间是 172 ms，而不是 95 ms。',
  // lost-majority
  'x=2 is committed on S3, S4 and S5. S1 and S2 cannot be reached and have only x=1.':
    'x=2 已在 S3、S4 和 S5 上提交。S1 和 S2 连不上，只有 x=1。',
  'S3, S4 and S5 are destroyed. Two of five servers are left: no majority, so no leader.':
    'S3、S4 和 S5 彻底损毁。五个节点只剩两个：没有多数派，也就没有 Leader。',
  'The operator makes a new cluster of S1 and S2. They now need only each other.':
    '运维人员用 S1 和 S2 组建了新集群。现在有它们两个就够了。',
  'S1 leads. Its log does not have x=2, which was committed and acknowledged: it is lost.':
    'S1 成为 Leader。它的日志里没有 x=2：这次已提交、已确认的写入丢失了。',
  'C1 reads the old value. It had been told that its last write succeeded.':
    'C1 读到旧值，而它此前收到的回复是最后一次写入已成功。',
  'A third server has joined, so that the cluster tolerates a failure again.':
    '第三个节点已加入，集群又能容忍一个节点故障了。',
  // two-phase-commit-blocks
  'A write is a transaction. S1 coordinates: it asks every server to vote.':
    '一次写入就是一个事务。S1 是协调者，它请所有节点投票。',
  'Each server locks x, writes "prepared" to disk and votes yes.':
    '每个节点锁住 x，把“prepared”写入磁盘，然后投赞成票。',
  'All have voted yes. S1 writes its decision to disk first and then tells the others.':
    '所有节点都投了赞成票。S1 先把决定落盘，再通知其他节点。',
  'The second write. All have voted, and S1 has just written its decision to commit.':
    '第二次写入。所有节点都已投票，S1 刚写下提交的决定。',
  'S1 crashes before it can tell the others.': 'S1 还没来得及通知其他节点，就宕机了。',
  'The other four wait for the decision. They have asked each other, but none knows it.':
    '其余四个节点在等决定。它们互相问过，但谁都不知道。',
  'x is locked. S2 cannot know whether it is 1 or 2, so the read waits.':
    'x 被锁住了。S2 无法确定它是 1 还是 2，所以读请求只能等待。',
  'Keys that are not locked can still be read.': '没被锁住的键仍然可以读。',
  'Nothing can be written: every transaction needs the vote of every server, including S1.':
    '什么都写不了：每个事务都需要所有节点投票，包括 S1。',
  'S1 is back. Its log says "commit". S1 tells the others, so that they can carry out the write.':
    'S1 恢复了，它的日志里写着“commit”。S1 通知其他节点，它们这才能执行写入。',
  // raft-carries-on
  'S1 leads. A write is an entry in its log and needs the disks of a majority.':
    'S1 是 Leader。一次写入就是它日志里的一个条目，需要在多数派上落盘。',
  'The second write. S1 has appended the entry, and the others have it too.':
    '第二次写入。S1 已追加条目，其他节点也都有了。',
  'S1 crashes before it can tell the others that the entry is committed.':
    'S1 还没来得及通知其他节点条目已提交，就宕机了。',
  'The others do not need S1: one of them started an election, and a majority voted for it.':
    '其他节点不需要 S1：其中一个发起选举，得到了多数派的选票。',
  'Reads and writes continue. Four of five servers are more than a majority.':
    '读写照常进行。五个节点还剩四个，构成多数派绰绰有余。',
  'S1 is back. It has become a follower and received the entries it missed.':
    'S1 恢复了。它成为 Follower，补上了错过的条目。',
  // one-vote-is-missing
  "S3 crashes before S1's request for its vote arrives.": 'S1 的投票请求还没到，S3 就宕机了。',
  'S1 has waited long enough and aborts. S2 unlocks x, and the client learns that its write failed.':
    'S1 等待超时，中止事务。S2 释放 x 的锁，客户端得知写入失败。',
  'S3 is back, so every server can vote again.': 'S3 恢复了，所有节点又都能投票了。',
  // one-was-told
  'S1 decided to commit and told S2. Its messages to S3 and S4 were lost. Then it crashed.':
    'S1 决定提交，并通知了 S2，但发给 S3 和 S4 的消息丢了。随后 S1 宕机。',
  "S3 does not know the decision. x stays locked, so C2's read waits.":
    'S3 不知道决定是什么。x 仍被锁住，所以 C2 的读请求只能等待。',
  'S3 and S4 have waited for the vote timeout. Now they ask all others.':
    'S3 和 S4 等到了投票超时，现在向其他所有节点询问。',
  'S2 knows the decision. S3 and S4 commit too, and C2 has its answer.':
    'S2 知道决定。S3 和 S4 也随之提交，C2 收到了回复。',
  // decided-before-told
  "All have voted, and S1's decision is on its disk. All lose power while its messages are on their way.":
    '所有节点都已投票，S1 的决定也已落盘。它的消息还在路上，所有节点就断电了。',
  'S1 finds "commit" in its log and tells the others. S2 and S3 find no decision, and ask.':
    'S1 在日志里找到“commit”，并通知其他节点。S2 和 S3 找不到决定，于是发出询问。',
  'This time the power fails a moment earlier. S1 had written its decision, but its disk had not synced it.':
    '这次断电早了一点。S1 已写下决定，但还没落盘。',
  'The decision is lost. S1 finds none in its log, so it cannot have told any server to commit. It aborts.':
    '决定丢了。S1 的日志里没有决定，说明它不可能通知过任何节点提交，于是中止事务。',
  // figure-8-overwritten
  'S1 is down, and S5 has won term 5: its log ends in a later term than those of S2, S3 and S4.':
    'S1 已宕机，S5 在任期 5 当选：它最后一个条目的任期比 S2、S3 和 S4 的都新。',
  '(d) S5 has overwritten x=2, which was on a majority. It was never committed, so nothing is violated.':
    '(d) x=2 曾在多数派上，却被 S5 覆盖了。它从未提交，所以不违反任何性质。',
  // figure-8-committed
  '(a) S1 leads term 2, and has replicated x=2 only to S2.':
    '(a) S1 是任期 2 的 Leader，只把 x=2 复制给了 S2。',
  '(b) S3 and S4 have elected S5 in term 3. It has a different entry at index 2: x=3.':
    '(b) S5 靠 S3 和 S4 的票在任期 3 当选。它在索引 2 处是另一个条目：x=3。',
  '(c) S1 leads term 4. x=2 is now on a majority, but it is from term 2, so S1 does not commit it.':
    '(c) S1 是任期 4 的 Leader。x=2 已在多数派上，但它来自任期 2，所以 S1 不提交它。',
  '(e) This time x=4, from term 4, reaches a majority too. S1 commits it, and x=2 with it.':
    '(e) 这一次，任期 4 的 x=4 也复制到了多数派。S1 提交它，x=2 随之提交。',
  'S5 cannot win now. S2 and S3 reject it, because their logs end in term 4 and its log ends in term 3.':
    '现在 S5 无法当选。S2 和 S3 拒绝投票，因为它们的日志以任期 4 结尾，而 S5 的以任期 3 结尾。',
  'Only a server that has x=2 can win. S2 has won, and every running server has x=2.':
    '只有持有 x=2 的节点才能当选。S2 当选，所有运行中的节点都有 x=2。',
  // figure-8
  '(d) S1 is down. S3 and S4 elected S5 in term 5: its last entry is from a later term than theirs.':
    '(d) S1 已宕机。S3 和 S4 在任期 5 选出了 S5：它最后一个条目的任期比它们的新。',
  'S5 has overwritten x=1, which was on a majority. It was never committed, so nothing is violated.':
    'x=1 曾在多数派上，却被 S5 覆盖了。它从未提交，所以不违反任何性质。',
  // figure-8-e
  '(a) S1 has written x=1 in term 2. Only S2 received it, because the others were cut off.':
    '(a) S1 在任期 2 写入了 x=1。其他节点已被隔离，只有 S2 收到。',
  '(b) S3 and S4 have elected S5 in term 3. Only S5 has its own entry at index 2.':
    '(b) S5 靠 S3 和 S4 的票在任期 3 当选。它在索引 2 处的条目只有它自己有。',
  '(c) S1 has been elected in term 4. x=1 is on a majority, but from term 2: S1 has not committed it.':
    '(c) S1 在任期 4 当选。x=1 已在多数派上，但它来自任期 2，所以 S1 没有提交它。',
  "(e) A majority also has S1's entry of term 4. S1 commits it, and x=1 with it.":
    '(e) S1 在任期 4 的条目也复制到了多数派。S1 提交它，x=1 随之提交。',
  'S2 and S3 refuse to vote for S5: their logs end in term 4, and its log ends in term 3.':
    'S2 和 S3 拒绝投给 S5：它们的日志以任期 4 结尾，而 S5 的以任期 3 结尾。',
  'Only a server that has x=1 can win. S2 has won, and every running server has x=1.':
    '只有持有 x=1 的节点才能当选。S2 当选，所有运行中的节点都有 x=1。',
};

/** The context keeps captions apart from other labels. As the heading of a move, a caption has no full stop, so each has two labels. */
export const CAPTION_LABELS: Record<string, string> = {};
for (const [english, chinese] of Object.entries(CAPTIONS)) {
  CAPTION_LABELS[`${english}|caption`] = chinese;
  CAPTION_LABELS[`${english.replace(/\.$/, '')}|caption`] = chinese.replace(/。$/, '');
}
