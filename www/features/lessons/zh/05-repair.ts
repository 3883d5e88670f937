// The texts of lessons/05-repair (model-translated).

export const LABELS = {
  "Repairing a follower's log": '修复 Follower 的日志',
  'the Raft paper, §5.3': 'Raft 论文 5.3 节',
  'Why does AppendEntries carry prevLogIndex and prevLogTerm?':
    'AppendEntries 为什么要带上 prevLogIndex 和 prevLogTerm？',
  'Can a log have gaps, or entries commit out of order?': '日志会有空洞吗？条目会乱序提交吗？',
  'S5 is about to crash': 'S5 即将宕机',
  'A server that is down misses entries, and the leader has to bring it up to date afterwards. Watch S5.':
    '节点宕机期间会错过一些条目，事后要由 Leader 帮它补上。请看 S5。',
  'three entries are committed without S5': '三个条目在没有 S5 的情况下提交',
  'S5 misses three entries': 'S5 错过了三个条目',
  'Three entries are committed without S5, whose log ends at entry 1. Next, the leader S1 crashes too.':
    '三个条目已经提交，而 S5 的日志还停在条目 1。接下来，Leader S1 也会宕机。',
  'S3 leads': 'S3 成为 Leader',
  'A new leader': '新的 Leader',
  'S3 leads term 2, and has added its no-op as entry 5. Which entry will it try to send to S5 first?':
    'S3 是任期 2 的 Leader，已把空操作追加为条目 5。它会先尝试给 S5 发哪个条目？',
  'Entry 1, to be safe': '条目 1，以防万一',
  'That would be safe, but every new leader would resend its whole log. Most followers are missing little or nothing.':
    '这样固然安全，但每个新 Leader 都得重发整份日志。而多数 Follower 缺得很少，甚至一条不缺。',
  'Entry 2, the first that S5 lacks': '条目 2，S5 缺的第一条',
  "You can see where S5's log ends, but S3 cannot. Only S1 knew, and S1 is down.":
    '你看得到 S5 的日志停在哪里，S3 却看不到。只有 S1 知道，可它宕机了。',
  'Entry 5, its newest': '条目 5，最新的一条',
  'S3 starts by assuming that every log matches its own. It tracks the next entry to send to each follower: the **nextIndex**.':
    'S3 先假定所有日志都和自己的一致。它为每个 Follower 记着下一条该发的条目，这就是 **nextIndex**。',
  'S5 restarts': 'S5 重启',
  'Soon S5 restarts with its log, but without its commit index. S3 tries to continue from entry 5. What does S5 do?':
    'S5 马上会重启，日志还在，提交索引却忘了。S3 试着从条目 5 接着发。S5 会怎么做？',
  'S5 has answered': 'S5 作出回复',
  'It leaves a gap for 2 to 4': '给 2 到 4 留出空位',
  'A log never has a gap. So a follower that has an entry also has everything before it, and the leader relies on that.':
    '日志从不留空洞。Follower 只要有某个条目，就一定有它之前的全部条目，Leader 正是依靠这一点。',
  'It refuses the entry': '拒绝这个条目',
  'Every AppendEntries names the entry before the new ones: *do you have entry 4, from term 1?* S5 does not, so it refuses.':
    '每条 AppendEntries 都会指明新条目之前的那一条：“你有任期 1 的条目 4 吗？”S5 没有，所以拒绝。',
  'It stores it as entry 2': '把它存为条目 2',
  'An entry has the same index in every log. Otherwise the servers would apply the entries in different orders.':
    '同一个条目在每份日志里的索引都相同。否则各节点应用条目的顺序就不一样了。',
  'The refusal': '拒绝',
  'This is the **consistency check**. A follower also refuses if its entry at that index is from another term.':
    '这就是**一致性检查**。如果 Follower 在这个索引上有条目，但任期不同，它同样会拒绝。',
  'S3 has received the refusal': 'S3 收到拒绝',
  'One step back': '后退一步',
  'After the refusal, S3 lowers its nextIndex for S5 to 4, and asks about entry 3. It keeps stepping back until the check succeeds.':
    '被拒绝后，S3 把 S5 的 nextIndex 降到 4，改问条目 3。它会一步步后退，直到通过检查。',
  'S5 has received an entry': 'S5 收到一个条目',
  'The logs agree up to entry 1': '两份日志到条目 1 为止一致',
  'S3 has stepped back to entry 1, which S5 has. So S5 has accepted the next one. Real systems often back up faster.':
    'S3 退到了条目 1，S5 有这一条，于是接受了下一条。实际的系统往往退得更快。',
  "AppendEntries also carries S3's commit index, 5. S5 follows it only up to entry 2, the last one that it knows to match.":
    'AppendEntries 还带着 S3 的提交索引 5。S5 只跟到条目 2，因为它只能确定到这一条为止是一致的。',
  'The triangle ▲ below a log is its **matchIndex**: how far S3 *knows* that it matches. It starts at 0, and rises with each success.':
    '日志下方的三角形 ▲ 是它的 **matchIndex**：S3 确知它到哪里为止与自己一致。它从 0 开始，每成功一次就前进。',
  'S5 has every entry': 'S5 有了全部条目',
  Repaired: '修好了',
  "S5's log now matches. Each entry was accepted only after a check of the one before, and a leader creates one entry per index.":
    'S5 的日志已经一致。每个条目都是在前一条通过检查后才被接受的，而一个 Leader 在每个索引上只创建一个条目。',
  'So if two logs have an entry with the same index and term, they are identical up to that entry. This is **Log Matching**.':
    '因此，两份日志只要有一个条目的索引和任期都相同，到这个条目为止就完全相同。这叫**日志匹配**。',
  'A message can arrive late, or twice. So a follower skips entries that it has, and removes nothing unless an entry conflicts.':
    '消息可能迟到，也可能重复。所以 Follower 会跳过已有的条目，没有冲突就什么也不删。',
  'Make a server remove an entry': '让节点删掉一个条目',
  'So far, the repair has only added entries. Which moves make a server remove one?':
    '到目前为止，修复只是在添加条目。怎样操作才能让某个节点删掉一个条目？',
  "a server has removed an entry that conflicts with the leader's log":
    '有节点删掉了与 Leader 日志冲突的条目',
  'Write to OLDEST': '向 OLDEST 写入',
  'Heal the network': '恢复网络',
  'Crash S5': '让 S5 宕机',
  'Restart DOWN': '重启 DOWN',
  'Cut off OLDEST and C1': '隔离 OLDEST 和 C1',
  'Cut off LEADER and C1': '隔离 LEADER 和 C1',
  'Write PAIR to DEPOSED': '把 PAIR 写入 DEPOSED',
  'DEPOSED has an entry that it cannot commit. It has no reason to remove it until it hears from LEADER.':
    'DEPOSED 有一个无法提交的条目。在收到 LEADER 的消息之前，它没有理由删掉它。',
  'DEPOSED has an entry that it could not commit. Watch what happens when it hears from LEADER.':
    'DEPOSED 有一个没能提交的条目。看看它收到 LEADER 的消息后会怎样。',
  "LEADER leads a later term. But all of DEPOSED's entries are committed, so none can conflict.":
    'LEADER 是更高任期的 Leader。但 DEPOSED 的条目都已提交，不可能有冲突。',
  'No three servers can reach each other, so no new leader can be elected to overwrite anything.':
    '凑不出三个互相连通的节点，选不出新 Leader，也就没有什么会被覆盖。',
  'The entry is committed, and a committed entry is never removed.':
    '这个条目已经提交，而已提交的条目永远不会被删除。',
  "There is no leader yet. Only a leader's entries make a server remove its own.":
    '现在还没有 Leader。只有 Leader 发来的条目才会让节点删掉自己的条目。',
  "LEADER cannot commit now. Whatever it still appends may conflict with the next leader's log.":
    'LEADER 现在无法提交。它再追加的条目，就可能与下一任 Leader 的日志冲突。',
  'A crash removes no entry. The server only falls behind.': '宕机不会删掉条目，节点只是落后而已。',
  'A server that is merely behind only adds entries. It removes one only if the leader has a different one.':
    '只是落后的节点只需补上条目。只有 Leader 在同一位置有不同的条目，它才会删除。',
  'That removes an entry only if an old leader appended one while it was cut off.':
    '只有旧 Leader 在被隔离期间追加过条目，这样做才会删掉条目。',
  'The leader reaches a majority, so it can commit its entries. Only an uncommitted entry can be removed.':
    'Leader 能联系上多数节点，所以它的条目都能提交。只有未提交的条目才可能被删除。',
  "The leader's log wins": '以 Leader 的日志为准',
  'A follower removes the conflicting entry and all after it. No committed entry is lost: the newest leader has them all.':
    'Follower 会删掉冲突的条目及其后的所有条目。已提交的条目不会丢，因为最新的 Leader 全都有。',
  'Only followers do that. A leader never removes or changes its own entries: this is **Leader Append-Only**.':
    '只有 Follower 会这样做。Leader 从不删除或修改自己的条目，这叫 **Leader 只追加**。',
  'S5 crashes.': 'S5 宕机。',
  'S1, the leader, crashes.': 'Leader S1 宕机。',
  'S5 restarts.': 'S5 重启。',
};
