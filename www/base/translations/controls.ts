// The labels of a figure's slider, server buttons and readouts, as in labels.ts.

export const CONTROL_LABELS = {
  // The slider.
  'Longest timeout': '最长超时',
  '#, at most': '#上限',
  '#’s clock': '# 的时钟',
  exact: '准确',
  '# slow': '慢 #',
  '# fast': '快 #',

  // `server-click`.
  'Crash #': '让 # 宕机',
  'Restart #': '重启 #',
  'Cut off #': '隔离 #',
  'Reconnect #': '重新连接 #',

  // `playable`.
  'Write #': '写入 #',
  Crash: '宕机',
  Restart: '重启',
  Split: '分区',
  Heal: '恢复',

  // `readouts`. Each follows a number.
  'makes a majority': '个构成多数派',
  'make a majority': '个构成多数派',
  'may fail': '个节点可宕机',
  'messages in all': '条消息（总计）',
  'message per write': '条消息（每次写入）',
  'messages per write': '条消息（每次写入）',
  'write latency': '写入延迟',
};
