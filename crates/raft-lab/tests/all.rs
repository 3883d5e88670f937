//! The tests of experiments, presets and the diagnosis.

#[path = "../../raft-session/tests/built_in.rs"]
mod built_in;
mod causes;
mod check_quorum;
mod diagnosis;
mod diagnosis_oracle;
mod equivalent_faults;
mod experiments;
mod histories;
mod no_effect;
mod planted;
mod progress;
mod real_clusters;
mod remedies;
mod sentence_oracle;
mod sweep;
mod systems;
mod unexplained;
mod violation_causes;
