// The frame of *More…* with its search field, which takes the keys while the rest is still loading.

import { html, type TemplateResult } from 'lit-html';
import { belongsToInputMethod } from '../../../base/browser/input-method.ts';
import { t } from '../../../base/translations/t.ts';
import type { PageProps } from '../card.ts';
import { withPart } from '../on-demand.ts';
import { panelFrame } from '../stage/panel-frame.ts';
import { MORE } from './load.ts';

export function morePanel(props: PageProps): TemplateResult {
  const edit = ({ target }: Event) =>
    props.dispatch({ type: 'fieldEdited', name: 'find', value: (target as HTMLInputElement).value });
  const content = html`<div class="more-search" role="search">
      <input type="search" class="field" aria-label=${t('Find a move, fault or setting')} placeholder=${t('Find: slow disk, reply lost, clock…')}
        autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="search" .value=${props.state.fields.find ?? ''} @input=${edit}
        @keydown=${toResults} />
    </div>
    ${withPart(MORE, ({ moreContent }) => moreContent(props))}`;
  return panelFrame(
    props,
    { panel: 'more', label: t('More…'), look: 'more-panel', field: '[type=search]' },
    content,
  );
}

/** Enter does not act at once, because the first result may be a fault that the visitor did not mean. */
async function toResults(event: KeyboardEvent): Promise<void> {
  if ((event.key !== 'Enter' && event.key !== 'ArrowDown') || belongsToInputMethod(event)) return;
  event.preventDefault();
  const field = event.target as HTMLInputElement;
  const query = field.value;
  const more = await MORE.load().catch(() => null); // the placeholder reports a failure
  // While the results load, the visitor may type on, or move the focus.
  const hasFocus = (field.getRootNode() as ShadowRoot).activeElement === field;
  if (hasFocus && field.value === query) more?.focusFirstControl(field);
}
