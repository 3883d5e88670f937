// Chooses the form of a figure, and lets each of its pictures read the runs.

import type { SessionView } from '../../../base/engine/engine.ts';
import { type Sliced, seekInSlices } from '../../../base/engine/sliced.ts';
import { withNames } from '../../../diagrams/appearance.ts';
import { type FigurePicture, isPictureName, layersAfter } from '../../../diagrams/show.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { changesIn } from '../../../stage/state/stops/changes.ts';
import type { OpenCase } from './cases.ts';
import type { Divergence } from './divergence.ts';
import { FieldError } from './field-error.ts';
import type { FigureForm, PaintedCase, PaintedStill } from './forms.ts';
import { Lockstep } from './lockstep.ts';
import type { NamedPainting, Painters, PaintRequest } from './painters.ts';
import type { Still } from './storyboard.ts';

export interface Planning {
  readonly session: SessionView;
  readonly cases: readonly OpenCase[];
  readonly scene: Scene;
  readonly painters: Painters;
  readonly errors: Set<string>;
}

export function note(thrown: unknown, errors: Set<string>): void {
  if (!(thrown instanceof FieldError)) throw thrown;
  errors.add(thrown.message);
}

type Request = Omit<PaintRequest, 'layers'> & Pick<FormRequest, 'divergence'>;

interface FormRequest {
  readonly pictures: readonly FigurePicture[];
  /** Empty unless the figure is a storyboard. */
  readonly stills: readonly Still[];
  /** `null` unless it has cases with steps. */
  readonly divergence: Divergence | null;
  /** The playhead's range, if the cases go from stop to stop. */
  readonly lockstepRange: Ui['window'] | null;
}

export function* paintForm(
  planning: Planning,
  { pictures, stills, divergence, lockstepRange }: FormRequest,
  common: Omit<PaintRequest, 'layers'>,
): Sliced<{ form: FigureForm; paintings: NamedPainting[] }> {
  const { session, scene } = planning;
  const request = { ...common, divergence };
  if (stills.length > 0) {
    const painted = yield* paintStills(planning, stills, pictures, request);
    return {
      form: { kind: 'stills', stills: painted },
      paintings: [...new Set(painted.flatMap((one) => one.paintings))],
    };
  }
  if (planning.cases.length > 0) {
    const cases = yield* paintCases(planning, pictures, request);
    const paintings = cases.flatMap((one) => one.paintings);
    if (!divergence || !lockstepRange) return { form: { kind: 'cases', cases }, paintings };
    const lockstep = new Lockstep(divergence, lockstepRange, scene);
    return { form: { kind: 'lockstep', cases, lockstep }, paintings };
  }
  const paintings = yield* paintRun(planning, session, pictures, request);
  return { form: { kind: 'run', scenario: session.scenario() }, paintings };
}

function* paintCases(
  planning: Planning,
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<PaintedCase[]> {
  const caseLabels = planning.cases.map(({ label }) => withNames(request, label));
  const painted: PaintedCase[] = [];
  for (const [i, { label, session, sharedSteps }] of planning.cases.entries()) {
    yield* seekInSlices(session, planning.session.atUs());
    const ofCase = { ...request, caseLabel: withNames(request, label), caseLabels, isFirstCase: i === 0 };
    painted.push({
      label,
      session,
      sharedSteps,
      scenario: session.scenario(),
      paintings: yield* paintRun(planning, session, pictures, ofCase),
    });
  }
  return painted;
}

function* paintStills(
  planning: Planning,
  stills: readonly Still[],
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<PaintedStill[]> {
  const painted: PaintedStill[] = [];
  for (const session of new Set(stills.map((still) => still.session))) {
    const own = stills.filter((still) => still.session === session);
    const ofRun = {
      ...request,
      stills: own.map(({ frame }) => frame),
      allStills: stills.map(({ frame }) => frame),
      stillBefore: own[0]?.previous,
    };
    const paintings = yield* paintRun(planning, session, pictures, ofRun);
    for (const still of own) painted.push({ ...still, paintings });
  }
  return painted;
}

function* paintRun(
  { scene, painters, errors }: Planning,
  session: SessionView,
  pictures: readonly FigurePicture[],
  request: Request,
): Sliced<NamedPainting[]> {
  const paintings: NamedPainting[] = [];
  const changesAt = changesIn(session, { ...request, scene, pictures });
  for (const name of pictures) {
    const paint = painters.get(name)?.paint;
    if (!paint || paint === 'table') continue;
    try {
      const layers = isPictureName(name) ? layersAfter(name, scene.pictures ?? []) : [];
      const started = paint(session, scene, { ...request, layers, changesAt });
      paintings.push({ ...('draw' in started ? started : yield* started), name });
    } catch (thrown) {
      note(thrown, errors);
    }
  }
  if (scene.readouts?.length && painters.paintReadouts)
    paintings.push({
      ...(yield* painters.paintReadouts(session, scene.readouts, request.range.toUs)),
      name: 'readouts',
    });
  return paintings;
}
