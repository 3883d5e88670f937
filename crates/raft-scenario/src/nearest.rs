//! Finds the word that the author probably meant.

/// In each line a word of the language, and then what people write who know another tool, such as etcd, Consul or Jepsen.
const SYNONYMS: &str = "\
crash kill stop halt fail die down
restart start boot recover up revive reboot respawn uncrash
pause hang suspend sigstop
freeze migrate vmotion
restore-backup restore rollback roll-back revert
resume unfreeze thaw wake unpause continue sigcont
timeout lead leader elect election campaign
leader lead
elect election
wait sleep delay
transfer move-leader transfer-leader
join rejoin
retire decommission
learner demote non-voter nonvoter observer
remove delete rm leave evict
partition split isolate
heal reconnect unpartition
mend uncut unblock
deliver release unhold send
cut disconnect
say note print log
end quit exit
put put set write insert
del del delete rm
get get read
servers nodes replicas peers size
expect assert check
latency delay ping
loss drop packet-loss
snapshot-every snapshot-count snapshot-threshold
inflight max-inflight-msgs
heartbeat heartbeat-interval
fsync sync
on true yes enabled
off false no disabled
via to at from
no-violation safe
linearizable consistent
committed commit-index
state value
leader primary master
forwarding forward redirect proxy
no-op blank-entry
up-to-date-vote election-restriction
log-check consistency-check
sometimes rarely occasionally
message any all";

/// The known word that means the same as `word` in another tool.
pub(crate) fn synonym<'w>(word: &str, known: &[&'w str]) -> Option<&'w str> {
    let is_meant = |name: &&str| {
        SYNONYMS.split('\n').any(|line| {
            let mut words = line.split(' ');
            words.next() == Some(name) && words.any(|one| one.eq_ignore_ascii_case(word))
        })
    };
    known.iter().copied().find(is_meant)
}

/// The known word that differs from `word` in the fewest letters, ignoring case. They may differ in at most a third of the
/// letters and at most two. A swap of neighbours counts as one.
#[must_use]
pub fn nearest<'w>(word: &str, known: &[&'w str]) -> Option<&'w str> {
    let typed = word.to_ascii_lowercase();
    let length = typed.chars().count();
    let most = (length / 3).clamp(1, 2);
    known
        .iter()
        .copied()
        .filter(|name| !is_opposite(word, name))
        .filter(|name| name.chars().count().abs_diff(length) <= most)
        .map(|name| (strsim::osa_distance(&typed, &name.to_ascii_lowercase()), name))
        .filter(|&(distance, name)| distance <= most && distance < name.chars().count())
        .min_by_key(|&(distance, _)| distance)
        .map(|(_, name)| name)
}

/// Whether a word negates a name, as `unstall` does.
fn is_opposite(word: &str, name: &str) -> bool {
    matches!(
        word.to_ascii_lowercase().strip_suffix(name),
        Some("un" | "de" | "no")
    )
}

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn finds_the_nearest_word() {
        let known = ["crash", "restart", "timeout", "set", "say", "end"];
        let meant = |word| nearest(word, &known);
        assert_eq!(meant("crahs"), Some("crash"));
        assert_eq!(meant("Crash"), Some("crash"));
        assert_eq!(meant("tiemotu"), Some("timeout"));
        assert_eq!(meant("rstrt"), None);
        assert_eq!(meant("ends"), Some("end"));
        assert_eq!(meant("zzz"), None);
        assert_eq!(meant(""), None);
    }
}
