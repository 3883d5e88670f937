// A puzzle's task card, the list of puzzles, and sharing one (model-translated). A puzzle in a post loads this table without the others.

export const TASK_LABELS = {
  Puzzle: '谜题',
  Puzzles: '谜题',
  Goal: '目标',
  'Done:': '已完成：',
  'No moves yet': '尚未操作',
  '1 move': '1 步',
  '# moves': '# 步',
  Hint: '提示',
  'Hint:': '提示：',
  'It cannot be done': '这不可能做到',
  'Show a solution': '查看解法',
  'Which rule prevents it, from the starting position?': '从初始局面出发，是哪条规则让它不可能做到？',
  'That rule does not prevent it from the starting position.': '从初始局面出发，这条规则阻止不了它。',
  'That is not the author’s answer.': '这不是作者的答案。',
  'Keep trying': '继续尝试',
  'Answer: it cannot be done.': '回答：这不可能做到。',
  'This link has no solution to check that against.': '此链接不含解法，无法核对。',
  'This answer is marked right.': '此答案判为正确。',
  'This answer is marked wrong.': '此答案判为错误。',
  'This answer is undecided. You can decide it in the table of results.':
    '此答案尚待判定。你可以在成绩表中判定。',
  'Reach this goal:': '达成以下目标：',

  // The moves on the stage.
  'Choose a move. If the task is impossible, say so.': '请选择一种操作。如果任务无法完成，就指出来。',
  'Here is a solution.': '这是一种解法。',
  'No allowed move is left.': '已经没有可用的操作了。',
  'The moves, their messages and the timeline': '各步操作、它们的消息和时间线',
  once: '限一次',
  used: '已用',
  'This puzzle allows only the moves at the bottom of the page.': '此谜题只允许页面底部的操作。',
  'This puzzle is solved. For other moves, press “Play on freely”.':
    '此谜题已解出。如需其他操作，请点击“继续自由操作”。',
  'That is not available in a puzzle.': '谜题中无法使用此功能。',

  // The list.
  'Set as homework': '布置为作业',
  'Get a Raft cluster to do something surprising, in as few moves as you can. Some of these tasks cannot be done. Then your job is to name the rule that prevents it.':
    '用尽量少的步数，让 Raft 集群出现意想不到的结果。有些任务无法完成，这时你要指出是哪一条规则让它不可能发生。',
  'Start with the first one': '从第一题开始',
  Continue: '继续',
  '# of # solved': '已解出 # 题，共 # 题',
  'Solved with help': '借助提示解出',

  // *Share*.
  'A link to this puzzle, for somebody else to solve. Nothing is uploaded.':
    '此谜题的链接，可发给别人来解。不会上传任何内容。',
  'A link to your answer, which is checked again when it is opened. Nothing is uploaded.':
    '你的答案的链接，打开时会重新核对。不会上传任何内容。',
  'An image of the task and the position, for a slide or a worksheet.':
    '任务和局面的图片，可用于幻灯片或练习题。',
  'Put this puzzle into a blog or a course, where readers can solve it.':
    '把此谜题放进博客或课程，读者可以直接解题。',
  'This puzzle is too long for a link. Embed it as HTML or Markdown instead.':
    '此谜题太长，无法放进链接。请改用 HTML 或 Markdown 嵌入。',
  'With my answer': '包含我的答案',
  'Without the solution': '不含解法',
  'Open in Present': '以演示模式打开',

  // Solved.
  Solved: '已解出',
  'Solved in 1 move': '用 1 步解出',
  'Solved in # moves': '用 # 步解出',
  'Solution shown': '已展示解法',
  'Right, it cannot be done.': '没错，这不可能做到。',
  'These moves cannot reach the goal.': '这些操作无法达成目标。',
  '(you had help)': '（借助了提示）',
  'It can be done in 1 move.': '最少只需 1 步。',
  'It can be done in # moves.': '最少只需 # 步。',
  'No solution is shorter.': '这已是最少步数。',
  'The author needs 1 move.': '作者用了 1 步。',
  'The author needs # moves.': '作者用了 # 步。',
  'Read why': '了解原因（英文）',
  'Puzzle ID #': '谜题 ID #',
  'Two links with the same ID have the same position, goal and allowed moves.':
    'ID 相同的链接，其初始局面、目标和允许的操作都相同。',
  'Now without that rule': '去掉这条规则再试',
  'Challenge somebody': '向别人发起挑战',
  'Next puzzle': '下一题',
  'Back to all puzzles': '返回谜题列表',
  'Play on freely': '继续自由操作',
  'Share the puzzle': '分享谜题',
  'Share my answer': '分享我的答案',
  'The browser has no space to store your results.': '浏览器没有空间保存你的成绩。',
  'The browser does not let this page store your results.': '浏览器不允许此页面保存你的成绩。',
  'Try it yourself': '自己试试',

  // In *Present*.
  'Goal: #': '目标：#',
  'Solved.': '已解出。',
  'This link has no solution.': '此链接不含解法。',
  'Next: the puzzle without that rule.': '下一步：去掉这条规则后的谜题。',

  // Free play.
  '#, so this is free play.': '#，因此现在是自由操作。',
  'This is free play: any move is allowed.': '现在是自由操作，可以使用任何操作。',
  'Back to the puzzle': '回到谜题',
  'Now use what you have learned: in a puzzle, you make the moves.':
    '接下来学以致用：在谜题里，每一步都由你来走。',
  '✓ The lesson is complete': '✓ 本课已学完',
  'Next chapter': '下一章',
  'Raft on one page': '一页看懂 Raft',
  'On to the puzzles': '去解谜题',
  'There is no puzzle named “#”.': '没有名为“#”的谜题。',
};
