// Two puzzles of a lecturer, and hand-ins in the shapes that learning platforms export.

export const TWO_LEADERS = `raft 1
title =Two leaders
#| task: Make two servers act as leader.
#| goal: leaders 2
#| allow: elect
#| clue: Whom should a candidate not ask?
#| solve: elect B by C
#| point: A leader learns of its successor only from a message.
servers A B C
leader A
move-by-move
`;

export const SAFE_WRITE = `raft 1
title 丢失写入
#| task: Get x=1 out of every log.
#| goal: copies x=1 0
#| allow: elect, replicate
#| clue: Who would vote for C?
#| impossible: up-to-date-vote
#| solve: elect C by B; replicate via C
#| point: Each majority has a voter with the write.
servers A B C
leader A
put x=1 to B
note "Nobody can lose this write."
expect leader A
move-by-move
`;

/** Canvas: a file of *Download Submissions*, for a submission of the type *Website URL*. */
export const canvasUrl = (name: string, url: string): string => `<html><head>
<meta http-equiv="Refresh" content="0; url=${url}"><title>Week 3: ${name}</title></head>
<body><h1>Week 3: ${name}</h1><p>The submission is a link. <a href="${url}">Open it</a></p></body></html>`;

/** Canvas: the same for a *Text Entry*, whose editor turns a pasted link into an anchor. */
export const canvasText = (name: string, url: string): string => `<html><body><h1>Week 3: ${name}</h1>
<div style="width: 600px;"><p>My&nbsp;link:&nbsp;<a href="${url}" target="_blank">${url}</a>.</p></div></body></html>`;

/** Moodle: `onlinetext.html` of *Download all submissions*. */
export const moodleText = (url: string): string =>
  `<!DOCTYPE html><html><body><p dir="ltr"><a href="${url}" class="_blanktarget">${url.slice(0, 137)}...</a><br></p></body></html>`;

/** Moodle: the grading worksheet, whose column *Online text* has HTML within the quotes of CSV. */
export function moodleWorksheet(urls: readonly string[]): string {
  const rows = urls.map(
    (url, i) =>
      `"Participant ${i}","Doe, J.",Submitted,,"<p><a href=""${url}"">${url}</a>&nbsp;</p>\n<p>Thanks</p>",`,
  );
  return ['\ufeffIdentifier,"Full name",Status,Grade,"Online text","Feedback comments"', ...rows].join(
    '\r\n',
  );
}
