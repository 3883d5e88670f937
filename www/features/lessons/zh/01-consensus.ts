// The texts of lessons/01-consensus (model-translated).

export const LABELS = {
  'Consensus and the replicated log': '共识与复制日志',
  'the Raft paper, §1 and §2': 'Raft 论文第 1、2 节',
  'How many servers do I need, and why an odd number?': '需要多少个节点？为什么是奇数？',
  'How is Raft different from Paxos?': 'Raft 和 Paxos 有什么不同？',
  'One service, five servers': '一个服务，五个节点',
  'A service on a single server stops when that server crashes. So this service runs on a **cluster** of five servers, S1 to S5.':
    '服务只跑在一台机器上，机器一宕机，服务就停了。所以这个服务跑在由五个节点组成的**集群**上：S1 到 S5。',
  'Each server keeps a **log**: a list of commands, drawn as a row. So far it holds only a *no-op*, a command that does nothing.':
    '每个节点都保存一份**日志**，也就是一串命令，图中各占一行。目前里面只有一条“空操作”（no-op），即什么也不做的命令。',
  'a client sends a request': '客户端发出请求',
  'A client sends a request': '客户端发来请求',
  'The client C1 wants to store `x=1`. It sends its request to S1, the **leader**. Which log gets `x=1` first?':
    '客户端 C1 想写入 `x=1`，于是把请求发给 S1，也就是 **Leader**（领导者）。`x=1` 会先进入谁的日志？',
  '`x=1` is in a log': '`x=1` 进入日志',
  'All five, at the same moment': '同时进入五份日志',
  'The servers share no memory. The others can learn of `x=1` only from a message, and messages take time.':
    '节点之间不共享内存。其他节点只能通过消息得知 `x=1`，而消息传递需要时间。',
  'The log of S1': 'S1 的日志',
  "Every write goes to the leader's log first. That is how one server decides the order of all writes.":
    '每次写入都先进入 Leader 的日志。这样，所有写入的顺序就由一个节点说了算。',
  "The other four, then S1's": '其余四个先，S1 最后',
  'The leader does not ask the others first. It appends the write to its own log, and then tells them.':
    'Leader 不会先征求其他节点的意见。它先把写入追加到自己的日志，再通知它们。',
  'The leader writes it to its log': 'Leader 先写自己的日志',
  'Each item in a log is an **entry**, and its position is its **index**. S1 has appended `x=1` at index 2.':
    '日志中的每一项叫做**条目**，条目的位置叫做**索引**。S1 把 `x=1` 追加到了索引 2。',
  'Now S1 **replicates** the entry: it sends a copy to each of the other servers, its **followers**, in an *AppendEntries* message.':
    '接着 S1 **复制**这个条目：用 *AppendEntries* 消息给其他每个节点各发一份。这些节点叫做 **Follower**（跟随者）。',
  'An entry is dashed as long as its server does not know whether it is there to stay.':
    '条目画成虚线，表示这个节点还不知道它最终能否保留下来。',
  'A follower first writes the entry to disk, where it survives a crash. Then it **acknowledges** it in an *AppendEntriesReply*.':
    'Follower 先把条目写入磁盘，这样宕机也不会丢；然后才用 *AppendEntriesReply* 消息向 S1 **确认**。',
  'Two servers crash': '两个节点宕机',
  'Suppose that S4 and S5 crash now, before `x=1` reaches them. What is C1 told?':
    '假设 S4 和 S5 还没收到 `x=1` 就宕机了。C1 会得到什么回复？',
  'C1 gets a reply or times out': 'C1 收到回复或超时',
  'Nothing, until they are back': '等它们恢复后才回复',
  'S1 does not wait for all servers. If it did, a single crash would stop the whole service.':
    'S1 不会等所有节点。否则只要一个节点宕机，整个服务就停了。',
  'That the write has failed': '写入失败',
  'A crash is no reason to fail. Three servers are still up, and each has stored `x=1`.':
    '有节点宕机不等于写入失败。还有三个节点在运行，而且都存下了 `x=1`。',
  'That `x=1` is stored': '`x=1` 写入成功',
  'Three of five servers have `x=1`. That is a **majority**, which is all S1 waits for.':
    '五个节点中有三个存下了 `x=1`，已经构成**多数派**。S1 不必再等。',
  'Waiting for a majority': '等待多数派',
  'This time nobody crashes. Once S1 has replicated its new entry to a majority, the entry is **committed**: it will never be lost.':
    '这次没有节点宕机。S1 把自己的新条目复制到多数派之后，条目就算**已提交**，再也不会丢失。',
  'S1 has committed `x=1`': 'S1 提交 `x=1`',
  'One write, then two at once': '先写一次，再同时写两次',
  'On S1, the entry is now solid. S1 has **applied** it, which sets `x` to 1, and sends C1 its answer.':
    'S1 上的条目变成了实心。S1 已经**应用**了它，也就是把 `x` 设为 1，然后回复 C1。',
  "S1's **commit index** is now 2: it knows that all entries up to index 2 are committed.":
    'S1 的**提交索引**现在是 2：它知道索引 2 及之前的条目都已提交。',
  "The followers do not know yet, so their copies are still dashed. S1's next message tells them, and then they apply it too.":
    'Follower 还不知道，所以它们的副本仍是虚线。等 S1 的下一条消息带来通知，它们也会应用这个条目。',
  'Next, C1 sends `x=2` to S1. At the same moment, the client C2 sends `x=3` to S5. What will the servers store?':
    '接下来，C1 向 S1 发送 `x=2`，同一时刻客户端 C2 向 S5 发送 `x=3`。各节点最终会存什么值？',
  'both clients have waited for a while': '两个客户端都等了一会儿',
  'Some store 2, others 3': '有的存 2，有的存 3',
  "S5 does not accept writes itself. It redirects C2 to the leader, and later copies the leader's log.":
    'S5 自己不接受写入。它让 C2 改找 Leader，之后再从 Leader 那里同步日志。',
  'Both succeed, and all store 3': '都成功，最终都是 3',
  'S5 redirected C2 to S1, so `x=3` arrived second. It comes after `x=2` in every log, and all five end with 3.':
    'S5 让 C2 改找 S1，所以 `x=3` 后到。它在每份日志里都排在 `x=2` 后面，五个节点最终都是 3。',
  'C2 fails, and all store 2': 'C2 失败，最终都是 2',
  'S5 only redirects C2, which retries at S1. Two writes never collide: the leader puts one after the other.':
    'S5 只是让 C2 改找 S1，C2 会再发一次。两次写入不会冲突：Leader 会给它们排好先后。',
  'The log decides the order': '日志决定顺序',
  'Servers that apply the same entries in the same order reach the same state. This is a **replicated state machine**.':
    '各节点按相同的顺序应用相同的条目，就会得到相同的状态。这就是**复制状态机**。',
  'So commands must be **deterministic**. If one used the clock or a random number, the servers would end up in different states.':
    '因此命令必须是**确定性的**。如果命令用到了时钟或随机数，各节点的状态就会不一致。',
  'Store a value': '写入一个值',
  'Your turn. Let a client write a new value, and watch in which log the entry turns solid first.':
    '轮到你了。让客户端写入一个新值，看看条目在谁的日志里最先变成实心。',
  'a client has been told that its write succeeded': '客户端收到了写入成功的回复',
  'Write PAIR': '写入 PAIR',
  'A write needs a leader that reaches a majority, and there is none right now.':
    '写入需要一个能联系上多数派的 Leader，而现在没有。',
  'The leader replies once a majority has the entry, and that reply must reach the client.':
    '多数派存下条目后，Leader 才会回复，而且回复还得送到客户端。',
  'That stores nothing. A client has to write a value.': '这样什么也没存下。需要由客户端写入一个值。',
  'Write without two servers': '少两个节点也能写',
  'Crash two of the five servers, and write another value.': '让两个节点宕机，再写入一个值。',
  'a write has succeeded while two servers were missing': '在缺少两个节点的情况下写入成功',
  'Crash FOLLOWER': '让 FOLLOWER 宕机',
  'Restart DOWN': '重启 DOWN',
  'Too many servers are missing. A write needs three of the five.':
    '缺的节点太多了。写入至少需要五个节点中的三个。',
  'All five servers are up. Two must be missing during the write.':
    '五个节点都在运行。先让两个宕机，再写入。',
  'Only one server is missing. Crash a second one, and then write.':
    '现在只缺一个节点。再让一个宕机，然后写入。',
  'Two servers are missing, but the other three are still a majority. Now a write has to succeed.':
    '缺了两个节点，但其余三个仍是多数派。现在只差一次成功的写入。',
  'Two servers may fail, but not three': '可以坏两个，不能坏三个',
  'Any three of five servers are a majority, so two may fail. Three servers tolerate one failure, and seven tolerate three.':
    '五个节点中任意三个都构成多数派，所以可以坏两个。同理，三个节点能容忍一个故障，七个能容忍三个。',
  'Without a majority, the cluster commits nothing. Clients have to wait, but they never get a wrong answer.':
    '凑不齐多数派，集群就什么也提交不了。客户端只能等待，但绝不会得到错误的结果。',
  'Getting servers to agree on one log, despite crashes and lost messages, is called **consensus**. Raft is one way to do it.':
    '即使节点宕机、消息丢失，也能让各节点就同一份日志达成一致，这就叫**共识**。Raft 是实现共识的一种算法。',
  'C1 asks S1 to store x=1.': 'C1 请求 S1 写入 x=1。',
  'C1 writes x=2 and C2 writes x=3, both at the same moment.': 'C1 写入 x=2，同一时刻 C2 写入 x=3。',
  'Raft assumes that a faulty server stops, and may restart with its disk intact. It does not protect against one that **lies**.':
    'Raft 假定出故障的节点只会停下来，之后可能带着完好的磁盘重启。如果节点**说谎**，Raft 是防不住的。',
};
