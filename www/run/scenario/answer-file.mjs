// @ts-check
// Parses the files in `questions/` and `topics/`, which their READMEs describe. It is JavaScript, because Node runs it too.

/**
 * @typedef {object} AnswerFile
 * @property {string} slug
 * @property {string} title the question
 * @property {string} lead the answer itself, as Markdown
 * @property {string} story the text of its `raft` block
 * @property {number} storyLine the line of the file, from 1, that holds the story's first line
 * @property {Record<string, number>} fieldLines the line of each field, from 1
 * @property {string} notes the Markdown between the story and the follow-up questions
 * @property {FollowUp[]} followUps
 * @property {string[]} keywords
 * @property {string[]} related slugs
 * @property {string} lesson
 * @property {string} scenario
 * @property {number | null} preview the number of the decisive panel, if that is not the last one
 */

/**
 * @typedef {object} FollowUp
 * @property {string} title the question, as plain text
 * @property {string} anchor
 * @property {string[]} keywords
 * @property {string} text its answer, as Markdown
 */

/**
 * `question` and `point` are empty unless the topic is a chapter of the evening. `chapter` is its title there, if that differs.
 *
 * @typedef {Pick<AnswerFile, 'slug' | 'title' | 'lead' | 'story' | 'storyLine' | 'keywords'> & { chapter: string, question: string, point: string }} TopicFile
 */

const FILE =
  /^(?<top>\s*---\n(?<header>.*?)\n---\n+# (?<title>[^\n]+)\n+(?<lead>\S.*?)\n+```raft\n)(?<story>.*?\n)```(?<rest>.*)$/s;
const FOLLOW_UP =
  /^(?<title>[^\n]+\?)\n+(?:<!-- keywords: (?<keywords>[^\n]+) -->\n+)?(?<text>(?!<!--)\S.*)$/s;
const REQUIRED_FIELDS = ['keywords', 'related', 'lesson', 'scenario'];
/** With more, the page no longer answers one question. */
const MAX_FOLLOW_UPS = 4;

/** @type {(text: string) => string} */
export const normalized = (text) => text.replace(/^\ufeff|[ \t\r]+$/gm, '');

/** @type {(text: string | undefined) => string[]} */
const listOf = (text) => text?.split(/\s*[,，]\s*/) ?? [];

/** @type {(heading: string) => string} */
export const anchorOf = (heading) =>
  (heading.toLowerCase().replace(/['’]/g, '').match(/\w+/g) ?? []).join('-');

/** @type {(markdown: string, slug: string) => AnswerFile} */
export function parseAnswerFile(markdown, slug) {
  const file = `questions/${slug}.md`;
  const { title, lead, story, storyLine, header, rest } = partsOf(markdown, file);
  const { fields, fieldLines } = parseHeader(header, file, REQUIRED_FIELDS, ['preview']);
  const { keywords, related, lesson = '', scenario = '', preview } = fields;
  const [notes = '', ...sections] = rest.split(/^## /m);
  return {
    slug,
    title,
    lead,
    story,
    storyLine,
    fieldLines,
    notes: notes.trim(),
    followUps: parseFollowUps(sections, file),
    keywords: listOf(keywords),
    related: listOf(related),
    lesson,
    scenario,
    preview: preview === undefined ? null : Number(preview),
  };
}

/** @type {(markdown: string, slug: string) => TopicFile} */
export function parseTopicFile(markdown, slug) {
  const file = `topics/${slug}.md`;
  const { title, lead, story, storyLine, header, rest } = partsOf(markdown, file);
  if (rest.trim() !== '') throw new Error(`${file}: expected no text after the raft block.`);
  const { fields } = parseHeader(header, file, ['keywords'], ['chapter', 'question', 'point']);
  const { chapter = '', question = '', point = '' } = fields;
  return { slug, title, lead, story, storyLine, keywords: listOf(fields.keywords), chapter, question, point };
}

/** @param {string} markdown @param {string} file */
function partsOf(markdown, file) {
  const parts = FILE.exec(normalized(markdown))?.groups;
  if (!parts)
    throw new Error(
      `${file}: expected fields between "---" lines, a "# " title, the answer and a raft block.`,
    );
  const { top = '', header = '', title = '', lead = '', story = '', rest = '' } = parts;
  return { header, title, lead, story, storyLine: top.split('\n').length, rest };
}

/**
 * An answer's story for use outside its page. It lacks the answer itself, which an edit could make false.
 *
 * @type {(answer: Pick<AnswerFile, 'slug' | 'title' | 'story'>) => string}
 */
export const storyTextOf = ({ slug, title, story }) =>
  `raft 1\ntitle ${title}\n#| story: true\n#| source: ${slug}\n${story.replace(/^raft 1\n/m, '')}`;

/** @type {(header: string, file: string, required: string[], optional: string[]) => { fields: Record<string, string>, fieldLines: Record<string, number> }} */
function parseHeader(header, file, required, optional) {
  const names = [...required, ...optional];
  /** @type {Record<string, string>} */
  const fields = {};
  /** @type {Record<string, number>} */
  const fieldLines = {};
  for (const [i, line] of header.split('\n').entries()) {
    if (line === '') continue;
    const [, name = '', value = ''] = /^(\w+):\s*(.+)$/.exec(line) ?? [];
    if (!names.includes(name))
      throw new Error(`${file}:${i + 2}: expected "name: value", with one of the names ${names.join(', ')}.`);
    fields[name] = value;
    fieldLines[name] = i + 2;
  }
  for (const name of required)
    if (!(name in fields)) throw new Error(`${file}:1: the field "${name}" is missing.`);
  return { fields, fieldLines };
}

/** @type {(sections: string[], file: string) => FollowUp[]} */
function parseFollowUps(sections, file) {
  if (sections.length > MAX_FOLLOW_UPS)
    throw new Error(
      `${file}: expected at most ${MAX_FOLLOW_UPS} follow-up questions, found ${sections.length}.`,
    );
  /** @type {FollowUp[]} */
  const followUps = [];
  for (const section of sections) {
    const place = `${file}, at "## ${section.split('\n')[0]}"`;
    const { title, keywords, text } = FOLLOW_UP.exec(section.trim())?.groups ?? {};
    if (!title || !text)
      throw new Error(
        `${place}: expected a question mark, an optional line "<!-- keywords: … -->", and an answer.`,
      );
    const anchor = anchorOf(title);
    if (followUps.some((other) => other.anchor === anchor))
      throw new Error(`${place}: this question is there twice.`);
    followUps.push({ title, anchor, keywords: listOf(keywords), text });
  }
  return followUps;
}
