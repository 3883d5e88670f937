// The button that plays and pauses. A figure has it without the other playback controls.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { labelOf } from '../../diagrams/appearance.ts';
import { slots } from '../state/slots.ts';
import type { PageProps } from './card.ts';
import { icons } from './icons.ts';

export interface Play {
  readonly label: string;
  readonly icon: TemplateResult;
  readonly key?: string | undefined;
  readonly press: () => void;
  readonly isDisabled?: boolean;
}

export const toggleButton = ({ label, icon, key, press, isDisabled }: Play): TemplateResult =>
  html`<button type="button" class="tool" aria-label=${label} title=${key ? `${label} (${key})` : label}
    ?disabled=${isDisabled} @click=${press}>${icon}</button>`;

interface PlayOptions extends Partial<Pick<Play, 'press'>> {
  /** Whether playing starts the run again. */
  readonly isAtEnd?: boolean;
}

export const playButton = (props: PageProps, options?: PlayOptions): TemplateResult =>
  toggleButton(playOf(props, options));

export function playOf(
  { viewModel: { ui }, state, dispatch }: PageProps,
  { isAtEnd, press = () => dispatch({ type: 'playToggled' }) }: PlayOptions = {},
): Play {
  const [label, icon] = state.scene.playing
    ? [labelOf(ui, 'Pause'), icons.pause]
    : isAtEnd
      ? [labelOf(ui, 'Play again'), icons.again]
      : [labelOf(ui, 'Play'), icons.play];
  // A figure may have another language.
  const key = slots.authored?.(state) ? undefined : t('Space');
  return { label, icon, key, press, isDisabled: state.phase === 'loading' };
}
