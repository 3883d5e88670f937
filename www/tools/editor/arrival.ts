// Finds the text with which the editor opens: that of the history entry, a link, an example, or the latest draft.

import { figureFields } from '../../app/link-opener.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { type Engine, engine, isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import { openLink } from '../../run/scenario/links.ts';
import { scenarioErrors } from '../../stage/controller/scenario-errors.ts';
import { figureSceneOf, figureTextOf } from '../../stage/scene/figure-link.ts';
import { hasPuzzle, isFigure, readScene, withDefaults, writeScene } from '../../stage/scene/scene.ts';
import { fieldsIn } from '../../stage/scene/url.ts';
import { query } from '../../stage/shell/address.ts';
import { noticeOf } from '../../stage/state/problems.ts';
import { surveyRun } from '../../stage/state/run-survey.ts';
import { commentsOf } from './address.ts';
import {
  asDraft,
  type EditorEntry,
  editorHistory,
  type SavedDraft,
  savedDrafts,
  unsavedDrafts,
} from './drafts.ts';
import { exampleText, FIRST_EXAMPLE, namedText } from './examples.ts';
import { entryBeforeReload, readTabEntry } from './tab-entry.ts';
import { variationOf } from './variation.ts';

export interface Arrival extends EditorEntry {
  /** Where the link's playhead was. */
  readonly atUs?: number | undefined;
  /** The lines that were added to an author's text, from 1. */
  readonly newLines?: readonly number[];
  /** What is wrong with the address. */
  readonly notice?: string;
}

const WITHOUT_CHANGES =
  'This text lacks a reader’s changes. To keep them, open the link without “?editor”, and choose Edit this figure.';

/** `isFirst` is false if the editor already has a text. */
export async function arrival(isFirst: boolean): Promise<Arrival> {
  const entry = (isFirst && entryBeforeReload()) || editorHistory.state;
  if (entry) return entry.key === undefined && (await isCutLink()) ? { ...entry, notice: cutOff() } : entry;
  if (location.hash !== '')
    return linked(location.hash, query()).catch((thrown) => ({ ...latest(), notice: messageOf(thrown) }));
  const name = query().get('editor');
  if (!name) return latest();
  return namedText(name).then(
    (text) => (text ? { text } : { ...latest(), notice: `There is no example “${name.slice(0, 40)}”.` }),
    (thrown) => ({ ...latest(), notice: messageOf(thrown) }),
  );
}

const cutOff = (): string => noticeOf({ type: 'linkCutOff' });

async function isCutLink(): Promise<boolean> {
  const opened = await openLink(await engine(), location.hash).catch(() => null);
  return opened?.isWhole === false;
}

/** What the tab has worked on last, or else the newest draft. */
function latest(): EditorEntry {
  const left = readTabEntry()?.entry;
  if (left?.isUnsaved) return left;
  const drafts = savedDrafts();
  const own = drafts.find(({ key }) => key === left?.key);
  if (own) return { ...left, text: own.text };
  const [unsaved] = unsavedDrafts();
  if (unsaved) return unsaved;
  if (drafts[0]) return { text: drafts[0].text, key: drafts[0].key };
  const isUnedited = left && left.key === undefined; // otherwise its draft was deleted
  return isUnedited ? left : { text: exampleText(FIRST_EXAMPLE) ?? '' };
}

/** A pasted link becomes a draft at once, as a pasted text does. Rejects if it has no scenario. */
export const pastedEntry = async (fragment: string): Promise<Arrival> =>
  asDraft(await linked(fragment, new URLSearchParams()));

async function linked(fragment: string, parameters: URLSearchParams): Promise<Arrival> {
  const opened = await openLink(await engine(), fragment);
  if (!opened?.text) throw new Error(noticeOf({ type: 'noScenarioInLink' }));
  const fields = fieldsIn(parameters, opened.notes);
  const { stated } = readScene(fields);
  const atUs = stated.history?.seenUs ?? stated.atUs;
  const { text: run, isWhole } = opened;
  if (
    parameters.has('steps') &&
    isWhole &&
    scenarioErrors(run).length === 0 &&
    !hasSteps(parseScenario(run))
  ) {
    const played = { run, untilUs: Math.max(atUs ?? 0, surveyRun(run, 0).settledUs) };
    return { text: run, source: { form: 'pending', played } };
  }
  const text =
    isFigure(withDefaults(stated)) || hasPuzzle(stated)
      ? figureTextOf(run, figureFields(new Map(), fields, true, false))
      : run;
  const variation = isWhole && (await variationOf(text, stated.variations));
  if (variation) return { text: variation };
  const draft = draftWithSameLink(await engine(), text);
  return {
    text: draft?.text ?? text,
    key: draft?.key,
    atUs,
    ...(stated.history?.changes && { notice: WITHOUT_CHANGES }),
    ...(!isWhole && { notice: cutOff() }),
  };
}

/** The draft that a link was made from. A link without comments, such as one from the stage, also finds a draft that has some. */
function draftWithSameLink({ linkOf }: Pick<Engine, 'linkOf'>, text: string): SavedDraft | undefined {
  const fieldsOf = (one: string) => JSON.stringify([...writeScene(figureSceneOf(one))]);
  const comments = commentsOf(text).join('\n');
  return savedDrafts().find((draft) => {
    if (comments !== '' && commentsOf(draft.text).join('\n') !== comments) return false;
    try {
      return linkOf(draft.text) === linkOf(text) && fieldsOf(draft.text) === fieldsOf(text);
    } catch (thrown) {
      if (isRefusal(thrown)) return false; // an invalid text has no link
      throw thrown;
    }
  });
}
