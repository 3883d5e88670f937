//! Chooses the steps for an act.

use crate::acts::{Act, Deed};
use crate::draft::{Aim, Distance, Draft};
use crate::wordings::{self, command, step};
use raft_scenario::{Command, StepAction, ToldStep};
use raft_trace::Handling;

/// The most steps that finish one act. Followers that lag by different amounts need one each.
const MAX_AFTERMATH: usize = 6;

/// Tells the first of these acts, and returns how many that covers. `join S6` also covers the orders that follow from it.
pub(crate) fn tell_next(draft: &mut Draft, acts: &[Act], aim: Aim<'_>) -> usize {
    let act = &acts[0];
    for plan in &act.delays {
        if plan.handling == Handling::Hold || !aim.is_exact {
            add_if_possible(draft, command(Command::Plan(*plan)));
        }
    }
    let has_consequences = matches!(
        &act.deed,
        Deed::Commands(commands) if matches!(commands[0], Command::Procedure(_) | Command::Transfer(..))
    );
    let follows = |next: &&Act| has_consequences && next.is_consequence && next.delays.is_empty();
    let mut covered = 1 + acts[1..].iter().take_while(follows).count();
    let mut best = None;
    if covered > 1 {
        let goal = &acts[covered - 1].goal;
        best = best_wording(draft, act, Aim { goal, ..aim })
            .filter(|(distance, told)| distance.total() == 0 && has_same_servers_up(told, &acts[1..covered]));
    }
    if best.is_none() {
        covered = 1;
        best = best_wording(draft, act, aim);
    }
    if let Some((_, told)) = best {
        *draft = told;
    }
    for remark in acts[..covered].iter().flat_map(|act| &act.remarks) {
        if !matches!(remark, StepAction::Expect(what) if draft.player.run().refute(what).is_some()) {
            add_if_possible(draft, step(remark.clone()));
        }
    }
    covered
}

fn add_if_possible(draft: &mut Draft, step: ToldStep) {
    if let Some(longer) = draft.with(&[step]) {
        *draft = longer;
    }
}

/// A goal does not say who is down, because commands see to that. But `retire` stops a server by itself.
fn has_same_servers_up(draft: &Draft, consequences: &[Act]) -> bool {
    consequences.iter().all(|act| match &act.deed {
        Deed::Commands(commands) => match &commands[0] {
            Command::Fault(_, ids) => ids.iter().all(|id| draft.raft(*id).is_none()),
            _ => true,
        },
        _ => true,
    })
}

/// The first wording that reaches the goal, with the steps that it needs for that, or else the one that comes closest.
fn best_wording(draft: &Draft, act: &Act, aim: Aim<'_>) -> Option<(Distance, Draft)> {
    let (mut finished, mut overshooting) = (Vec::new(), Vec::new());
    for wording in wordings::of_deed(draft, act, aim) {
        let Some(told) = draft.with(&wording) else {
            continue;
        };
        let distance = told.distance(aim);
        if distance.excess > 0 {
            overshooting.push((distance, told));
            continue;
        }
        let (distance, told) = finish(told, distance, aim);
        if distance.total() == 0 {
            return Some((distance, told));
        }
        finished.push((distance, told));
    }
    // An earlier act may have gone too far already. Then every wording does.
    overshooting.sort_by_key(|(distance, _)| distance.excess);
    for (distance, told) in overshooting {
        if finished.iter().all(|(other, _)| distance.excess < other.total()) {
            finished.push(finish(told, distance, aim));
        }
    }
    finished.into_iter().min_by_key(|(distance, _)| distance.total())
}

/// Adds steps as long as they bring the draft closer to the goal.
fn finish(mut draft: Draft, mut distance: Distance, aim: Aim<'_>) -> (Distance, Draft) {
    for _ in 0..MAX_AFTERMATH {
        if distance.missing == 0 {
            break;
        }
        let rank = |other: Distance| (other.excess > distance.excess, other.total());
        let mut best: Option<(Distance, Draft)> = None;
        for wording in wordings::of_aftermath(&draft, aim.goal) {
            let Some(longer) = draft.with(&wording) else {
                continue;
            };
            let left = longer.distance(aim);
            if left.total() < distance.total()
                && best.as_ref().is_none_or(|(other, _)| rank(left) < rank(*other))
            {
                best = Some((left, longer));
                if left.total() <= distance.excess {
                    break;
                }
            }
        }
        let Some(better) = best else { break };
        (distance, draft) = better;
    }
    (distance, draft)
}
