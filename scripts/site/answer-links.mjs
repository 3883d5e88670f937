// @ts-check
// Where an answer leads: related questions, its lesson and scenario, and its rule.

import { readdirSync, readFileSync } from 'node:fs';
import { Stop } from '../tasks/shell.mjs';
import { itemsOf, lessonGroups, scenarioGroups } from './catalog.mjs';

/** @import { Answer } from './answers.mjs' */

/**
 * @typedef {object} LinkGroup
 * @property {string} heading
 * @property {{ before?: string, text: string, url: string | null }[]} links
 */

/** @typedef {typeof import('../../www/generated/rules.ts').RULES} Rules */

/** The state machine applies `client-session`, and the core all other rules. */
const SOURCES = ['crates/raft-playground-core/src', 'crates/raft-sim/src'];

/** Without one of these rules, bad luck alone violates safety, so Break Raft has no commands to ask for. */
const BROKEN_BY_LUCK = ['one-vote', 'count-voters-once'];

/**
 * Returns the links of each answer by its slug. Throws if one would be dead.
 *
 * @type {(answers: Answer[], rules: Rules, repository: string | null) => Map<string, LinkGroup[]>}
 */
export function linksOfAnswers(answers, rules, repository) {
  const targets = {
    answer: answers.map(({ slug, title }) => ({ name: slug, title })),
    lesson: itemsOf(lessonGroups()),
    scenario: itemsOf(scenarioGroups()),
  };
  const places = placesOfRules();
  const all = new Map();
  for (const { slug, related, lesson, scenario, fieldLines } of answers) {
    /** @type {(kind: keyof typeof targets, name: string) => string} */
    const titleOf = (kind, name) => {
      const target = targets[kind].find((one) => one.name === name);
      const line = fieldLines[kind === 'answer' ? 'related' : kind];
      if (!target) throw new Stop(`questions/${slug}.md:${line}: there is no ${kind} "${name}".`);
      return target.title;
    };
    /** @type {LinkGroup[]} */
    const groups = [
      {
        heading: 'Related questions',
        links: related.map((name) => ({ text: titleOf('answer', name), url: `${name}.html` })),
      },
      {
        heading: 'Try it',
        links: [
          { before: 'Lesson: ', text: titleOf('lesson', lesson), url: `../?lesson=${lesson}` },
          { before: 'Scenario: ', text: titleOf('scenario', scenario), url: `../?scenario=${scenario}` },
        ],
      },
    ];
    const rule = rules.find(([name]) => name === slug);
    if (rule) groups.push(ruleLinks(rule, places, repository));
    all.set(slug, groups);
  }
  return all;
}

/** @typedef {Map<string, { file: string, line: number }>} Places */

/** @type {(rule: Rules[number], places: Places, repository: string | null) => LinkGroup} */
function ruleLinks([name, , property], places, repository) {
  const place = places.get(name);
  if (!place) throw new Stop(`No file in ${SOURCES.join(' or ')} applies the rule ${name}.`);
  const { file, line } = place;
  // An answer offers no challenge if the harm is only an outage.
  const challenge =
    property === 'Progress' || BROKEN_BY_LUCK.includes(name)
      ? []
      : [{ text: 'Break it yourself', url: `../?break=${name}&challenge` }];
  return {
    heading: 'This rule',
    links: [
      {
        before: 'Protects ',
        text: property.replace(/\B[A-Z]/g, ' $&'),
        url: '../docs/verification.html#properties',
      },
      {
        before: 'In the code: ',
        text: `${file.split('/src/')[1]}:${line}`,
        url: repository && `${repository}/blob/HEAD/${file}#L${line}`,
      },
      ...challenge,
      { text: 'Search for other counterexamples', url: `../?break=${name}&shortest` },
    ],
  };
}

/** @returns {Places} by the name of the rule */
function placesOfRules() {
  const places = new Map();
  for (const folder of SOURCES) {
    for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
      if (!name.endsWith('.rs') || name === 'rules.rs') continue;
      const file = `${folder}/${name}`;
      for (const [i, text] of readFileSync(file, 'utf8').split('\n').entries()) {
        for (const [, variant = ''] of text.replace(/\/\/.*/, '').matchAll(/\bRule::(\w+)/g)) {
          const rule = variant.replace(/\B[A-Z]/g, '-$&').toLowerCase();
          if (!places.has(rule)) places.set(rule, { file, line: i + 1 });
        }
      }
    }
  }
  return places;
}
