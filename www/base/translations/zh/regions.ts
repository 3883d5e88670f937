// The menu, the form and the cards of regions (model-translated). The cities are in labels.ts, because figures have them too.

export const REGION_LABELS = {
  '# in # regions': '#，# 个地域',
  'A cluster across regions': '跨地域的集群',
  'Or place the servers in regions': '或者把节点放到不同地域',
  'Three zones': '三个可用区',
  'Two data centres': '两个数据中心',
  'Two and a tie-breaker': '两中心加仲裁',
  'Across a continent': '横跨一个大洲',
  'Your own…': '自定义…',

  'Lose #': '让 # 宕机',
  'Bring # back': '恢复 #',
  'Move the leader to #': '把 Leader 移到 #',
  'Round trips': '往返时间',
  'Change the regions…': '更改地域…',

  Regions: '地域',
  Cities: '城市',
  'Another place…': '其他地点…',
  'Choose two to five regions.': '请选择两到五个地域。',
  'Name of the region': '地域名称',
  'Servers in #': '# 的节点数',
  'A client in #': '# 有客户端',
  'Remove #': '移除 #',
  'Round trips in ms': '往返时间（ms）',
  'Between cities: Microsoft Azure’s medians, July 2026': '城市之间：Microsoft Azure 2026 年 7 月的中位数',
  'For these distances, the election timeout becomes #.': '为适应这些距离，选举超时将改为 #。',
  'Start this cluster': '启动这个集群',
  Clear: '清空',

  'Give this region a name.': '请给这个地域起个名字。',
  'A name can have at most # characters.': '名称最多 # 个字符。',
  'Another region has this name.': '已有同名的地域。',
  'A region needs a server or a client.': '每个地域至少要有一个节点或客户端。',
  'Enter a round trip from # to # ms.': '请输入 # 到 # ms 之间的往返时间。',
  'Choose at least two regions.': '请至少选择两个地域。',
  'The regions need 1 to # servers in all, but have #.': '节点总数应为 1 到 # 个，现在是 # 个。',
};

export const PLACEMENT_LABELS = {
  'What clients get in each region': '各地域客户端的延迟',
  'No region has a voter.': '没有哪个地域有投票者。',
  'The leader’s region': 'Leader 所在的地域',
  'Choose a number to play its run.': '点击数字即可回放对应的运行。',
  'Play this run': '回放这次运行',
  'Simulating…': '正在模拟…',
  'Compared with a real etcd': '与真实 etcd 的对比',
  'Copy as Markdown': '复制为 Markdown',
  'The browser does not allow the page to copy.': '浏览器不允许本页面复制。',
  'The whole distribution': '完整的分布',
  'If a site is lost': '如果一个站点宕机',
  'If # is lost, the others elect no working leader.': '如果 # 宕机，其余节点选不出能工作的 Leader。',
  'If # is lost, no write commits for # (worst of # runs: #).':
    '如果 # 宕机，写入会中断 #（# 次运行中最长 #）。',
};
