// What each part of *Ask the logs* needs to render.

import type { PageProps } from '../../../stage/panels/card.ts';
import type { Answered, AskCommand } from '../state/asking.ts';

export interface AskProps extends PageProps {
  readonly answered: Answered;
  readonly command: (command: AskCommand) => void;
}
