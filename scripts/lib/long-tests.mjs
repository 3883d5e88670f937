// @ts-check
// The tests that `npm test` skips, and that `npm run test:slow -- long` runs. Both use these lists, so no test can fall between them.
// A plain `cargo test` or `npx vitest run` skips nothing.

/** Parts of the names of Rust tests. Each crate and each command of `raft` keeps tests in `npm test`. */
export const LONG_RUST_TESTS = [
  // Programs and libraries, with many variants of each mistake
  'own::a_mistake_names_',
  'own::deadline::',
  'own::departures::',
  'own::interrupted::',
  'own::library::a_library_',
  'own::library::a_panic_',
  'own::library::an_adapter_that_',
  'own::library::progress_is_',
  'own::library_disk::',
  'own::library_progress::',
  'own::piped::a_recording_',
  'own::piped::the_rust_example_',
  'own::referee::',
  'runs::who_watches_',
  // Oracles and model checkers
  'diagnosis_oracle::',
  'every_missing_rule_leads_',
  'every_run::',
  'inspect_oracle::',
  'no_property_is_violated_within_',
  'numbers::',
  'tests::built_in::',
  // Many or long runs
  'a_branch_with_too_many_events_',
  'causes::a_cause_that_',
  'causes::a_run_that_is_too_long_',
  'causes::an_overload_',
  'diagnosis::a_follower_that_',
  'diagnosis::no_time_',
  'fault_model::',
  'figure_16::',
  'hostile::a_session_',
  'hunt::figure_8_',
  'planted::',
  'progress::no_quiet_',
  'unexplained::',
  // Many processes
  'examples::',
  'judge::the_examples_',
  'pictures::a_post_can_be_edited_',
  'pictures::flags_choose_',
];

/** Files of unit tests that play whole lessons, stories or searches, or that build the website. */
export const LONG_UNIT_TESTS = [
  'scripts/test/side-by-side.test.mjs',
  ...[
    'break',
    'export',
    'front-page',
    'lesson-questions',
    'lesson-tasks',
    'long-work',
    'main-controls',
    'motion',
    'own-deadline',
    'own-programs',
    'pace',
    'read-reasons',
    'run',
    'sequence',
    'shown',
    'steps',
    'timing-checks',
    'walks',
  ].map((name) => `www/test/unit/${name}.test.ts`),
];
