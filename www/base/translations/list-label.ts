// The labels that the list of moves may use.

import type { Label } from './labels.ts';
import type { MOVE_LABELS } from './moves.ts';
import type { RESULT_LABELS } from './results.ts';

type Results = typeof RESULT_LABELS;
export type ListLabel =
  Label | keyof (typeof MOVE_LABELS & Results['Headlines'] & Results['Details'] & Results['Parts']);
