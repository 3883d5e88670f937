// The pictures that a scene's `show` chooses. They load on demand, because the usual stage needs only the cluster and its logs.

import type { TemplateResult } from 'lit-html';
import type { Picture } from '../../../diagrams/show.ts';
import type { PageProps } from '../card.ts';
import { styled, withPart } from '../on-demand.ts';

const drawing = styled(() => import('../../../features/lessons/view/pictures.ts'));

export const drawChosen = (props: PageProps, pictures: readonly Picture[]): TemplateResult =>
  withPart(drawing, ({ chosenPictures }) => chosenPictures(props, pictures));
