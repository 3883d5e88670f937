// Uses the types of the package as its manual shows them.

import type {
  RaftChange,
  RaftCommandResult,
  RaftEvent,
  RaftPlaygroundAttributes,
  RaftPlaygroundElement,
  RaftViolation,
} from 'raft-playground';
import { type FirstPictureOptions, firstPicture, styles } from 'raft-playground/first-picture';
import remarkRaft, {
  type MarkdownFile,
  type MarkdownNode,
  type RemarkRaftOptions,
} from 'raft-playground/remark';

const element: RaftPlaygroundElement = document.createElement('raft-playground');

element.addEventListener('raft-change', ({ detail }): RaftChange => {
  const change: { scenario: string; atUs: number; playing: boolean; branch: number } = detail;
  return change;
});
element.addEventListener('raft-event', ({ detail }): RaftEvent => {
  const event: { seq: number; atUs: number; event: { type: string }; cause: number | null } = detail;
  console.log(detail.event.server);
  return event;
});
element.addEventListener('raft-violation', ({ detail }): RaftViolation => {
  const violation: { seq: number; atUs: number; property: string; sentence: string } = detail;
  return violation;
});

element.currentTime += 100;
export const isPaused: boolean = element.paused;
export const calls: Promise<void>[] = [element.play(), element.pause(), element.seek(600)];
export const hasMoved: boolean[] = [await element.next(), await element.previous()];
const result: RaftCommandResult = await element.command('crash S1');
export const error: string | null = result.ok ? null : result.error;

declare const given: Record<
  | 'show'
  | 'since'
  | 'select'
  | 'messages'
  | 'zoom'
  | 'index'
  | 'dismissed'
  | 'stale'
  | 'names'
  | 'hide'
  | 'clip'
  | 'follow'
  | 'modes'
  | 'buttons'
  | 'slider'
  | 'lang'
  | 'labels'
  | 'chart'
  | 'read'
  | 'question'
  | 'step'
  | 'screen'
  | 'options'
  | 'explain'
  | 'cell'
  | 'chosen'
  | 'event'
  | 'known'
  | 'evidence'
  | 'branch'
  | 'versus'
  | 'fork'
  | 'versusfork'
  | 'versusname'
  | 'began'
  | 'solution'
  | 'scenario'
  | 'src'
  | 'link'
  | 'at'
  | 'speed'
  | 'caption'
  | 'poster'
  | 'home'
  | 'lesson'
  | 'logs'
  | 'ask'
  | 'alt'
  | 'cases'
  | 'readouts'
  | 'changes'
  | 'seen'
  | 'source'
  | 'variations'
  | 'what-if-after'
  | 'client-names'
  | 'watched'
  | 'asked'
  | 'answers'
  | 'answered'
  | 'deciding'
  | 'comment'
  | 'others'
  | 'puzzle'
  | 'claim'
  | 'task'
  | 'goal'
  | 'allow'
  | 'clue'
  | 'solve'
  | 'point'
  | 'impossible',
  string
> &
  Record<
    | 'playing'
    | 'edit'
    | 'figure'
    | 'rerun'
    | 'storyboard'
    | 'story'
    | 'flow'
    | 'replay'
    | 'brief'
    | 'present'
    | 'lanes'
    | 'pointed'
    | 'playable'
    | 'helped',
    boolean | ''
  > & {
    controls: 'all' | 'explore' | 'time' | 'play' | 'steps' | 'none';
    'server-click': 'crash' | 'cut';
    stops: 'say' | 'all';
    analysis: 'auto' | 'all' | 'none';
    reasons: 'cluster' | 'leader' | 'writes' | 'reads';
    drawer: 'space-time';
    theme: 'light' | 'dark' | 'page';
    view:
      | 'workbench'
      | 'cluster'
      | 'logs'
      | 'space-time'
      | 'events'
      | 'reads'
      | 'controls'
      | 'scenario'
      | 'stage';
    dialog: 'help' | 'verdict' | 'branches' | 'export' | 'lessons' | 'scenarios' | 'why';
    tab: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario' | 'inspector';
    pane: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario';
    dock: 'none' | 'controls' | 'inspector';
    group:
      | 'faults'
      | 'clients'
      | 'network'
      | 'timing'
      | 'log'
      | 'reads'
      | 'disk'
      | 'clocks'
      | 'members'
      | 'rules'
      | 'start';
    detail: 'story' | 'messages' | 'everything';
    narration: 'auto' | 'own' | 'none';
    loop: boolean | '';
    panel: 'timeouts' | 'reads' | 'more';
    done: boolean | '';
    hint: boolean | '';
    guess: 'safe' | 'canbelost' | 'willbelost' | 'canarise' | 'cannotarise';
    answer: 'open' | 'checked' | 'told';
    origin: boolean | '';
    pastend: boolean | '';
    way: 'log' | 'read-index' | 'lease' | 'leader-local' | 'stale';
  };
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;

const pictureOptions: FirstPictureOptions = {
  scenario: 'leader-crash',
  text: 'raft 1',
  at: '1s',
  theme: 'dark',
  caption: 'A crash',
  stylesheet: 'raft.css',
  textSize: 18,
};
export const page: string[] = [
  styles,
  await firstPicture(),
  await firstPicture(pictureOptions),
  await firstPicture(attributes),
];

const remarkOptions: RemarkRaftOptions = { home: '/raft/', width: 700, theme: 'dark' };
const tree: MarkdownNode = { type: 'root', children: [{ type: 'code', lang: 'raft', value: 'raft 1' }] };
const files: MarkdownFile[] = [
  { path: 'post.md', value: '' },
  { filename: 'post.svx', contents: '' },
];
for (const file of files) await remarkRaft(remarkOptions)(tree, file);
