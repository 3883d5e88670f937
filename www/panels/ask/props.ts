// What each part of *Ask the logs* needs to render.

import type { Answered, AskCommand } from '../../state/ask/asking.ts';
import type { PageProps } from '../card.ts';

export interface AskProps extends PageProps {
  readonly answered: Answered;
  readonly command: (command: AskCommand) => void;
}
