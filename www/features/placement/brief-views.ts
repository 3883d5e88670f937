// The parts of the tables that other panels show: the failover in *Timeouts*, and the report on two groups of servers.

import { html, nothing } from 'lit-html';
import type { Sliced } from '../../base/engine/sliced.ts';
import { t } from '../../base/translations/t.ts';
import { nameOf } from '../../diagrams/appearance.ts';
import { isServer } from '../../run/explain/format.ts';
import { tList } from '../../run/explain/in-language.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { failoverVictims } from './experiment.ts';
import { LOSS_SEEDS, type Loss, lossTrials } from './loss-trials.ts';
import { measured, placementWork, type Work } from './measured.ts';
import { atShare, keyOf, leaderIn, type Question, questionAt } from './placement.ts';
import { progressView, tableView } from './table-view.ts';
import { electionsWarning, latencyTable, lossTable, timeText, warningOn } from './tables.ts';

const failoverWork = (question: Question): Work<{ loss?: Loss }> => ({
  key: `failover ${keyOf(question)}`,
  begin() {
    const result: { loss?: Loss } = {};
    function* steps(): Sliced {
      result.loss = yield* atShare(
        0,
        lossTrials(question.cluster, leaderIn(question), failoverVictims(question)),
      );
    }
    return { result, steps: steps() };
  },
});

export function failoverLine({ viewModel: { frame, ui } }: PageProps): unknown {
  const question = questionAt(frame, frame.regions ?? []);
  if (!question) return nothing;
  const { cluster, leaderPlace } = question;
  const lost =
    failoverVictims(question) === leaderPlace.servers ? nameOf(ui, leaderPlace.name) : t('the leader');
  function sentence({ survives, outage }: Loss): string {
    if (!survives) return t('If # is lost, the others elect no working leader.', lost);
    const [median, worst] = [timeText(outage.median.us), timeText(outage.worst.us)];
    return t('If # is lost, no write commits for # (worst of # runs: #).', lost, median, LOSS_SEEDS, worst);
  }
  return measured(failoverWork(question), ({ result: { loss }, refusal }) => {
    const text = loss
      ? `${sentence(loss)} ${electionsWarning(cluster, loss.needlessElections)}`
      : (refusal ?? t('Simulating…'));
    return html`<p class="failover" role="status" aria-busy=${!loss}>${text}</p>`;
  });
}

/** For a cluster without regions, in which the user has put a distance between two groups. */
export function sitesReport(
  { viewModel: { frame } }: PageProps,
  sites: readonly (readonly string[])[],
): unknown {
  const regions = sites.map((members, i) => ({ name: `site${i + 1}`, members: [...members] }));
  const question = questionAt(frame, regions, undefined, ['write']);
  if (!question) return nothing;
  const titleOf = (name: string) =>
    tList(regions.find((one) => one.name === name)?.members.filter(isServer) ?? []);
  return measured(placementWork(question), (progress) => {
    const { heading, columns, rows } = latencyTable(progress.result, titleOf);
    const losses = lossTable(progress.result, titleOf);
    const withoutReads = {
      heading: t('If a site is lost'),
      columns: losses.columns.slice(0, -1),
      rows: losses.rows.map((row) => row.slice(0, -1)),
    };
    const warning = warningOn(progress.result);
    return html`<p>${heading}</p>${tableView({ heading, columns, rows }, 'latencies')}<p>${withoutReads.heading}</p>${tableView(withoutReads, 'losses')}
      ${warning ? html`<p class="warn">${warning}</p>` : nothing}${progressView(progress)}`;
  });
}
