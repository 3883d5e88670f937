// The dialog Share, and the question above a shared stage (model-translated).

export const SHARE_LABELS = {
  // The dialog.
  Link: '链接',
  Image: '图片',
  Embed: '嵌入',
  'Click another panel to lead with it.': '点击其他画面，可以把它放在最前面。',
  'Share as': '分享形式',
  Preview: '预览',
  'Marked as your words. Clear it to get the original back.': '会注明这是你写的。清空即可恢复原文。',
  'The sentence of this moment. You can rewrite it.': '这是对当前时刻的解说，你可以改写。',
  Question: '问题',
  'Optional. It becomes the title.': '可选，会用作标题。',
  Answer: '回答',
  'Panel shown first': '最先显示的画面',
  'Add to the answer': '添加到回答',
  'The browser does not allow the page to copy. The text is selected: press Ctrl+C, or ⌘C on a Mac.':
    '浏览器不允许页面复制。文本已选中，请按 Ctrl+C（Mac 上按 ⌘C）。',

  // Copying.
  'Copy Markdown link': '复制 Markdown 链接',
  'Copy Markdown': '复制 Markdown',
  'Copy live picture': '复制可交互图片',
  'Copy HTML': '复制 HTML',
  'Copy iframe': '复制 iframe',
  'For Hugo, Jekyll, MkDocs and the like': '适用于 Hugo、Jekyll、MkDocs 等',
  'For a page whose HTML you write': '适用于自己编写 HTML 的网页',
  'For a site that takes no scripts': '适用于不能加载脚本的网站',
  'You may publish and change it, under the MIT or the Apache 2.0 licence.':
    '你可以按照 MIT 或 Apache 2.0 许可证发布和修改它。',
  'Copy SVG': '复制 SVG',
  'A file or an embed has only the current variation.': '文件和嵌入只包含当前分支。',
  'Saved #.': '已保存 #。',
  'This page does not name a playground that links could open. Share an image or a file instead.':
    '此页面没有指定链接要打开的演练场。请改为分享图片或文件。',
  'Text to copy': '要复制的文本',
  'Save the SVG': '保存 SVG',
  'This line needs its picture, which also shows on GitHub and in feeds. #, and put it where your site serves #.':
    '这一行需要配套的图片，它在 GitHub 和订阅源中也能显示。请#，并把它放到网站的 # 目录下。',
  'where it goes': '放在哪里，英文',
  'Add this script to your site once (#):': '把这段脚本加到你的网站，只需一次（#）：',
  'In Jekyll, put the block between # and #, because it contains template syntax.':
    '代码块中含有模板语法，所以在 Jekyll 中要把它放在 # 和 # 之间。',
  'Hugo, VitePress or Slidev': 'Hugo、VitePress 或 Slidev',
  'For #, copy the Markdown instead.': '如果用的是 #，请改为复制 Markdown。',
  'If your page is on another host, the script needs this host to allow CORS, as GitHub Pages does. The iframe does not.':
    '如果你的页面在别的主机上，脚本需要本站允许 CORS（GitHub Pages 就允许）。iframe 没有这个要求。',
  'An iframe cannot see your page’s colours. On a dark page, change # to #.':
    'iframe 无法得知页面的配色。在深色页面上，请把 # 改为 #。',
  'On a slide, copy the HTML instead. Once you click an iframe, a clicker cannot change the slide.':
    '用于幻灯片时，请改为复制 HTML。点击 iframe 之后，翻页笔就无法翻页了。',
  'Others cannot load this script, because the playground is running on your computer. Run #, copy # to your host, and load the script from there.':
    '演练场运行在你的电脑上，别人无法加载这段脚本。请运行 #，把 # 复制到你的主机，再从那里加载。',
  'Others cannot open this URL, because the playground is running on your computer. Share an image or a file instead, or publish the playground: run #, deploy it as the manual’s “Publish a release” describes, and share from there.':
    '演练场运行在你的电脑上，别人打不开这个网址。请改为分享图片或文件，或者先发布演练场：运行 #，按手册（英文）中的步骤部署，再从那里分享。',
  'Download the scenario file': '下载场景文件',
  'This link has # characters, which is too long for Discord (at most #).':
    '此链接有 # 个字符，超过了 Discord 的上限（#）。',
  '# and attach it instead.': '可以#，改用附件发送。',
  'Not all variations fit into a link, so it leaves out the one that you used longest ago.':
    '链接放不下所有分支，所以省略了最久没用过的那一个。',
  'Not all variations fit into a link, so it leaves out the # that you used longest ago.':
    '链接放不下所有分支，所以省略了最久没用过的 # 个。',

  // The image.
  'This image is very large, so its PNG has a lower resolution. The SVG stays sharp.':
    '这张图很大，所以 PNG 的分辨率较低。SVG 依然清晰。',
  'This image is too large for a PNG. Save it as an SVG, which has no size limit.':
    '这张图太大，无法存为 PNG。请保存为 SVG，它没有大小限制。',
  'Drawing the image…': '正在绘制图片…',
  'What the recipient sees': '对方看到的内容',
  'Try again': '重试',
  'Saved #, #.': '已保存 #（#）。',
  'This browser cannot copy an image. #': '此浏览器无法复制图片。#',
  'Copy image': '复制图片',
  'Save PNG': '保存 PNG',
  'Save SVG': '保存 SVG',
  'Creating the file…': '正在生成文件…',
  'The image could not be loaded. Check your connection.': '图片加载失败，请检查网络连接。',
  'Lead with panel #': '把第 # 幅画面放在最前面',

  // A story.
  'A link to #, for a chat or an email. Nothing is uploaded.':
    '# 的链接，可发到聊天或邮件中。不会上传任何内容。',
  'An image of #, for a comment or a slide.': '# 的图片，可用于评论或幻灯片。',
  'Put # into a blog or a course, where readers can play it.': '把 # 放进博客或课程，读者可以直接播放。',
  'This story is too long for a link. Share its image, or embed it as Markdown or HTML.':
    '这个故事太长，无法放进链接。请分享图片，或用 Markdown、HTML 嵌入。',
  'What to share': '分享内容',
  'One column, for phones': '单栏，适合手机',

  // A shared question.
  'The answer is about the cluster at #.': '回答针对的是 # 时的集群。',
  'Go to this moment': '跳到这一时刻',
  'Shared moment': '分享的时刻',
  'This link was shared at #.': '这个链接分享的是 # 这一时刻。',
  'Close the rule': '关闭规则',
  'Shared question': '分享的问题',
  'A question from the sender of this link': '链接发送者的问题',
  'Close the question': '关闭问题',

  // A run.
  'A story of panels': '分格故事',
  'The stage': '演练场',
  'a story needs at least one move': '故事至少需要一步操作',
  'the moves that are folded into Start cannot be retold as panels': '已并入开局的操作无法画成分格故事',
  'this run is too long for a story of panels': '本次运行太长，无法画成分格故事',
  'a story of these moves would end differently': '这些操作画成故事后结局会不同',
  '# This shares the stage, because #.': '#因为#，所以分享的是演练场。',
  'This run': '本次运行',
  'In Chinese (中文)': '使用中文',
  'Stage: one picture, one sentence': '演练场：一幅图，一句话',
  'Stage with its drawer': '演练场，打开抽屉',
  'Match your page': '跟随你的页面',
  Light: '浅色',
  Dark: '深色',
  'This scenario is too long for a link. Save it as a file, or embed it as HTML.':
    '这个场景太长，无法放进链接。请保存为文件，或用 HTML 嵌入。',
  'A link to this run, for a chat or an email. Nothing is uploaded.':
    '本次运行的链接，可发到聊天或邮件中。不会上传任何内容。',
  'An image of this moment, for a comment or a slide.': '当前时刻的图片，可用于评论或幻灯片。',
  'Put this run into a blog or a course, where readers can play it.':
    '把本次运行放进博客或课程，读者可以直接播放。',
  'Single diagrams as SVG, PNG or Mermaid, an animation, the trace and the history (X)':
    '单张图（SVG、PNG 或 Mermaid）、动画、事件记录和操作历史（X）',
  'This step': '这一步',
  'This moment': '当前时刻',
  'From your first command': '从你的第一步操作开始',
  'From the start|link': '从头开始',
  'Where it opens': '打开的位置',
  'With moves and messages': '包含操作和消息',
  'With the moves': '包含操作',
  'With the analysis': '包含分析',
  'Auto speed': '自动调速',
  View: '视图',
  Colours: '配色',
  Speed: '速度',
  'Play automatically': '自动播放',
  'With the five controls': '包含五个控件',
  'Save this variation as a file': '把此分支保存为文件',
  'Save as a file': '保存为文件',
  'You can also drop or paste a file anywhere on the page': '也可以把文件拖放或粘贴到页面的任意位置',
  'Open a file': '打开文件',
};
