//! Random numbers. Every number is a function of the seed and of its purpose, for example "the loss of the 7th message
//! from S1 to S2". No draw influences another one. Therefore removing an event from a scenario leaves the random
//! choices for everything else unchanged.

use raft_core::{Duration, Span};
use raft_scenario::{Delay, Ppm};
use rand::Rng;
use rand_pcg::Pcg32;

/// What a number is drawn for. The values are part of the meaning of a seed: never reuse or change one.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Purpose {
    /// The latency of a link's n-th message.
    Latency = 1,
    /// Whether a link's n-th message is lost.
    Loss = 2,
    /// Whether a link's n-th message is duplicated.
    Duplicate = 3,
    /// The latency of the duplicate of a link's n-th message.
    CopyLatency = 4,
    /// Whether the duplicate of a link's n-th message is lost.
    CopyLoss = 5,
    /// The duration of a server's timer when it is set for the n-th time.
    Timer = 6,
    /// How long a server's disk takes to write its n-th batch.
    Write = 7,
    /// How long a server's disk takes to sync its n-th batch.
    Fsync = 8,
    /// The server that a client asks first for its n-th operation.
    Contact = 9,
    /// All choices in a random scenario.
    Scenario = 10,
    /// The latency of the n-th duplicate that the operator makes.
    HandLatency = 11,
    /// Whether the n-th operation of a client's mixed load is a get.
    LoadKind = 12,
    /// The key of the n-th operation of a client's load.
    LoadKey = 13,
    /// How much of the unsynced writes is on a server's disk at its n-th loss of power.
    Torn = 14,
    /// How long a server needs to apply its n-th entry.
    Apply = 15,
    /// When a command of the script is carried out, if its time is a range.
    CommandTime = 16,
    /// Whether a duration is one of the rare ones, for each purpose above that can have them.
    RareLatency = 17,
    RareWrite = 18,
    RareFsync = 19,
    /// All choices in a random history of clients.
    History = 20,
    /// All choices in a search for violations.
    Search = 21,
    /// Continues the purposes of rare durations.
    RareCopyLatency = 22,
    RareHandLatency = 23,
    /// Whether a server handles its timers first when it resumes for the n-th time.
    ResumeTimers = 24,
    /// When a link gets its turn after its receiver's n-th pause.
    ResumeLink = 25,
    /// When a polling follower first checks on its leader.
    PollPhase = 26,
}

impl Purpose {
    /// The purpose of drawing whether this duration is a rare one.
    const fn rare(self) -> Purpose {
        match self {
            Purpose::Write => Purpose::RareWrite,
            Purpose::Fsync => Purpose::RareFsync,
            Purpose::CopyLatency => Purpose::RareCopyLatency,
            Purpose::HandLatency => Purpose::RareHandLatency,
            _ => Purpose::RareLatency,
        }
    }
}

/// The source of all random numbers of a simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SeededRng {
    seed: u64,
}

impl SeededRng {
    pub(crate) const fn new(seed: u64) -> SeededRng {
        SeededRng { seed }
    }

    /// A random duration from the range, both ends included. `who` distinguishes links, servers or clients for which
    /// the same thing is drawn, and `n` counts the draws for each of them.
    pub(crate) fn duration(self, purpose: Purpose, who: u32, n: u32, span: Span) -> Duration {
        let (min, max) = (span.min.0, span.max.0);
        if min >= max {
            return span.min;
        }
        let width = (max - min).saturating_add(1); // saturation does not matter: the longest time is a day
        Duration(min + self.below(purpose, who, n, width))
    }

    /// How long a message travels or a disk works. Whether it takes unusually long is a draw of its own, so the usual durations stay the
    /// same with and without rare ones.
    pub(crate) fn delay(self, purpose: Purpose, who: u32, n: u32, delay: Delay) -> Duration {
        let span = match delay.rare {
            Some((span, share)) if self.chance(purpose.rare(), who, n, share) => span,
            _ => delay.usual,
        };
        self.duration(purpose, who, n, span)
    }

