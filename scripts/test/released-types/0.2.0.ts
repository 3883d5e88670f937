// Uses what release 0.2.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes, RaftPlaygroundElement } from 'raft-playground';
import { type FirstPictureOptions, firstPicture, styles } from 'raft-playground/first-picture';

const element: RaftPlaygroundElement = document.createElement('raft-playground');
element.currentTime += 100;
export const isPaused: boolean = element.paused;
export const calls: Promise<void>[] = [
  element.play(),
  element.pause(),
  element.seek(600),
  element.command('crash S1'),
];

const options: FirstPictureOptions = {
  scenario: 'leader-crash',
  text: 'raft 1',
  at: '1s',
  theme: 'dark',
  caption: 'A crash',
  stylesheet: 'raft.css',
};
export const page: string[] = [styles, await firstPicture(), await firstPicture(options)];

declare const given: Record<
  'scenario' | 'src' | 'link' | 'at' | 'speed' | 'caption' | 'poster' | 'home' | 'lesson',
  string
> & {
  view: 'cluster' | 'logs' | 'space-time' | 'events' | 'reads' | 'controls' | 'scenario' | 'stage';
  controls: 'all' | 'time' | 'play' | 'none';
  playing: boolean | '';
  theme: 'light' | 'dark';
  edit: boolean | '';
};
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;

const command = element.command('heal');
export const done: Promise<void> = command;
