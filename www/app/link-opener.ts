// Opens a run in a scene, from a URL or from attributes, and tells the reader if the page does not show what the sender saw.

import { isRefusal } from '../base/engine/engine.ts';
import { prepareInSlices } from '../base/engine/prepare.ts';
import { isMoveByMove, startUsOf } from '../base/engine/scenario.ts';
import { followPlayhead } from '../diagrams/geometry.ts';
import { DEFAULT_SCENARIO, loadedText, OPENING, scenarioText } from '../run/scenario/catalog.ts';
import { fetchText } from '../run/scenario/fetch-text.ts';
import { LONGEST_TEXT } from '../run/scenario/link-compression.ts';
import type { LinkNotes } from '../run/scenario/link-format.ts';
import { FIRST_RELEASE, hasFork, isRunOf, openLink, playsToEnd } from '../run/scenario/links.ts';
import type { ServerNames } from '../run/scenario/server-names.ts';
import { helpers } from '../stage/controller/helpers.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import { existsIn, restoreFuture } from '../stage/controller/restore.ts';
import { PATIENCE_MS, type Run } from '../stage/controller/run.ts';
import { FIELDS, type Field } from '../stage/scene/fields.ts';
import { AT_END } from '../stage/scene/formats.ts';
import { requestedScene, type SceneRequest } from '../stage/scene/request.ts';
import {
  hasFigureFields,
  hasPuzzle,
  isFigure,
  isGuided,
  NO_FIGURE,
  playsByDefault,
  readScene,
  type Scene,
  type SceneText,
  type StatedScene,
  withDefaults,
  withEndOf,
} from '../stage/scene/scene.ts';
import { asFigureOfCases, isReadersRun, showsKnownFuture } from '../stage/scene/screen.ts';
import type { UrlParts } from '../stage/scene/url.ts';
import { fieldsIn } from '../stage/scene/url.ts';
import { problem } from '../stage/state/actions.ts';
import { hasRoomForFlow, opensForMoves } from '../stage/state/column.ts';
import { hasGrid } from '../stage/state/flow.ts';
import type { RunHistory } from '../stage/state/history/history.ts';
import { scenarioOf, textsOf } from '../stage/state/history/scenarios.ts';
import { setLanguage, whenLanguageLoads } from '../stage/state/language.ts';
import { invalidField, type Problem } from '../stage/state/problems.ts';
import { recentWindow } from '../stage/state/time-window.ts';
import { FIGURE_TEXT } from './figure-text-code.ts';
import type { Modes } from './modes.ts';
import type { AppStore } from './store.ts';

/** Longer links are refused without reading them. */
const LONGEST_LINK = 4 * LONGEST_TEXT;
const DEFAULT_TEXT = loadedText(DEFAULT_SCENARIO) ?? '';

/** The scenario that runs if the URL names none. */
export type ScenarioSource =
  | { readonly text: string }
  | { readonly src: string }
  | { readonly name: string }
  | { readonly puzzle: string };

export interface Opening extends SceneRequest {
  /** Without one, the current run stays. */
  readonly source?: ScenarioSource;
  /** The figure's text as its author wrote it. A URL has no comments. */
  readonly figure?: string | null;
  /** The host shows the text's warnings itself. */
  readonly hasOwnWarnings?: boolean;
  /** What this tab remembers of the linked run. It takes the place of the link's text and variations. */
  readonly history?: RunHistory | undefined;
}

/** The scenario of an opening, as far as it could be found. */
interface Found {
  readonly text?: string;
  readonly notes?: LinkNotes;
  readonly problem?: Problem;
}

/** A scene that is being restored. */
interface Restoring {
  readonly stated: StatedScene;
  readonly scene: Scene;
  readonly text: string | undefined;
  /** Collects the fields that name something which does not exist. */
  readonly missing: Field<unknown>[];
  isCurrent(): boolean;
}

export class LinkOpener {
  readonly #store: AppStore;
  readonly #run: Run;
  readonly #modes: Modes;
  /** The opening that is under way. A later one ends it. */
  #current: object | null = null;

  constructor(store: AppStore, run: Run, modes: Modes) {
    this.#store = store;
    this.#run = run;
    this.#modes = modes;
  }

  get isBusy(): boolean {
    return this.#current !== null;
  }