    /// Returns true with the probability `share`.
    pub(crate) fn chance(self, purpose: Purpose, who: u32, n: u32, share: Ppm) -> bool {
        share.0 > 0 && self.below(purpose, who, n, u64::from(Ppm::ALL.0)) < u64::from(share.0)
    }

    /// A number from 0 to `bound` − 1. Widening multiplication needs exactly one draw and has a bias below `bound` /
    /// 2⁶⁴.
    pub(crate) fn below(self, purpose: Purpose, who: u32, n: u32, bound: u64) -> u64 {
        let product = u128::from(self.draw(purpose, who, n)) * u128::from(bound);
        (product >> 64) as u64
    }

    fn draw(self, purpose: Purpose, who: u32, n: u32) -> u64 {
        let asked = mix(u64::from(who) << 32 | u64::from(n)) ^ purpose as u64;
        // Every draw uses its own generator. PCG's streams are correlated, so the mixed key is used as the initial
        // state.
        Pcg32::new(mix(self.seed ^ mix(asked)), purpose as u64).next_u64()
    }
}

/// Spreads every bit over all bits (the finalizer of SplitMix64).
const fn mix(x: u64) -> u64 {
    let x = x.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    const RNG: SeededRng = SeededRng::new(7);

    #[test]
    fn a_draw_depends_only_on_its_purpose() {
        let drawn = RNG.draw(Purpose::Latency, 3, 5);
        assert_eq!(drawn, RNG.draw(Purpose::Latency, 3, 5));
        assert_ne!(drawn, RNG.draw(Purpose::Loss, 3, 5));
        assert_ne!(drawn, RNG.draw(Purpose::Latency, 4, 5));
        assert_ne!(drawn, RNG.draw(Purpose::Latency, 3, 6));
        assert_ne!(drawn, SeededRng::new(8).draw(Purpose::Latency, 3, 5));
    }

    #[test]
    fn draws_are_the_same_on_every_machine() {
        let drawn = [0, 1, 2].map(|n| RNG.draw(Purpose::Latency, 0, n));
        let expected = [
            10_368_915_358_592_948_749,
            17_607_418_096_627_134_745,
            11_197_635_617_909_487_838,
        ];
        assert_eq!(drawn, expected);
    }

    #[test]
    fn a_range_is_drawn_evenly_with_both_ends() {
        let span = Span::new(Duration(10), Duration(15));
        let mut seen = [0u32; 6];
        for n in 0..6_000 {
            seen[(RNG.duration(Purpose::Timer, 1, n, span).0 - 10) as usize] += 1;
        }
        assert!(seen.iter().all(|&s| (900..1_100).contains(&s)), "{seen:?}");
    }

    #[test]
    fn an_empty_range_gives_its_one_value() {
        let span = Span::exactly(Duration(42));
        assert_eq!(RNG.duration(Purpose::Timer, 1, 1, span), Duration(42));
    }

    #[test]
    fn rare_durations_leave_the_usual_ones_as_they_are() {
        let span = |min, max| Span::new(Duration(min), Duration(max));
        let usual = Delay::from(span(10, 99));
        let rare = Some((span(1_000, 2_000), Ppm(100_000)));
        let delay = Delay { rare, ..usual };
        let draw = |delay, n| RNG.delay(Purpose::Fsync, 1, n, delay).0;
        let (long, short): (Vec<u32>, Vec<u32>) = (0..1_000).partition(|n| draw(delay, *n) >= 1_000);
        assert!((70..130).contains(&long.len()), "{}", long.len());
        assert!(long.iter().all(|n| draw(delay, *n) <= 2_000));
        assert!(short.iter().all(|n| draw(delay, *n) == draw(usual, *n)));
    }

    #[test]
    fn random_decisions_have_the_given_probability() {
        let share = |ppm| {
            let hits = (0..10_000).filter(|&n| RNG.chance(Purpose::Loss, 2, n, Ppm(ppm)));
            hits.count()
        };
        assert_eq!(share(0), 0);
        assert_eq!(share(1_000_000), 10_000);
        assert!((900..1_100).contains(&share(100_000)), "{}", share(100_000));
    }
}
