// The labels of the pictures and of a figure's player, in English and in simplified Chinese (model-translated). The English text is the
// key, so a picture in English needs no table. Each `#` stands for a number or a name.

import { CONTROL_LABELS } from './controls.ts';
import { SETTING_LABELS } from './settings.ts';
import { TIMELINE_LABELS } from './timeline.ts';

const CHINESE = {
  ...TIMELINE_LABELS,
  ...SETTING_LABELS,
  ...CONTROL_LABELS,

  // Servers.
  leader: 'Leader',
  'stale leader': '旧 Leader',
  follower: 'Follower',
  followers: 'Follower',
  candidate: 'Candidate',
  candidates: 'Candidate',
  'pre-candidate': 'PreCandidate',
  'pre-candidates': 'PreCandidate',
  learner: 'Learner',
  learners: 'Learner',
  joins: '正在加入',
  leaves: '正在退出',
  'not a member': '非成员',
  term: '任期',
  'term #': '任期 #',
  't#': '#',
  '# of #': '#/#',
  '# of # votes': '#/# 票',
  'votes for itself': '投给自己',
  'voted for #': '已投给 #',
  voted: '已投票',
  'transfers to #': '移交给 #',
  lease: '租约',
  'no lease': '无租约',
  '#=#': '#=#',
  'no #': '无 #',
  '# (old)': '#（旧）',
  none: '无',
  'times out now': '立即超时',
  'drag to the top': '拖到顶端',

  // Faults.
  crashed: '已宕机',
  removed: '已移除',
  'no power': '已断电',
  paused: '已暂停',
  'clock #': '时钟 #',
  'torn write': '写入不完整',
  'disk full': '磁盘已满',
  'disk lies': '虚假落盘',
  'waits for disk': '等待磁盘',
  'disk stalls': '磁盘卡顿',

  // Rules that are off.
  'Raft rule off: #': '已关闭 Raft 规则：#',
  'Raft rules off: #': '已关闭 Raft 规则：#',
  '# (for part of the run)': '#（部分时段）',

  // Clients.
  idle: '空闲',
  waits: '等待中',
  failed: '失败',
  unknown: '结果未知',
  done: '已完成',
  written: '已写入',
  read: '已读取',
  stale: '旧值',
  wrong: '有误',
  '# more to do': '还有 # 个',
  '# more': '另 # 个',
  'get #': '读 #',
  'put #': '写 #',
  'del #': '删 #',

  // Partitions and sites.
  'a majority': '多数派',
  'no majority': '不足多数',
  'no servers': '无节点',
  '# up': '# 在线',
  '# new': '新 #',
  '# old': '旧 #',
  '# and #': '# 和 #',
  to: '至',
  'with #': '含 #',
  '# in between': '# 个中间节点',
  '# away': '相距 #',
  'far away': '远距离',

  // Messages.
  'vote?': '投票？',
  yes: '同意',
  no: '拒绝',
  ok: '成功',
  heartbeat: '心跳',
  '# entries': '# 个条目',
  entries: '条目',
  reply: '回复',
  request: '请求',
  vote: '投票',
  refused: '已拒绝',
  'client reply': '客户端回复',
  'pre-vote': 'PreVote',
  'timeout now': '立即选举',
  'read index': 'ReadIndex',
  held: '已扣留',
  copy: '副本',
  members: '成员',

  // Logs.
  'no-op': '空操作',
  joint: '联合共识',
  config: '配置',
  '1 learner': '1 个 Learner',
  '# learners': '# 个 Learner',
  '1 voter': '1 个投票者',
  '# voters': '# 个投票者',
  snapshot: '快照',
  replicates: '正在复制',
  probes: '正在探测',
  'last applied': '已应用',
  'not on disk, but relied on': '被依赖但未落盘',
  'sends a snapshot': '发送快照',
  stores: '状态',
  committed: '已提交',
  'not known to be committed': '尚未确认提交',
  unconfirmed: '未确认',
  'term of the entry': '条目的任期',
  'commit index': '提交索引',
  'on disk': '已落盘',
  'not on disk': '未落盘',
  'not on disk yet': '尚未落盘',
  'not yet': '未落盘',
  nextIndex: 'nextIndex',
  matchIndex: 'matchIndex',
  '# waiting': '# 条等待中',
  'entry #': '条目 #',
  '# of # old, # of # new': '旧 #/#，新 #/#',
  '# of # confirmed': '#/# 已确认',
  confirmed: '已确认',

  // The layers `voters` and `disks`.
  voters: '投票者',
  'old voters': '旧投票者',
  'new voters': '新投票者',
  '# of # reachable': '#/# 可达',
  '# of # up': '#/# 在线',
  memory: '内存',
  'lost without power': '断电即丢失',
  disk: '磁盘',
  survives: '断电不丢失',
  fsync: '落盘',

  // The layers `arrows`, `quorums` and `state`.
  RequestVote: 'RequestVote',
  PreVote: 'PreVote',
  'forwards “#”': '转发“#”',
  'committed #: #': '提交 #：#',
  'elected #: #': '选出 #：#',
  'in both: #': '交集：#',
  '# in both': '交集 # 个',
  'state machine': '状态机',
  '# has applied # of # entries: #': '# 已应用 #/# 个条目：#',

  // The author's notes.
  'Note: #': '注：#',
  'Note on #: #': '# 的注释：#',
  'entries #–#': '条目 #–#',

  // Writes that are lost.
  lost: '已丢失',
  '# is lost': '# 已丢失',
  'acknowledged, then lost': '确认后丢失',

  // The picture `roles`.
  'times out': '选举超时',
  'times out again': '再次超时',
  'wins a majority': '获得多数票',
  'wins a pre-vote': '预投票通过',
  'is told to take over': '受命接任',
  'finds a leader, or a higher term': '发现 Leader 或更高任期',
  'finds a leader': '发现 Leader',
  'finds a higher term': '发现更高任期',
  'grants a vote': '投出选票',
  'loses its majority': '失去多数派',
  'is removed': '被移除',
  restarts: '重启',

  // The layer `heartbeats`.
  'applies #': '应用 #',
  'commits and applies #': '提交并应用 #',
  '#: lease begins': '#：获得租约',
  '#: lease extended': '#：租约延长',

  // The space-time diagram.
  timeout: '超时',
  'leader of term #': '任期 # 的 Leader',
  'follower, term #': 'Follower，任期 #',
  'removes entries': '删除条目',
  crash: '宕机',
  restart: '重启',
  pause: '暂停',
  resume: '继续',
  clock: '时钟',
  configuration: '成员变更',
  cut: '网络中断',
  healed: '网络恢复',
  setting: '设置',
  violation: '违反性质',
  'zoom in to see messages': '放大以查看消息',
  'zoom in to see heartbeats': '放大以查看心跳',

  // Two-phase commit.
  coordinator: '协调者',
  participant: '参与者',
  prepared: '已准备',
  blocked: '阻塞',
  'in doubt': '未决',
  '# locked': '# 已锁定',
  prepare: '准备',
  acknowledged: '已确认',
  inquiry: '询问',
  uncertain: '不确定',
  decision: '决定',
  commit: '提交',
  abort: '中止',
  end: '结束',
  everybody: '全部可达',
  'needs all': '需要全部节点',

  // The sequence diagram.
  'Sequence diagram': '时序图',
  others: '其他节点',
  'append #': '追加 #',
  'commit #': '提交 #',
  'have entry #?': '有条目 # 吗？',
  'pre-vote?': 'PreVote？',
  'ReadIndex?': 'ReadIndex？',
  'index #': '索引 #',
  TimeoutNow: '立即选举',
  'prepare #': '准备 #',
  'decision?': '决定？',
  accepted: '已接受',
  'not the leader': '不是 Leader',
  'try #': '请找 #',
  '# (held)': '#（滞留）',
  '# (duplicate)': '#（重复）',
  '# (overtaken)': '#（乱序）',
  '# (sent earlier)': '#（此前发出）',
  '# (lost)': '#（丢失）',
  '# (in flight)': '#（传输中）',
  '# (not needed)': '#（非必需）',
  '# to #: #': '# 发给 #：#',
  '#: still the leader': '#：仍是 Leader',
  '#: commits entry #': '#：提交条目 #',
  'commits entry #': '提交条目 #',
  'truncates from entry #': '从条目 # 起截断',
  'candidate in term #': '任期 # 的 Candidate',
  'steps down': '退位',
  restarted: '已重启',
  resumed: '已恢复',
  'disk wiped': '磁盘已清空',
  'gives up': '放弃等待',
  'reads its own copy': '读取本地副本',
  'lease read: asks nobody': '租约读：无需确认',
  'partition: #': '网络分区：#',
  'network healed': '网络已恢复',
  'link # → # cut': '链路 # → # 中断',
  'link # → # restored': '链路 # → # 恢复',
  'your term is old': '你的任期已过时',
  'voted for myself': '已投给自己',
  'your log is behind': '你的日志落后',
  'not a voter': '无投票权',
  'just restarted': '刚刚重启',
  'we have a leader': '已有 Leader',
  'entry # is missing': '缺少条目 #',
  'entry # differs': '条目 # 不一致',
  'the key is locked': '键已锁定',
  'already decided': '已有决定',
  'adds the voter #': '添加投票者 #',
  'adds the learner #': '添加 Learner #',
  'promotes #': '提升 #',
  'removes #': '移除 #',
  'switches to #': '切换为#',
  'forced recovery: #': '强制恢复：#',
  'change refused: #': '拒绝变更：#',
  'transfer refused: #': '拒绝移交：#',
  'a transfer is under way': '正在移交',
  'another change is under way': '另一变更尚未完成',
  'nothing committed in this term': '本任期尚无提交',
  'no voters would be left': '将没有投票者',
  'nothing to change': '无需变更',
  'the learner has not caught up': 'Learner 尚未追上',
  'the target is not another voter': '目标不是其他投票者',
  'aborts the transfer': '放弃移交',
  'takes a snapshot': '生成快照',
  'installs the snapshot': '安装快照',
  'catches up: # rounds': '追赶日志：# 轮',
  '# more elections': '另有 # 次选举',
  '# more operations': '另有 # 个操作',
  'further messages omitted': '其余消息已省略',
  'no messages to show': '没有可显示的消息',
  '# has not started operation #': '# 尚未发起第 # 个操作',

  // Compare reads.
  '# asks # for #': '# 向 # 读取 #',
  'Any server': '任意节点',
  'answers at once': '立即回答',
  'Leader alone': 'Leader 本地读',
  'thinks it is leader': '自认为仍是 Leader',
  Lease: '租约读',
  'trusts its clock': '依赖本地时钟',
  ReadIndex: 'ReadIndex',
  'asks a majority first': '先向多数派确认',
  'Through the log': '日志读',
  'commits the read': '先提交读请求',
  'not asked': '未发起',
  'waits, never stale': '等待，不返回旧值',
  'no value': '无值',
  '#, after #': '#，耗时 #',

  // The slider.
  Servers: '节点数',
  'Election timeout': '选举超时',
  Heartbeat: '心跳间隔',
  'Entries per message': '每条消息的条目数',
  'Messages in flight': '在途消息数',
  'Apply an entry': '应用条目耗时',
  'Snapshot every': '快照间隔',
  'Entries kept': '保留条目数',
  'Snapshot restore': '快照恢复耗时',
  'Quorum timeout': '多数派超时',
  'Learner catch-up': 'Learner 进度',
  'Maximum clock drift': '最大时钟漂移',
  'Cost of a message': '消息处理耗时',
  'Vote timeout': '投票超时',
  'Retry after': '重试间隔',
  'Client timeout': '客户端超时',
  'Client retry': '客户端重试间隔',
  'Operations at once': '并发操作数',
  Drift: '时钟漂移',
  Latency: '网络延迟',
  Loss: '丢包率',
  Duplication: '重复率',
  Bandwidth: '带宽',
  Write: '写盘耗时',
  Fsync: '落盘耗时',
  'Sync every': '落盘间隔',

  // The player.
  Play: '播放',
  Pause: '暂停',
  'Play again': '重播',
  Reset: '重置',
  Back: '上一步',
  Next: '下一步',
  Time: '时间',
  'Open in the playground': '在演练场中打开',
  Open: '打开',
} as const;