  open(opening: Opening): Promise<void> {
    return this.#exclusively(async (isCurrent) => {
      const { apply } = this.#store;
      const { url } = opening;
      const query = new URLSearchParams(url.query);
      const found = url.fragment
        ? await this.#read(url.fragment)
        : await fetched(namedSource(query) ?? opening.source);
      // The stage words each move once, so its labels must come first.
      const lang = query.get('lang') ?? found.notes?.lang;
      if (!this.#store.state.isEmbedded) await (lang ? setLanguage(lang) : whenLanguageLoads());
      const needsCode = found.text !== loadedText(OPENING);
      if (needsCode && !FIGURE_TEXT.value) await FIGURE_TEXT.load().catch(() => {});
      if (!isCurrent()) return;
      const code = FIGURE_TEXT.value;
      const { text, notes = {} } = found;
      const fields = fieldsIn(query, notes);
      const { isEmbedded, layout } = this.#store.state;
      const inText = new Map(code?.textFields(text ?? ''));
      const attributes = new Map([...inText, ...(opening.attributes ?? [])]);
      const names =
        text === undefined ? this.#store.state.written.opened.names : (code?.serverNamesIn(text) ?? []);
      const stated = requestedScene(
        { ...opening, names, isNarrow: layout === 'narrow' },
        isEmbedded,
        fields,
        inText,
      );
      const isLink = url.fragment !== '';
      if (leavesColumnToWidth(url, stated)) apply({ type: 'hostChanged', host: { prefersColumn: null } });
      const isLost = text === undefined && found.problem !== undefined;
      const isLesson = stated.mode?.type === 'lesson'; // it opens its run itself
      // An unreadable link must not cost the reader their run, and the default run must not pass for that of a damaged link.
      const isDamaged = found.problem?.type === 'linkUnreadable' && !isGuided(stated.mode);
      const keepsRun =
        isLost && isLink && found.notes === undefined && (isDamaged || this.#run.session !== null);
      const isResumed = opening.history && isLink && !isLesson && (await this.#resume(opening.history));
      if (!isCurrent()) return;
      const shown = isLost ? DEFAULT_TEXT : text;
      const opens = isResumed || (!keepsRun && this.#openRun(isLesson ? undefined : shown, stated));
      const { others, talk } = stated.history ?? {};
      const hasVariations = isReadersRun({ ...this.#store.state, scene: withDefaults(stated) });
      if (opens && others && hasVariations && !isResumed && !isLost)
        await this.#addVariations(others, talk ?? '');
      if (!isCurrent()) return;
      if (opens) {
        const own = isEmbedded ? attributes : inText;
        const figure =
          opening.figure ?? this.#figureOf(stated, figureFields(own, fields, isLink, isEmbedded));
        apply({ type: 'figureTextOpened', text: figure });
      }
      let moment = isResumed && opening.history ? whereLeft(stated, opening.history) : stated;
      if (opens && leavesColumnToWidth(url, stated) && this.#needsColumn(stated))
        moment = { ...moment, hasFlow: true };
      const missing = opens ? await this.#restore(moment, text, isCurrent) : [];
      if (!isCurrent()) return;
      this.#run.recorder.save(); // the next action may remove the link's question
      const damaged = [
        ...readScene(fields, names).damaged,
        ...missing.filter((field) => fields.has(field.name)),
      ];
      const lineErrors = code?.lineErrorsText(code.readFigureText(text ?? '').errors) ?? '';
      const invalid = `${lineErrors} ${invalidAttributes(attributes, names)}`.trim();
      if (found.problem) apply(problem(found.problem));
      else if (needsCode && !code) apply(problem({ type: 'partNotLoaded' }));
      else if (isLink && !opens && notes.length === undefined) apply(problem({ type: 'linkInvalid' }));
      else if (invalid !== '') apply(problem({ type: 'fieldsInvalid', reason: invalid }));
      else if (damaged.length > 0) apply(problem({ type: 'fieldsDamaged', fields: damaged }));
      if (opens && text !== undefined && isWritten(opening, fields) && !opening.hasOwnWarnings)
        void helpers.warnAuthor?.(text, attributes);
      if ((opens && !found.problem) || found.problem?.type === 'unknownScenario')
        this.#compare(found).catch(() => {}); // the run of a lesson may be no scenario
    });
  }

  /** *Move by move* needs its analysis also on a page that is too narrow to open the column for other links. */
  #needsColumn(stated: StatedScene): boolean {
    const state = { ...this.#store.state, scene: withDefaults(stated) };
    const isClosed = hasGrid(state) && !hasRoomForFlow(state);
    return isClosed && isMoveByMove(this.#run.scenario) && opensForMoves(state);
  }

  /** The text of the figure that has just opened. */
  #figureOf(stated: StatedScene, fields: SceneText): string | null {
    if (!FIGURE_TEXT.value || !isFigure(withDefaults(stated))) return null;
    const { figureTextOf, readFigureText } = FIGURE_TEXT.value;
    // Only a text that was written as a figure keeps its comments and its spelling.
    const { text } = this.#store.state.written;
    return figureTextOf(readFigureText(text).isFigure ? text : this.#run.text, fields);
  }

  /** Shows another scene of the current run. */
  show(stated: StatedScene): Promise<void> {
    return this.#exclusively((isCurrent) => this.#restore(stated, undefined, isCurrent));
  }

  async #exclusively(work: (isCurrent: () => boolean) => Promise<unknown>): Promise<void> {
    this.#current = work;
    const isCurrent = () => this.#current === work;
    await work(isCurrent).catch(this.#run.failed);
    if (!isCurrent()) return;
    this.#current = null;
    this.#store.apply({ type: 'linkOpened' });
  }

  async #read(fragment: string): Promise<Found> {
    if (fragment.length > LONGEST_LINK) return { problem: { type: 'linkTooLong' } };
    try {
      const opened = await openLink(this.#run.engine, `#${fragment}`);
      if (opened === null) return { problem: { type: 'noScenarioInLink' } };
      const { text, notes, isWhole, isTextCut = false } = opened;
      if (text === '') return { notes, problem: { type: 'unknownScenario', name: notes.scenario ?? '' } };
      if (text.length > LONGEST_TEXT) return { problem: { type: 'linkTooLong' } };
      const found: Found = { text, notes, ...(!isWhole && { problem: { type: 'linkCutOff' } }) };
      if (!hasFork(text) || (isWhole && notes.figure)) return found;
      if (!isTextCut && playsToEnd(text))
        return isWhole ? found : { ...found, notes: { view: 'stage', ...notes } };
      const repaired = await (await import('../stage/controller/damaged-moves.ts')).repairedRun(
        text,
        isTextCut,
      );
      // The link's moment and its answer are about moves that are gone.
      return repaired ? { ...repaired, notes: { view: 'stage' } } : found;
    } catch (thrown) {
      return { problem: { type: 'linkUnreadable', reason: (thrown as Error).message } };
    }
  }

  /** Returns false if the text has errors. */
  #openRun(text: string | undefined, stated: StatedScene): boolean {
    const run = this.#run;
    if (text === undefined && run.session === null) run.open(DEFAULT_TEXT);
    const splitsCases = isReadersRun({ ...this.#store.state, scene: withDefaults(stated) });
    return text === undefined || run.open(text, { splitsCases });
  }

  /** Returns to a run of this tab. Returns false if that fails, as when another release has stored it. */
  async #resume(history: RunHistory): Promise<boolean> {
    const run = this.#run;
    try {
      for (const text of textsOf(history)) {
        await prepareInSlices(text);
        scenarioOf(text);
      }
    } catch (thrown) {
      if (isRefusal(thrown) || thrown instanceof TypeError) return false; // a TypeError means offline
      throw thrown;
    }
    while (run.work) await run.work;
    // Like any other run, it is at its start until the link names its moment.
    run.showHistory(history, startUsOf, false);
    while (run.work) await run.work;
    return true;
  }

  async #addVariations(field: string, talk: string): Promise<void> {
    const code = await this.#historyCode();
    if (code) await this.#run.inSlices(code.addLinkedVariations(field, talk, this.#store, this.#run));
  }

  async #historyCode(): Promise<typeof HISTORY.value> {
    const code = HISTORY.value ?? (await HISTORY.load().catch(() => null));
    if (code === null) this.#store.apply(problem({ type: 'partNotLoaded' }));
    return code;
  }

  /** Returns the fields that name something which this run or lesson does not have. */
  async #restore(
    given: StatedScene,
    text: string | undefined,
    isCurrent: () => boolean,
  ): Promise<Field<unknown>[]> {
    const { apply } = this.#store;
    const run = this.#run;
    // A run that is played move by move waits for the next move. A talk and a built-in scenario wait for the first one.
    const waits =
      text !== undefined &&
      isMoveByMove(run.scenario) &&
      !isFigure(withDefaults(given)) &&
      given.atUs === undefined;
    const isPrepared = given.isPresenting || this.#store.state.preset !== null;
    const waitsUs = isPrepared ? (run.scenario.fork?.atUs ?? 0) : AT_END;
    const timed = withEndOf(
      waits ? { ...given, atUs: waitsUs, playing: false } : given,
      () => run.session?.scenario().endUs ?? 0,
    );
    const stated = asFigureOfCases(timed, () => Boolean(run.session?.scenario().cases));
    const scene = withDefaults(stated);
    const missing: Field<unknown>[] = [];
    const restoring = { stated, scene, text, missing, isCurrent };
    while (run.work) await run.work;
    if (!isCurrent()) return [];
    apply({ type: 'sceneEntered', scene });
    const hasArrived = await (scene.mode.type === 'lesson'
      ? this.#enterLesson(restoring)
      : this.#enterRun(restoring));
    if (!hasArrived || !isCurrent() || run.session === null) return missing;

    const { mode: _, atUs: __, history: ___, ...rest } = stated;
    const isMissing = scene.selection !== null && !existsIn(run.session, scene.selection);
    if (isMissing) missing.push(FIELDS.common.selection);
    const { view } = scene;
    const isPartMissing = this.#store.state.problem?.type === 'partNotLoaded';
    const { prefersStill, figure } = this.#store.state;
    const isAtStop = figure?.plan.hasStopButtons && stated.history?.seenUs !== undefined;
    const playing = scene.playing && !prefersStill && !figure?.isChanged && !isAtStop;
    apply({
      type: 'sceneChanged',
      changes: {
        ...rest,
        view,
        playing,
        ...(isMissing && { selection: null }),
        ...(isPartMissing && NO_FIGURE),
      },
    });
    const recent = stated.window || scene.playing ? null : recentWindow(this.#store.state);
    if (recent) apply({ type: 'windowMoved', ...recent });
    if (playing && run.session.isOver()) run.seek(startUsOf(run.session.scenario())); // as *Play* does
    return missing;
  }

  /** A lesson opens its run and finds its step itself. The link's moment is within that step. */
  async #enterLesson(restoring: Restoring): Promise<boolean> {
    await this.#restoreMode(restoring);
    const hasArrived = restoring.isCurrent() && (await this.#goToMoment(restoring));
    if (hasArrived && restoring.isCurrent()) this.#modes.moved();
    return hasArrived;
  }

  /** The other modes are about the moment of the link, so that comes first. */
  async #enterRun(restoring: Restoring): Promise<boolean> {
    const { stated, scene, isCurrent } = restoring;
    const hasArrived = await this.#goToMoment(restoring);
    await this.#restoreMode(restoring);
    // The window has followed the playhead to just before the link's time.
    if (hasArrived && isCurrent() && stated.history?.seq && scene.atUs > 0 && !scene.clip)
      this.#store.apply({
        type: 'sceneChanged',
        changes: { window: followPlayhead(scene.window, scene.atUs, false) },
      });
    return hasArrived;
  }

  async #restoreMode({ stated, text, missing, isCurrent }: Restoring): Promise<void> {
    for (const controller of await this.#modes.load())
      if (isCurrent()) missing.push(...(await controller.restore(stated, text)));
  }

  /** Returns whether the playhead got there. */
  async #goToMoment({ stated, scene, missing, isCurrent }: Restoring): Promise<boolean> {
    const run = this.#run;
    const { seq, isPastEnd, knownUs } = stated.history ?? {};
    const atUs = seq ? Math.max(0, scene.atUs - 1) : scene.atUs; // from there it goes event by event
    const options = { patienceMs: PATIENCE_MS, isPastEnd: isPastEnd === true };
    const journey = stated.atUs === undefined && !scene.clip ? 'arrived' : await run.goTo(atUs, options);
    if (journey === 'gave up') this.#store.apply(problem({ type: 'momentTooFar' }));
    if (journey !== 'arrived') return false;
    if (isCurrent() && knownUs) await restoreFuture(knownUs, run);
    if (isCurrent() && knownUs && showsKnownFuture(this.#store.state)) {
      run.recorder.saw(knownUs);
      run.recorder.save();
    }
    const { history = {} } = stated;
    const code = history.branchName || history.otherBranch ? await this.#historyCode() : null;
    if (isCurrent() && code?.restoreComparison(history, this.#store, run) === false)
      missing.push(FIELDS.history.otherBranch);
    const events = seq || history.evidenceOf ? await this.#historyCode() : null;
    if (!isCurrent()) return true;
    if (events) missing.push(...events.restoreEvent(stated, this.#store, run));
    run.moved();
    return true;
  }

  /** Compares the run's fingerprint with the link's. If they differ, says so. */
  async #compare({ text, notes = {} }: Found): Promise<void> {
    const { is = '', by = FIRST_RELEASE } = notes;
    const { engine, text: shown } = this.#run;
    const { apply } = this.#store;
    if (!/^[\da-f]{4,16}$/.test(is)) return;
    const differs =
      text === undefined ? by !== engine.version() : (await isRunOf(engine, text, is)) === false;
    if (!differs || this.#run.text !== shown) return;
    apply(problem({ type: 'runDiffers', theirs: by, ours: engine.version() }));
  }
}

/** A link to free play without the field `flow` has its column open if the page is wide, whatever the visitor prefers. */
function leavesColumnToWidth({ query, fragment }: UrlParts, stated: StatedScene): boolean {
  const parameters = new URLSearchParams(query);
  const namesRun = fragment !== '' || ['scenario', 'edit', 'view'].some((name) => parameters.has(name));
  const isFreePlay = withDefaults(stated).mode.type === 'play' && !hasPuzzle(stated) && !stated.isPresenting;
  return namesRun && isFreePlay && stated.hasFlow === undefined;
}

/** Whether an author has written the text. Nobody can change a built-in scenario, or the run that a link has recorded. */
function isWritten({ url, source }: Opening, fields: SceneText): boolean {
  if (url.fragment !== '') return fields.has('figure');
  return !new URLSearchParams(url.query).get('scenario') && source !== undefined && !('name' in source);
}

/** The URL does not follow playback, and cannot be updated once the reader has left its entry. The run's history knows where they were. */
function whereLeft(stated: StatedScene, { present: { atUs } }: RunHistory): StatedScene {
  if (withDefaults(stated).mode.type !== 'play' || atUs === (stated.atUs ?? 0)) return stated;
  return { ...stated, atUs, history: { ...stated.history, seq: null, isPastEnd: true } };
}

const hasAuthor = (scene: Scene): boolean => isFigure(scene) || hasFigureFields(scene);

/** The fields for a figure's text. A link plays unless it says otherwise, and a text only if it says so. */
export function figureFields(
  own: SceneText,
  linked: SceneText,
  isLink: boolean,
  isEmbedded: boolean,
): SceneText {
  const fields = new Map([...own, ...linked]);
  const { stated } = readScene(linked);
  const mayPlay = readScene(own).stated.playing ?? (!isEmbedded && (isLink || linked.size > 0));
  if (mayPlay && (stated.playing ?? playsByDefault(withDefaults(stated)))) fields.set('playing', '');
  else fields.delete('playing');
  return fields;
}

/** The message about a figure's invalid attributes. Other elements ignore theirs, as HTML does. */
export function invalidAttributes(attributes: SceneText, names: ServerNames): string {
  const { stated, damaged } = readScene(attributes, names);
  return attributes.has('show') || hasAuthor(withDefaults(stated)) ? damaged.map(invalidField).join(' ') : '';
}

function namedSource(query: URLSearchParams): ScenarioSource | null {
  const [name, puzzle] = [query.get('scenario'), query.get('puzzle')];
  if (puzzle) return { puzzle };
  return name ? { name } : null;
}

async function fetched(source: ScenarioSource | undefined): Promise<Found> {
  if (source === undefined) return {};
  try {
    if ('name' in source) {
      const text = await scenarioText(source.name);
      return text === null ? { problem: { type: 'unknownScenario', ...source } } : { text };
    }
    if ('puzzle' in source) {
      const { builtInPuzzle, readBuiltIn } = await import('../features/puzzles/catalog.ts');
      const found = builtInPuzzle(source.puzzle);
      // The puzzle's controller reports an unknown name. The position has no fields, which would put the solution into the address.
      return found ? { text: readBuiltIn(found).position } : {};
    }
    const text = 'src' in source ? await fetchText(source.src) : source.text;
    await prepareInSlices(text);
    return { text };
  } catch (thrown) {
    if ('src' in source) return { problem: { type: 'fileUnreadable', reason: (thrown as Error).message } };
    return { problem: { type: 'scenarioNotLoaded' } };
  }
}
