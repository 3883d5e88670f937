// The card of a server: the variables of Figure 2, where they are stored, and what can be done with it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, translatable } from '../../../base/translations/t.ts';
import { PROGRESS_SHAPES } from '../../../diagrams/logs/logs.ts';
import type {
  Frame,
  ProgressFrame,
  ServerFrame,
  TimerFrame,
  TwoPhaseFrame,
} from '../../../generated/engine.ts';
import { standing } from '../../../run/explain/conclusions.ts';
import { capitalized, duration } from '../../../run/explain/format.ts';
import { sentences, tList } from '../../../run/explain/in-language.ts';
import { isInitialEntry } from '../../../run/explain/operation.ts';
import { currentConfiguration, majorities, membership } from '../../../run/explain/quorum.ts';
import { clockError, DISK_FAULT_TEXTS, diskFault } from '../../../run/explain/server-health.ts';
import { neededText } from '../../../run/explain/tallies.ts';
import { singleViewOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import { isSolving, slots } from '../../state/slots.ts';
import { canChangeMembers } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { type Fact, facts } from '../facts.ts';
import { type Item, isPossible, moveItems, operationItems, serverActions } from '../selection-actions.ts';
import { type CardContent, folded, tiles } from './parts.ts';
import { serverLinks } from './server-links.ts';

export function serverCard(server: ServerFrame, props: PageProps): CardContent {
  const { viewModel, state, dispatch } = props;
  const { frame, scenario } = viewModel;
  const { id, up, paused } = server;
  const trouble = diskFault(server, frame);
  const can = serverActions(server, frame);
  const details = html`${server.progress.length > 0 ? sending(server) : nothing}${raftFacts(server, frame)}`;
  const body = html`
    ${up ? nothing : html`<p class="soft">${whatSurvives(server)}</p>`}
    ${paused ? html`<p class="notice">${t('The process is paused. Its timers have no effect, and incoming messages wait.')}</p>` : nothing}
    ${trouble === null ? nothing : html`<p class="notice">${capitalized(t('#.', t(DISK_FAULT_TEXTS[trouble][1])))}</p>`}
    ${server.twoPhase ? facts([...twoPhaseFacts(server, server.twoPhase, frame), storedValues(server)]) : variables(server, dispatch)}
    ${indexes(server)}
    ${slots.authored?.(state) || isSolving(state) ? nothing : serverLinks(id, props)}
    ${can.askWhy.can ? html`<p><button type="button" class="link" @click=${() => dispatch(can.askWhy.does)}>${can.askWhy.label}</button></p>` : nothing}
    ${server.twoPhase ? nothing : singleViewOf(state) ? details : folded(t('Details'), details)}`;
  return {
    title: t('#, #|title', id, standing(server, frame)),
    body,
    ...actionsOf(server, frame, canChangeMembers(state, scenario)),
  };
}

/** At most three actions have a button. Opposites share one. */
function actionsOf(
  server: ServerFrame,
  frame: Frame,
  changesMembers: boolean,
): Pick<CardContent, 'actions' | 'more'> {
  const { id, up, paused } = server;
  const can = serverActions(server, frame);
  const only = (isOffered: boolean, item: Item): Item => ({ ...item, can: isOffered && isPossible(item) });
  const [write, read] = operationItems(frame, id);
  return {
    actions: [
      up ? can.crash : can.restart,
      can.timeout,
      only(!can.timeout.can, paused ? can.resume : can.pause),
      can.splitOff.can ? can.splitOff : can.heal,
    ],
    more: [
      [only(up, can['power-off']), t('Crash, and lose what is not on disk.')],
      [only(can.timeout.can, can.pause), t('Suspend it. Its messages wait.')],
      [can.freeze, t('Suspend it, and stop its clock too.')],
      [only(can.splitOff.can, can.heal), t('Reconnect all servers.')],
      [can.transfer, t('Make this server the leader.')],
      [can.moveAway, t('Add latency to its links.')],
      [only(changesMembers, can.join), t('Let it vote once it has caught up.')],
      [only(changesMembers, can.remove), t('Take it out of the cluster.')],
      [only(up, write), t('Send a client’s write to this server.')],
      [only(up, read), t('Ask this server for its value.')],
      // These come last, because their number changes.
      ...moveItems(id, frame).map((item) => [item, t('Put it on that side of the partition.')] as const),
    ],
  };
}

/** The picture does not show what the entries of `begin` lines write, so their values are left out. */
function storedValues({ state, log }: ServerFrame): Fact {
  const hidden = log.filter(isInitialEntry).map(({ operation }) => operation?.key);
  const shown = state.filter(({ key }) => !hidden.includes(key));
  return [t('values'), shown.map(({ key, value }) => `${key}=${value}`).join(', ') || t('none')];
}

function variables(server: ServerFrame, dispatch: Dispatch): TemplateResult {
  const { id, term, votedFor, lastIndex, syncedIndex, snapshot } = server;
  const disk = server.onDisk ?? server;
  const lag = (inMemory: unknown, onDisk: string | number | null) =>
    inMemory === onDisk
      ? nothing
      : html` <span class="pending">${t('(# on disk)', onDisk ?? t('none'))}</span>`;
  const length = t(lastIndex === 1 ? '1 entry' : '# entries', lastIndex);
  const log =
    lastIndex > (snapshot?.lastIndex ?? 0)
      ? html`<button type="button" class="link" title=${t('Open the last entry')} @click=${() => dispatch({ type: 'entrySelected', server: id, index: lastIndex })}>${length}</button>`
      : length;
  return html`<h3>${t('On disk')}</h3>
    ${tiles([
      ['currentTerm', html`${term}${lag(term, disk.term)}`],
      ['votedFor', html`${votedFor ?? t('none')}${lag(votedFor, disk.votedFor)}`],
      ['log', html`${log}${lag(lastIndex, syncedIndex)}`],
    ])}
    <h3>${t('In memory, lost in a crash')}</h3>
    ${tiles([['commitIndex', server.commitIndex], ['lastApplied', server.lastApplied], storedValues(server)])}`;
}

function twoPhaseFacts(server: ServerFrame, state: TwoPhaseFrame, frame: Frame): Fact[] {
  const { prepared, ballots } = state;
  const locks = prepared.map((one): Fact => {
    const stage = t(one.blocked ? 'blocked' : 'prepared');
    const waiting =
      one.sinceUs === null
        ? stage
        : t('# for #|duration', stage, duration(Math.max(0, frame.atUs - one.sinceUs)));
    const how = one.decision ? t(one.decision) : waiting;
    return [
      t('# locked by', one.key),
      html`<span class="mono">${one.transaction} ${one.text}</span> (${how})`,
    ];
  });
  const own = ballots.map((one): Fact => {
    const all = frame.servers.length;
    const tally = one.committed
      ? t('committed, # of # acknowledged', one.acknowledged.length, all)
      : t('# of # votes', one.votes.length, all);
    return [one.transaction, html`<span class="mono">${one.text}</span>: ${tally}`];
  });
  return [
    ...locks,
    ...own,
    [
      'log',
      server.lastIndex === 0 ? t('empty') : t('# records, # on disk', server.lastIndex, server.syncedIndex),
    ],
    ...timerFact(t('retry timer'), state.reminder, frame),
  ];
}

function raftFacts(server: ServerFrame, frame: Frame): TemplateResult {
  const { role, snapshot, unsynced, transfer, claimedIndex } = server;
  const clock = clockError(server, frame, { drift: t(' pace'), offset: t(' off') });
  const apart = membership(server, frame);
  return facts([
    ...(role === 'follower'
      ? [[t('leader'), server.leader ?? t('unknown|leader')] as const]
      : [[t('votes'), votes(server)] as const]),
    ...(transfer ? [[t('transfers to'), transfer] as const] : []),
    ...(claimedIndex === null ? [] : [[t('relies on'), t('the log through entry #', claimedIndex)] as const]),
    ...(snapshot
      ? [[t('snapshot'), t('up to entry #, term #', snapshot.lastIndex, snapshot.lastTerm)] as const]
      : []),
    [
      t('disk'),
      unsynced === 0
        ? t('all synced')
        : t(unsynced === 1 ? '1 write not synced' : '# writes not synced', unsynced),
    ],
    ...(clock ? [[t('clock'), clock.join(', ')] as const] : []),
    [
      t('cluster'),
      apart === null ? members(server, frame) : t('#; #', t(MEMBERSHIP_TEXTS[apart]), members(server, frame)),
    ],
    ...timerFact(t('election timer'), server.electionTimer, frame),
    ...timerFact(t('heartbeat timer'), server.heartbeatTimer, frame),
  ]);
}

const MEMBERSHIP_TEXTS = {
  learner: translatable('a learner: receives the log, but has no vote'),
  leaves: translatable('will leave with the current membership change'),
  joins: translatable('will join with the current membership change'),
  'not a member': translatable('not a member'),
} as const;

/** The voters and learners that the server knows. For a server that is down, those of the current configuration. */
function members({ configuration }: ServerFrame, frame: Frame): string {
  const { voters, outgoing, learners } =
    configuration.voters.length > 0 ? configuration : currentConfiguration(frame);
  const voting =
    outgoing.length > 0
      ? t('voters # and, until the membership change is complete, #', tList(voters), tList(outgoing))
      : t('voters #', tList(voters));
  return learners.length > 0 ? t('#; learners #', voting, tList(learners)) : voting;
}

/** Which data a server that is down still has. */
const whatSurvives = ({ unpowered, removed, snapshot, lastIndex, syncedIndex }: ServerFrame): string => {
  if (unpowered) return t('The server has no power. Only data synced to disk survives.');
  if (removed) {
    const stopped = t('The server was removed from the cluster, and has stopped.');
    return snapshot ? sentences(stopped, t('Its snapshot records the members that it knew.')) : stopped;
  }
  return syncedIndex < lastIndex
    ? t(
        'The server has crashed. Everything it wrote survives. The end of its log is not synced and would be lost if the power failed.',
      )
    : t('The server has crashed. Everything it wrote survives.');
};

const votes = ({ votes, configuration }: ServerFrame): string => {
  const sets = majorities(configuration, votes, 'election');
  const parts = sets.map(({ counted, voters }) => t('# of #', counted.length, voters.length));
  return t('# (#; #)', tList(votes) || t('none'), tList(parts), neededText(sets));
};

function timerFact(name: string, timer: TimerFrame | null, { atUs }: Frame): Fact[] {
  return timer === null
    ? []
    : [
        [
          name,
          t(
            '# left of #',
            duration(Math.max(0, timer.deadlineUs - atUs)),
            duration(timer.deadlineUs - timer.setUs),
          ),
        ],
      ];
}

/** A card has room for this many followers side by side. */
const FOLLOWERS_IN_ROW = 4;

function indexes({ progress }: ServerFrame): TemplateResult[] {
  const tables = [];
  for (let first = 0; first < progress.length; first += FOLLOWERS_IN_ROW) {
    const followers = progress.slice(first, first + FOLLOWERS_IN_ROW);
    const row = (name: 'nextIndex' | 'matchIndex') =>
      html`<tr><th scope="row">${name}</th>${followers.map((one) => html`<td>${one[name]}</td>`)}</tr>`;
    tables.push(html`<table class="inspect-table follower-indexes">
      <thead><tr><td></td>${followers.map(({ server }) => html`<th scope="col">${server}</th>`)}</tr></thead>
      <tbody>${row('nextIndex')}${row('matchIndex')}</tbody>
    </table>`);
  }
  return tables;
}

function sending({ id, progress }: ServerFrame): TemplateResult {
  const row = ({ server, state, flying }: ProgressFrame) =>
    html`<tr><th scope="row">${server}</th><td title=${`${id} ${t(PROGRESS_SHAPES[state].text)}`}>${t(state)}</td><td>${flying}</td></tr>`;
  return html`<table class="inspect-table">
    <thead><tr><th scope="col">${t('to|column')}</th><th scope="col">${t('state|column')}</th><th scope="col" title=${t('Messages in flight with entries or a snapshot')}>${t('in flight')}</th></tr></thead>
    <tbody>${progress.map(row)}</tbody>
  </table>`;
}
