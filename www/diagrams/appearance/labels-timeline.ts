// The labels of the timeline, as in labels.ts.

export const TIMELINE_LABELS = {
  '#, #': '#，#',
  '#: #': '#：#',
  'stays in term #': '仍在任期 #',
  'terms #–#': '任期 #–#',
  'many changes': '频繁变化',
  '# down': '# 个宕机',
  '# in elections': '# 个参选',
  'timer runs out': '选举超时',
  election: '选举',
  '# leads': '# 是领导者',
  'no leader': '无领导者',
  'no leader for #': '无领导者：#',
  'no working leader for #': '无可用领导者：#',
  'at least #': '至少 #',
  'margin: #': '余量：#',
  'overlap: #': '重叠：#',
  'writes #': '写入 #',
  'reads #': '读取 #',
  'deletes #': '删除 #',
  'no answer': '无响应',
  '# is cut off': '# 被隔离',
  '# are cut off': '# 被隔离',
  '# servers are cut off': '# 个节点被隔离',
  partition: '网络分区',
  'links cut': '链路中断',
  'link # ↔ # cut': '链路 # ↔ # 中断',

  // For screen readers.
  'Timeline from # to #': '时间线，从 # 到 #',
  '# at #': '#（#）',
};