export type Label = keyof typeof CHINESE;

export const isChinese = (lang: string): boolean =>
  /^zh([-_](CN|SG|Hans([-_]\w+)?))?(\.UTF-?8)?$/i.test(lang);

/** The earlier wording of a label. Published figures use it as a key. */
const FORMER: Partial<Record<Label, string>> = {
  '# of # confirmed': '# of # copies',
  '#=#': '# is #',
  wrong: 'stale',
};

export const isLabel = (text: string): boolean =>
  Object.hasOwn(CHINESE, text) || Object.values(FORMER).includes(text);

/** An author who replaces one of these means it in longer labels too: `leader=primary` gives "stale primary". */
const NOUNS: readonly Label[] = [
  'leader',
  'follower',
  'candidate',
  'learner',
  'voters',
  'term',
  'lease',
  'disk',
  'heartbeat',
  'snapshot',
];

/** The labels that differ from the English ones, for a language and the author's replacements. `more` has further labels in Chinese. */
export function labelsFor(lang: string, own: ReadonlyMap<string, string>, more = {}): Map<string, string> {
  const chinese = { ...CHINESE, ...more };
  const inLanguage = (label: Label): string => (isChinese(lang) ? chinese[label] : label);
  const nouns = new Map(NOUNS.map((noun) => [inLanguage(noun), own.get(noun)]));
  const anyNoun = new RegExp([...nouns.keys()].join('|'), 'g');
  const labels = new Map<string, string>();
  if (own.has('term')) labels.set('t#', '#'); // "t" abbreviates nothing then
  for (const label of Object.keys(chinese) as Label[]) {
    const text =
      own.get(label) ??
      own.get(FORMER[label] ?? label) ??
      inLanguage(label).replace(anyNoun, (noun) => nouns.get(noun) ?? noun);
    if (text !== label) labels.set(label, text);
  }
  return labels;
}
