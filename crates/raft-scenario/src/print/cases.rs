//! Writes the settings and steps of a scenario with cases.

use super::steps::setting_lines;
use crate::text::spelling::quoted;
use crate::{CaseList, Scenario};

/// Only lines that all cases have are written as shared. So the text stays true to each case after a change of the shown one.
pub(super) fn lines(scenario: &Scenario, cases: &CaseList) -> Vec<String> {
    let (mut settings, mut steps) = (Vec::new(), Vec::new());
    for (case, body) in cases.bodies.iter().enumerate() {
        let (own_settings, own_steps) = match case == cases.shown {
            true => (&scenario.settings, &scenario.steps),
            false => (&body.settings, &body.steps),
        };
        settings.push(setting_lines(own_settings));
        steps.push(own_steps.iter().map(ToString::to_string).collect());
    }
    let shared_settings = common_length(&settings);
    let mut shared_steps = common_length(&steps).min(cases.shared_steps);
    if settings.iter().any(|own| own.len() > shared_settings) {
        let in_header = scenario.steps.iter().take_while(|step| !step.ends_header());
        shared_steps = shared_steps.min(in_header.count());
    }
    let mut lines = settings[0][..shared_settings].to_vec();
    lines.extend_from_slice(&steps[0][..shared_steps]);
    for (case, label) in cases.labels.iter().enumerate() {
        lines.push(case_line(label, case > 0 && case == cases.shown));
        lines.extend_from_slice(&settings[case][shared_settings..]);
        lines.extend_from_slice(&steps[case][shared_steps..]);
    }
    lines
}

pub(crate) fn case_line(label: &str, is_shown: bool) -> String {
    format!("case {}{}", quoted(label), if is_shown { " shown" } else { "" })
}

/// The clients that every case has. A case gets its others by naming them.
pub(super) fn shared_clients(scenario: &Scenario) -> u32 {
    let mut fewest = scenario.clients;
    if let Some(cases) = &scenario.cases {
        for (case, body) in cases.bodies.iter().enumerate() {
            if case != cases.shown {
                fewest = fewest.min(body.clients);
            }
        }
    }
    fewest
}

/// With how many equal lines all lists begin.
fn common_length(lists: &[Vec<String>]) -> usize {
    let is_common = |n: &usize| lists.iter().all(|list| list.get(*n) == lists[0].get(*n));
    (0..lists[0].len()).take_while(is_common).count()
}
