// Uses what release 0.8.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';
import { firstPicture } from 'raft-playground/first-picture';

declare const given: { stops: 'say' | 'all'; dialog: 'why' };
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;

export const html: string = await firstPicture({ scenario: 'leader-crash', textSize: 18 });
