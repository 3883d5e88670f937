// The texts of lessons/02-elections (model-translated).

export const LABELS = {
  'Terms and leader election': '任期与 Leader 选举',
  'the Raft paper, §5.1 and §5.2': 'Raft 论文 5.1、5.2 节',
  'What is a term, and when does it go up?': '什么是任期？它什么时候增加？',
  'How long is the cluster down when the leader fails?': 'Leader 故障后，集群多久不可用？',
  'There is no leader yet': '还没有 Leader',
  'Where does the leader come from? At first, all servers are followers, and each waits to hear from a leader.':
    'Leader 是怎么来的？一开始，所有节点都是 Follower，都在等 Leader 的消息。',
  'The ring around a server is its **election timer**. It starts at a random *election timeout* of 150 to 300 ms, and runs down.':
    '节点外面的圆环是它的**选举计时器**。它从 150 到 300 ms 之间的一个随机值开始倒数，这个值叫“选举超时”。',
  'A wide screen also draws each timer as a wedge. When its timer runs out, a server runs for leader. Whose timer runs out first?':
    '屏幕够宽时，每个计时器还会画成一个楔形。计时器到时，节点就会参选。谁的计时器最先到时？',
  'the first timer runs out': '第一个计时器走完',
  'S3 had the least time left. Timeouts are random so that one server usually starts well before the others.':
    'S3 剩的时间最少。超时之所以随机，就是为了让某个节点多半能抢先一步。',
  'This server still has time left. The ring of S3 was the shortest.':
    '这个节点还有时间。S3 的圆环才是最短的。',
  'S3 times out first': 'S3 最先超时',
  'Terms are numbered periods of time, each with its own colour. A term begins with an election and has at most one leader.':
    'Raft 把时间分成一个个带编号的任期，图中用颜色区分。每个任期从选举开始，最多只有一个 Leader。',
  'another server votes for S3': '有其他节点投票给 S3',
  "A server votes for one candidate per term: the first that asks, unless its log is behind the voter's. A later lesson explains why.":
    '每个任期，节点只投给一个 Candidate：谁先来就投给谁，除非对方的日志比自己的落后。原因会在后面的课里讲。',
  'there is a leader': '选出 Leader',
  'A majority of the votes': '获得多数票',
  'A majority has voted for S3, so S3 leads term 1. A second leader of term 1 would need three votes too, and there are only five.':
    '多数派投给了 S3，它成为任期 1 的 Leader。任期 1 要再出一个 Leader 也得有三票，可总共只有五票。',
  'Every new leader first appends a no-op. Each entry carries the term of the leader that created it, as a number and a colour.':
    '新 Leader 总是先追加一条空操作。每个条目都记着创建它的 Leader 的任期，图中用数字和颜色表示。',
  "From now on, S3 sends a **heartbeat**, an AppendEntries without entries, every 50 ms. It resets the followers' timers.":
    '此后 S3 每 50 ms 发一次**心跳**，也就是不带条目的 AppendEntries。心跳会重置 Follower 的计时器。',
  'all servers follow S3': '所有节点都跟随 S3',
  'A timer runs out too early': '计时器提前走完',
  "S3 is healthy. Suppose S1's timer runs out anyway, and S1 asks for votes in term 2. What does S3 do?":
    'S3 一切正常。假设 S1 的计时器偏偏走完了，S1 在任期 2 拉票。S3 会怎么做？',
  'S1 has its replies': 'S1 收到回复',
  'It becomes a follower': '变成 Follower',
  'Even a healthy leader steps down when it sees a higher term. S3 has moved to term 2, and now follows S1 like the others.':
    '即使是健康的 Leader，看到更高的任期也会退位。S3 进入了任期 2，和其他节点一样跟随 S1。',
  'It refuses, and stays the leader': '拒绝，继续当 Leader',
  'A leader steps down as soon as it sees a higher term, however healthy it is.':
    'Leader 一看到更高的任期就会退位，哪怕自己一切正常。',
  'It leads together with S1': '和 S1 一起当 Leader',
  'S3 was elected only for term 1. No server stays in an old term once it sees a newer one.':
    'S3 只是任期 1 的 Leader。节点只要见到更高的任期，就不会留在旧任期。',
  'Three servers crash': '三个节点宕机',
  'Suppose instead that S3, S4 and S5 crash. S1 and S2 can still reach each other. What do they do?':
    '换一种情况：假设 S3、S4 和 S5 宕机了，S1 和 S2 之间还能通信。它们会怎么做？',
  'their timers have run out a few times': '它们的计时器走完好几次',
  'They elect one of themselves': '从两者中选出一个',
  'They can get only two votes, and a leader needs three. For all they know, the others are running behind a broken link.':
    '它们最多只有两票，而当选需要三票。在它们看来，其他节点也可能还在运行，只是网络断了。',
  'They wait in term 1': '在任期 1 里一直等',
  'They cannot tell that the others are down. They hear from no leader, so they keep starting elections in higher terms.':
    '它们无从知道其他节点已宕机。收不到 Leader 的消息，它们就不断提高任期、发起选举。',
  'Their elections all fail': '选举一再失败',
  'A majority is three of all five servers, including those that are down. No candidate gets more than two votes.':
    '多数派按全部五个节点算，宕机的也算在内，所以要三票。而哪个 Candidate 都拿不到第三票。',
  'Get a new leader': '换一个 Leader',
  'All five are running again, and S3 leads. Make the cluster elect a new leader.':
    '五个节点都恢复了，Leader 是 S3。想办法让集群选出一个新的 Leader。',
  'the cluster has a leader in a later term': '集群在更高的任期选出了 Leader',
  'Crash FOLLOWER': '让 FOLLOWER 宕机',
  'Crash LEADER': '让 LEADER 宕机',
  'Restart DOWN': '重启 DOWN',
  'Fewer than three servers can reach each other, so no candidate can get a majority.':
    '能互相通信的节点不到三个，哪个 Candidate 都拿不到多数票。',
  'An election is under way. If no candidate gets three votes, the next timeout starts another one.':
    '选举正在进行。如果没有 Candidate 拿到三票，下一次超时会再发起一轮。',
  "LEADER still leads. As long as its heartbeats arrive, no follower's timer runs out.":
    'LEADER 仍是 Leader。只要心跳不断，Follower 的计时器就不会走完。',
  'Without heartbeats, the timers run down. The first to run out starts an election.':
    '没有了心跳，计时器会一直倒数。最先走完的节点发起选举。',
  'A new term, a new leader': '新任期，新 Leader',
  'Another server timed out and won a later term. After a leader crash, this takes about one election timeout.':
    '另一个节点超时，并在更高的任期当选。Leader 宕机后，这个过程大约需要一个选举超时时间。',
  'S3 becomes a **candidate**. It raises its **term** from 0 to 1, votes for itself, and sends the others a *RequestVote* message.':
    'S3 成为 **Candidate**（候选人）。它把自己的**任期**从 0 加到 1，先投自己一票，再给其他节点发 RequestVote 消息拉票。',
  "Every message has its sender's term. A server that sees a higher term adopts it as a follower, and it refuses lower terms.":
    '每条消息都带着发送方的任期。节点看到更高的任期，就进入该任期并成为 Follower；更低任期的请求则一律拒绝。',
  'A server also restarts its timer when it grants a vote or runs for leader. If the timer runs out again, a new election begins.':
    '节点投出一票或自己参选时，也会重置计时器。计时器再次走完，就开始新一轮选举。',
  'Cause a tie': '制造平局',
  'What if the timeouts were not random? Crash all five servers, and restart them together with equal timeouts.':
    '如果超时不是随机的呢？先让五个节点全部宕机，再用相同的超时同时重启它们。',
  'two elections in a row have failed, although all servers are up': '所有节点都在运行，却连续两次选举失败',
  'Restart all, with 200 ms each': '全部重启，超时都设为 200 ms',
  'The timeouts are still random, so one server usually asks for votes well before the others.':
    '超时仍是随机的，所以多半会有一个节点抢先拉票。',
  'All timeouts are equal. Let time run, and count the elections.':
    '所有超时都一样了。让时间继续走，数数有几次选举。',
  'Crash all five': '让五个节点都宕机',
  'All five are down. If they restart together, their timers start together.':
    '五个节点都宕机了。让它们同时重启，计时器就会同时开始。',
  'LEADER leads, so there is no tie. Crash all five first, and then restart them together.':
    'LEADER 是 Leader，所以没有平局。先让五个节点都宕机，再同时重启。',
  'LEADER has won by luck. With equal timeouts, the next election can end in a tie again.':
    'LEADER 只是碰巧当选。超时相同的话，下次选举可能又是平局。',
  'End the tie': '打破平局',
  'Several candidates ask at once, so none gets three votes: a **split vote**. It repeats, term after term. Which timeouts end it?':
    '几个 Candidate 同时拉票，谁也拿不到三票，这叫**选票瓜分**，而且每个任期都会重演。超时怎么设才能打破僵局？',
  'random timeouts have produced a leader': '随机的超时选出了 Leader',
  '100 ms for all': '都是 100 ms',
  '300 ms for all': '都是 300 ms',
  'Random, 150 to 300 ms': '随机，150 到 300 ms',
  'The timeouts are still equal, so the servers still run for leader at the same moment.':
    '超时仍然相同，所以各节点还是同时参选。',
  'At its next election, each server picks a timeout of its own. Let time run until one is first.':
    '下次参选时，每个节点会各自选一个超时。让时间继续走，直到有节点抢先。',
  'Random timeouts break ties': '随机超时打破平局',
  "One server timed out first, and won. If a rival is still a candidate, the winner's first heartbeat makes it a follower.":
    '有一个节点最先超时，于是当选。如果还有别的 Candidate，它一收到当选者的心跳就会变回 Follower。',
  'During the tie, writes had to wait, but no data was harmed. Timing affects **availability**, never the **safety** of the log.':
    '平局期间写入只能等待，但数据毫发无损。时序只影响**可用性**，从不影响日志的**安全性**。',
};
