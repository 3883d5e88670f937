// Homework (model-translated). Only its pages and puzzles load this table.

export const HOMEWORK_LABELS = {
  Homework: '作业',
  'This homework cannot be opened': '无法打开这份作业',
  'This link was cut short. Copy all of it, or ask for it again.':
    '此链接被截断了。请完整复制，或请对方重新发送。',
  'This link is damaged. Copy it again, or ask for a new one.':
    '此链接已损坏。请重新复制，或请对方提供新链接。',
  'This link needs a later release of Raft Playground.': '此链接需要更新版本的 Raft Playground。',
  'This is too much for one link, which has at most 8,000 characters.':
    '内容太多，一个链接最多只能有 8000 个字符。',

  // For students.
  'Reach each goal. If you think that it cannot be done, name the rule that prevents it.':
    '请达成每道题的目标。如果你认为做不到，请指出是哪条规则阻止了它。',
  'This browser stores your work, so you can return with the same link.':
    '此浏览器会保存你的进度，之后可以用同一个链接继续。',
  'This homework is inside another website, where the browser may not keep your work. #.':
    '这份作业嵌在另一个网站里，浏览器可能不会保留你的进度。#。',
  'Open it in a new tab': '在新标签页中打开',
  'To take your answers along, copy your link below and open it there.':
    '如需带上已有的答案，请复制下方你的链接，并在那里打开。',
  'Not #?': '你不是 #？',
  'Not your answers?': '这些不是你的答案？',
  'Start afresh': '从头开始',
  'This removes the name and all answers from this browser. Only a link from “Hand in” can restore them.':
    '这会从此浏览器中删除姓名和所有答案。之后只能用“交作业”中的链接恢复。',
  'Remove the answers': '删除答案',
  'Your answer: impossible': '你的回答：无解',
  'Started|puzzle': '已开始',
  'Hand in': '交作业',
  'You have answered every puzzle.': '你已回答所有题目。',
  'Puzzle # is still unsolved.': '第 # 题尚未解出。',
  'Puzzles # are still unsolved.': '第 # 题尚未解出。',
  'Your name': '你的姓名',
  'The link to hand in': '要提交的链接',
  'Copy my link': '复制我的链接',
  'Send this link to your lecturer. If you change an answer, copy it again.':
    '请把此链接发给老师。如果修改了答案，请重新复制。',
  'Keep a copy: a browser can delete your work, as Safari does after a week without a visit, and this link restores it.':
    '请自己留一份：浏览器可能会删除你的进度（例如 Safari 会在一周未访问后删除），而此链接可以恢复它。',
  'Homework of #': '# 的作业',
  'This link is complete. To mark it, open the key of its assignment and paste the link there.':
    '此链接是完整的。如需批改，请打开这份作业的批改链接，再把此链接粘贴进去。',
  'Is this your homework?': '这是你的作业吗？',
  'You can restore its answers in this browser, and continue from there.':
    '你可以在此浏览器中恢复其中的答案，然后继续作答。',
  'You can restore its answers. They replace this browser’s answers to the same puzzles.':
    '你可以恢复其中的答案。它们会替换此浏览器中相同题目的答案。',
  'You can restore its answers in this browser. That removes the work of #.':
    '你可以在此浏览器中恢复其中的答案。这会删除 # 的作答。',
  'Restore my answers': '恢复我的答案',
  'Your answers are restored.': '你的答案已恢复。',
  'Your answers are restored. To continue, open your lecturer’s link.':
    '你的答案已恢复。请打开老师发的链接继续作答。',
  'The browser has no space to store your work. Hand it in before you close this tab.':
    '浏览器没有空间保存你的进度。请在关闭此标签页之前交作业。',
  'The browser does not let this page store your work. Hand it in before you close this tab.':
    '浏览器不允许此页面保存你的进度。请在关闭此标签页之前交作业。',
  'This browser does not have the assignment, so your answer is not saved. Open your lecturer’s link first.':
    '此浏览器中没有这份作业，因此你的答案不会保存。请先打开老师发的链接。',
  'An answer can have at most # moves. Undo some, or start over.':
    '一个答案最多 # 步。请撤销几步，或重新开始。',
  'Puzzle # of #: #': '第 #/# 题：#',
  'This stays your answer until you give another.': '在你给出新答案之前，这就是你的答案。',
  'Answer: your solution in 1 move.': '回答：你的 1 步解法。',
  'Answer: your solution in # moves.': '回答：你的 # 步解法。',
  'Another rule': '换一条规则',

  // A new assignment.
  'New assignment': '布置作业',
  'Tick up to # puzzles. You get one link for your students, and a key that marks what they hand in.':
    '最多勾选 # 道谜题。你会得到一个发给学生的链接，以及一个用来批改作业的批改链接。',
  'Your own puzzles': '你自己的谜题',
  'The link or the text of a puzzle': '谜题的链接或文本',
  'Add|puzzle': '添加',
  'Remove “#”': '移除“#”',
  'Write a puzzle in the editor': '在编辑器中编写谜题',
  'This is not a puzzle. Paste a text that has a line “#| goal:”, or a link to a puzzle.':
    '这不是谜题。请粘贴含有“#| goal:”一行的文本，或谜题的链接。',
  'This link leaves out the solution, so the key could not mark the puzzle. Paste its text instead: in the editor, press “Copy Markdown”.':
    '此链接不含解法，无法批改这道谜题。请改为粘贴它的文本：在编辑器中点击“Copy Markdown”。',
  'This puzzle has no solution, so the key could not mark it. Add a line “#| solve:” or “#| impossible:”.':
    '此谜题不含解法，无法批改。请添加一行“#| solve:”或“#| impossible:”。',
  'The two links': '两个链接',
  'Title|assignment': '标题',
  'Raft homework': 'Raft 作业',
  'Include the hints': '包含提示',
  'For your students': '发给学生',
  '1 puzzle': '1 道题',
  '# puzzles': '# 道题',
  'This link has no solutions, and does not say which puzzles are impossible. But the solutions of the built-in puzzles are public on this website.':
    '此链接不含解法，也不会透露哪些谜题无解。不过，内置谜题的解法在本网站上是公开的。',
  'The students’ link': '学生链接',
  'Copy the link': '复制链接',
  'For you': '自己保留',
  'Keep the key, and open it to mark the class. This browser remembers only your latest assignment.':
    '请保存好批改链接，打开它即可批改全班作业。此浏览器只会记住你最近布置的一份作业。',
  'The puzzles have changed since you copied this. The link and the key must have the same puzzles, so copy it again.':
    '复制之后，题目有了变动。学生链接和批改链接的题目必须一致，请重新复制。',
  'The browser has no space to store your work here. It is lost when you leave this page.':
    '浏览器没有空间保存这里的内容，离开此页面后就会丢失。',
  'The browser does not let this page store your work. It is lost when you leave this page.':
    '浏览器不允许此页面保存你的内容，离开此页面后就会丢失。',
  'The key': '批改链接',
  'Copy the key': '复制批改链接',

  // Marking.
  'This is the key: do not send its address to your students. It checks their solutions, but cannot tell who found them. Nothing leaves this browser.':
    '这是批改链接，请勿把它的地址发给学生。它能检查解法，但无法判断解法是谁想出来的。所有内容都只留在此浏览器中。',
  'Hand-ins': '提交的作业',
  'Paste any text with the students’ links, or drop the export of your learning platform':
    '粘贴含有学生链接的任意文本，或拖入教学平台导出的文件',
  'Choose files…': '选择文件…',
  'Marking # of #…': '正在批改第 # 份，共 # 份…',
  '1 hand-in is marked.': '已批改 1 份作业。',
  '# hand-ins are marked.': '已批改 # 份作业。',
  '1 row has a note.': '1 行有备注。',
  '# rows have a note.': '# 行有备注。',
  '1 answer is undecided.': '1 个答案待定。',
  '# answers are undecided.': '# 个答案待定。',
  '1 submission cannot be marked.': '1 份提交无法批改。',
  '# submissions cannot be marked.': '# 份提交无法批改。',
  'Download CSV': '下载 CSV',
  'Copy the table': '复制表格',
  'The browser does not allow the page to copy. Download the CSV instead.':
    '浏览器不允许此页面复制。请改为下载 CSV。',
  'Clear the table': '清空表格',
  'Remove the row of # (#)': '移除 # 的这一行（#）',
  '1 row was removed.': '已移除 1 行。',
  '# rows were removed.': '已移除 # 行。',
  'Rules to decide': '需要你判定的规则',
  'The key knows one rule that prevents each goal, but others may prevent it too. Your decision counts for the whole class, and you can change it.':
    '对于每个目标，批改链接只知道一条能阻止它的规则，但其他规则也可能阻止它。你的判定适用于全班，并且可以更改。',
  'The key’s rule: #': '参考答案：#',
  '1 hand-in': '1 份作业',
  '# hand-ins': '# 份作业',
  'Try the puzzle without this rule': '去掉这条规则试一试',
  'Accept|rule': '算对',
  'Reject|rule': '算错',
  Undecided: '待定',
  'Accepted rule': '规则判为正确',
  'Rejected rule': '规则判为错误',
  '# to #|points': '# 至 #',
  'Submitted by': '提交者',
  'Source|row': '来源',
  'Last change': '最后修改',
  'Pasted text': '粘贴的文本',
  '#, row #': '#，第 # 行',
  'Results|homework': '成绩',
  'Name|student': '姓名',
  '(no name)': '（无姓名）',
  Total: '总分',
  'Note|row': '备注',
  'Right rule': '规则正确',
  'Wrong rule': '规则错误',
  'Called it impossible': '误判为无解',
  Unsolved: '未解出',
  'Forbidden move': '操作不允许',
  'No answer|homework': '未作答',
  'This hand-in is for another assignment.': '提交的是另一份作业。',
  'This is the link of an assignment, and has no answers.': '这是作业本身的链接，不含答案。',
  'This name occurs more than once, and the links do not say which is later.':
    '此姓名出现了不止一次，从链接中看不出哪一份较晚。',
  'The latest of # hand-ins with this name.': '此姓名的 # 份作业中最新的一份。',
  'A later hand-in has this name.': '此姓名还有一份更晚的作业。',
  '# links with this name and these answers count once.': '姓名和答案都相同的 # 个链接只计一次。',
  'The same hand-in is also in #.': '同一份作业也出现在：#。',
  '# submissions share this hand-in.': '有 # 份提交是同一份作业。',
  'The same saved work was also handed in under another name: #.': '同一份作答记录还以其他姓名提交过：#。',
  'This solves “#”, which the key calls impossible.': '这份作业解出了“#”，但批改链接认为它无解。',
  'The key calls “#” impossible too, but another hand-in solves it.':
    '批改链接也认为“#”无解，但另一份作业解出了它。',
  'This is the address of a puzzle, not the link from “Hand in”.': '这是谜题的地址，不是“交作业”给出的链接。',
  'There is no hand-in link in this submission.': '这份提交中没有提交链接。',
  'There is no hand-in link in this text.': '这段文本中没有提交链接。',
  'This file cannot be read. Open it, and paste its link here.':
    '无法读取此文件。请打开它，把其中的链接粘贴到这里。',
  'This file was not read, because it exceeds the limit of 100 MB at a time.':
    '未读取此文件，因为超出了每次 100 MB 的上限。',
  'This file’s format is not supported, so it may hold more submissions. Paste its text or its cells here.':
    '不支持此文件的格式，其中可能还有别的提交。请把它的文本或单元格粘贴到这里。',
};
