// Uses what release 0.5.0 added to the package's types. Never change it: users have written such programs.

import type { RaftCommandResult, RaftPlaygroundAttributes } from 'raft-playground';
import { firstPicture } from 'raft-playground/first-picture';

const element = document.createElement('raft-playground');
export const pending: Promise<RaftCommandResult> = element.command('crash S1');
const result = await element.command('crash S2');
export const error: string | null = result && !result.ok ? result.error : null;
export const { ok } = result;
export const logged = { ...result, line: 'crash S2' };
export const results: RaftCommandResult[] = [{ ok: true }, { ok: false, error: 'No leader.' }];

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
  | 'solution',
  string
> & {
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
  dialog: 'help' | 'verdict' | 'branches' | 'export' | 'lessons' | 'scenarios';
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
  panel: 'timeouts' | 'reads';
  done: boolean | '';
  hint: boolean | '';
  guess: 'safe' | 'canbelost' | 'willbelost' | 'canarise' | 'cannotarise';
  answer: 'open' | 'checked' | 'told';
  origin: boolean | '';
  pastend: boolean | '';
  way: 'log' | 'read-index' | 'lease' | 'leader-local' | 'stale';
};
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;
export const picture: string = await firstPicture(attributes);
