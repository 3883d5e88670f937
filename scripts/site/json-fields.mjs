// @ts-check
// The fields that `raft` prints with `--json`. reference.long.test.mjs compares them with real output, and writes docs/reference/json.md.

/**
 * @typedef {object} JsonOutput
 * @property {string[]} example the arguments of the example
 * @property {string} per what one object stands for
 * @property {Record<string, string>} fields the meaning of the top-level fields, which also names the fields inside them
 * @property {Record<string, Record<string, string>>} [parts] nested objects that need a table of their own
 * @property {string} [more] fields that only some outputs have
 */

/** @type {Record<string, JsonOutput>} */
export const JSON_OUTPUTS = {
  run: {
    example: ['leader-crash'],
    per: 'scenario, or per [case](../STEPS.md#case) with its label in the field `case`',
    fields: {
      'title fingerprint events messages simulated_us': 'the run and its size',
      limit: 'why it stopped early, or `null`',
      servers:
        '`id`, `status` (`up`, `crashed`, `unpowered`), `role`, `term`, `commit_index`, `last_applied`, `log_len`, `state`',
      violations: "the property as `invariant`, `at_us`, the event's `seq`, `why`",
      linearizable: '`yes`, `no` or `unknown`',
      reads:
        'per read mode: `asked`, `ok`, `failed`, `unknown`, `p50_us`, `p99_us`, `stale`. With fewer than 100 responses, `p99_us` is the maximum.',
      figures: 'the [metrics](#metrics)',
      voters:
        'at the end: `ids`, `needed`, `may_fail` (`null` without a majority), and who is `missing` (`down`, `paused`, `cut-off`, `slow`, `behind`, `disk-full`)',
      problems:
        '`effect` (`no-leader`, `no-progress`, `behind`, `no-answer`, `few-answers`), `first_us`, `times`, their `periods` (`from_us`, `to_us`), `total_us`, `lasts`. `blame` is `lines`, `no-line`, `chance` or `too-long`; `lines` has the cause, and `other_lines` alternative causes. `cause` names the mechanism, or is `unknown`, with its `servers` and `text`. `no-answer` has `clients` and `operations`; `few-answers` has `clients`, `answers` and `answers_without_faults`.',
      violation_causes:
        'the `lines` that lead to the violation of an `invariant` by breaking an assumption of Raft or of its leases, and a `text` that says which',
      remedies:
        '`commands`, `when` to apply them (`start`, `end`, `instead` of a `line`, or `before` it by `before_us`), `result`, `risk` or `null`',
      refused_orders: 'commands that were rejected or had no effect: `at_us`, `command`, `why`',
      longest_leader_change_us:
        "from the loss of a leader, including by a partition or hung disk, to its successor's first commit, or its election if it has nothing to commit. Outages that mostly lacked a majority do not count. Absent if no leader was replaced.",
      without_working_leader_us: 'the total time without a working leader, including the first election',
      not_judged:
        'the open questions: `what` (`answers`, `cause`, `blamed-lines`, `other-seeds`, `other-causes`, `remedies`, `violation-cause`, `violation-remedy`, `may-fail`), `because` (`too-long`, `too-many`), the indexes of their `problems`, and `text`. Check that it is empty before trusting an empty `problems` or `remedies`.',
    },
    more: "If the `begin` logs cannot arise, `impossible_beginning` says why. A scenario with steps adds `steps`, each with its text `step`, `sentence`, `asides`, `from_us`, `to_us`, `failed`, `stops_run` and `outcome`. The outcome is `done`, `won` (with `server`, `term`), `no-winner`, `entry` (`index`, `term`, `copies`, `voters`, `committed`), `read` (`value`, `stale`), `open`, `deposed` (`server`), `halfway`, `holds`, `does-not-hold`, `impossible`, `failed`, `limit` or `not-reached`. `asides` are the things that happened besides, in that order, each followed by advice if there is any. The diagnosis then gives steps as `lines`, and `no-line` if it singles out none. Two-phase commit lacks the last eight fields, and its leader and entry metrics are `null`. It adds `longest_wait_us` for a decision, and each server's `two_phase` (`coordinator`, `participant`, `blocked`).",
    parts: {
      Metrics: {
        'elections elections_won':
          'how often a server became a candidate, and how often leader. Pre-votes do not count.',
        without_leader_us:
          'the time in which no majority followed a running leader. A voter follows from the leader\'s first message until it becomes a candidate or pre-candidate, sees a newer term, stops or pauses. So it still follows an isolated leader; "no working leader" covers that case. A new voter that the leader reaches counts as a follower until it learns that it votes.',
        longest_write_gap_us:
          'the longest time that clients tried to write without success: from the first attempt to the next acknowledgement, or else to the end of the last attempt. Pauses between failed attempts count. `null` if none wrote.',
        committed_entries: 'the highest committed index, no-ops and configurations included',
        'server_messages server_bytes':
          'traffic between servers, sized as for [`bandwidth`](settings.md#network). Forwarded requests and lost messages count; network duplicates do not.',
        'messages_per_entry bytes_per_entry': 'the same per committed entry, or `null`',
        stale_reads: 'the number of stale reads',
      },
    },
  },
  reads: {
    example: ['four-ways-to-read'],
    per: 'scenario',
    fields: {
      'title atUs endUs': 'the scenario, how far it has run, and its end',
      warning: 'why the modes cannot be compared',
      ways: 'one item per [read mode](#a-read-mode)',
    },
    parts: {
      'A read mode': {
        'mode fingerprint atUs': 'the mode and its run',
        cutShort: 'whether the run had too many events',
        'reads writes': 'each with `asked`, `ok`, `failed`, `unknown`, `p50Us` and `p99Us`',
        took: 'a latency histogram, as pairs of lower bound (µs) and count',
        messagesPerRead: 'the mean number of messages for a read',
        promises: 'whether the mode promises linearizable reads',
        'linearizable because': 'whether the history is linearizable, and why not',
        stale: 'the number of stale reads',
        staleReads:
          'the first of them: its `op`, `client`, `key` and `value`, the events that began and ended it (`invoked`, `seq`), and `atUs`. `missed`, `missedText` and `missedUs` describe the write that it missed.',
      },
    },
  },
  judge: {
    example: ['examples/trace/outputs/candidate-without-own-vote.txt'],
    per: 'file',
    fields: {
      'file verdict': 'the file and its [verdict](../TRACES.md#the-verdict)',
      gravity: 'the severity: `violation`, `wrong-step`, `note` or `null`',
      clusters: 'one item per [cluster](#a-cluster)',
      broken_lines: 'malformed lines: `line`, `expected`',
      other_failures: 'the failures of tests without a trace',
      skipped_lines: 'the number of lines from killed servers',
      error: 'why reading ended early, or `null`',
    },
    parts: {
      'A cluster': {
        'name files servers lines': "the test's name, and what belongs to it",
        'verdict gravity': 'as for the file',
        violations:
          'including wrong steps, most severe first: `property`, `gravity`, what a step `rule` requires, the property it `leads_to`, `line`, `why`, `server`, its state `before` and `after`, and the earlier line it `contradicts`',
        safe_steps: '`rule`, `line`, `server`, `sentence`, the `reason` why it is safe, its `cost`',
        'notes gaps': 'the notes as sentences, and those that make the verdict incomplete',
        question: 'a convention that the judge could not detect: `text`, `answers`',
        'checked not_checked': 'what was checked, and each other `property` with what it `needs`',
        failure: '`test`, `line`, `output`, the `state` of all `servers`, `observations`',
      },
    },
  },
  own: {
    example: ['--stage', '1', 'crates/raft-own/src/course/solution.js'],
    per: 'stage',
    fields: {
      'stage title goal': 'the stage',
      'passed missed': 'whether the program passed, and the goals that it missed',
      gravity: 'as in `raft judge`',
      wrongStep:
        "`rule`, `server`, `atUs`, `seq`, `sentence`, `line`, the paper's `demand` and `section`, the `risk`, and `breakRaft` (the rule for `raft hunt --off`); or `null`",
      'mistakes printed': "the program's errors and its output: `server`, `atUs`, `line`, `text`",
      violations: '`property`, `atUs`, `sentence`',
      violationFollows: 'whether the first violation follows from the wrong step',
      notes: '`rule`, `sentence`, `line`, `demand`, `section`, the `reason` why it is safe, and its `cost`',
      'shortestRun link': 'the failing scenario with the program, and with `--link` its link; or `null`',
      remark: 'a message if a passed stage had fewer runs than usual, otherwise `null`',
    },
    more: 'After a missed [deadline](../OWN.md#the-deadline), there is also a `refusal`.',
  },
  sweep: {
    example: ['raft 1;vary servers 3, 5;runs 2;measure leaderless;@1s crash leader;@3s end'],
    per: 'run',
    fields: {
      'case label': 'the number of the case, from 0, and its name',
      'run seed': 'the number of the run, from 0, and its seed',
      'measure values':
        'what was measured. Times are in µs, `availability` in ppm, `messages-per-commit` and `throughput` in thousandths. `null` means `no end`.',
      at: 'when each value began',
      scenario: 'a fingerprint of the scenario',
    },
    more: 'A run can also have `warnings`. With `--merge`, each object is a case, with `count`, `missing`, `min`, `p1` … `p99`, `max`, `mean`, `runs`, `unchecked_runs` (those that name no scenario) and `warnings` (`text`, `runs`).',
  },
  hunt: {
    example: ['--off', 'one-vote'],
    per: 'search',
    fields: {
      'rule file': 'what was searched',
      'property harm scenario': 'what was found, or `null`',
      commands: 'how many commands the search added',
      fewest: 'whether that number is minimal, which is known only for 0 commands',
      plain: 'the shortest run found in which every election, crash and write is a command, if there is one',
      'worlds work first': 'scenarios tried, steps simulated, and steps until the first counterexample',
    },
    more: 'A hunt with `--program` has [other fields](../LIBRARIES.md#json).',
  },
};
