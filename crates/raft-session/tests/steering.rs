//! Random commands in random scenarios: the text of every branch gives the same run again.

use crate::undo::undo;
use raft_session::session::Session;
use raft_sim::random_scenario;
use raft_trace::WorldTime;

/// Pseudorandom integers that are the same in every run of the test.
struct Numbers(u64);

impl Numbers {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }
}

fn random_command(session: &Session, numbers: &mut Numbers) -> String {
    let (servers, clients) = (
        session.state().servers.len() as u64,
        session.state().clients.len() as u64,
    );
    let server = 1 + numbers.below(servers);
    let other = 1 + server % servers;
    let client = 1 + numbers.below(clients.max(1));
    match numbers.below(if clients > 0 { 18 } else { 9 }) {
        0 => format!("crash S{server}"),
        1 | 2 => format!("restart S{server}"),
        3 => format!("timeout S{server}"),
        4 => format!("partition S{server} | S{other}"),
        5 => "heal".into(),
        6 => format!("cut S{server}->S{other}"),
        7 => format!("set loss {}%", numbers.below(30)),
        8 => format!("set drift S{server} {}ppm", numbers.below(9_000)),
        9 => format!("C{client} del k{}", numbers.below(3)),
        10 => format!("load C{client} stop"),
        14 | 15 => {
            // This is usually a message in flight.
            let in_flight = &session.state().in_flight;
            let one = in_flight
                .iter()
                .nth(numbers.below(in_flight.len() as u64 + 1) as usize);
            let verb = ["drop", "hold", "deliver", "duplicate"][numbers.below(4) as usize];
            format!("{verb} m{}", one.map_or(7, |message| message.id.0))
        }
        16 => format!("hold message S{server}->S{other}"),
        17 => format!("deliver message S{server}->S{other}"),
        11 => format!("load C{client} put every {}ms", 5 + numbers.below(90)),
        _ => format!("C{client} put k{}=v", numbers.below(3)),
    }
}

/// Moves the playhead in a random way.
fn random_move(session: &mut Session, numbers: &mut Numbers) {
    match numbers.below(6) {
        0 => session.play_to(WorldTime(session.at().0 + numbers.below(300_000))),
        5 => {
            let until = WorldTime(session.known_until().0 + numbers.below(300_000));
            session.look_ahead(until, numbers.below(300) as u32);
        }
        1 => session.seek(WorldTime(numbers.below(session.known_until().0 + 2))),
        2 => (0..numbers.below(20)).for_each(|_| {
            session.step_back();
        }),
        3 => (0..numbers.below(20)).for_each(|_| {
            session.step_forward();
        }),
        _ => session.to_end(),
    }
}

fn replay(session: &Session) -> Session {
    let mut replay = Session::parse(&session.scenario().to_string()).expect("a scenario");
    replay.play_to(session.at());
    replay
}

#[test]
fn the_text_of_every_branch_gives_the_same_run() {
    let seeds = if option_env!("SWEEP").is_some() { 60 } else { 10 };
    for seed in 0..seeds {
        let mut numbers = Numbers(seed);
        let mut session = Session::open(random_scenario(seed));
        session.play_to(WorldTime(500_000));
        let mut branches = Vec::new();
        for _ in 0..25 {
            random_move(&mut session, &mut numbers);
            let line = random_command(&session, &mut numbers);
            branches.push(session.clone());
            if numbers.below(7) == 0 {
                let earlier = numbers.below(branches.len() as u64) as usize;
                undo(&mut session, &branches[earlier]);
                assert_eq!(
                    replay(&session).fingerprint(),
                    session.fingerprint(),
                    "seed {seed}"
                );
                continue;
            }
            session
                .command(&line)
                .unwrap_or_else(|error| panic!("{line}: {error}"));
            assert_eq!(
                replay(&session).state(),
                session.state(),
                "seed {seed}, {line}, at {:?}",
                session.at()
            );
        }
        branches.push(session);
        for (branch, mut session) in branches.into_iter().enumerate() {
            session.to_end();
            session.play_to(session.at()); // the known history can end between two moments of one microsecond
            let replay = replay(&session);
            assert_eq!(
                replay.fingerprint(),
                session.fingerprint(),
                "seed {seed}, branch {branch}"
            );
            assert_eq!(replay.trace().len(), session.trace().len());
            let at = WorldTime(numbers.below(session.at().0 + 1));
            session.seek(at);
            let mut fresh = Session::open(session.scenario().clone());
            fresh.play_to(at);
            assert_eq!(
                fresh.fingerprint(),
                session.fingerprint(),
                "seed {seed}, branch {branch}, {at:?}"
            );
        }
    }
}

/// Times that the seed draws must not change when a person adds commands before, between or after them.
#[test]
fn drawn_times_stay_the_same_when_a_person_steers_the_run() {
    let text = "raft 1\nservers 3\n@0ms timeout S1\n@300ms..900ms crash leader\n@350ms..950ms restart S1 S2 S3\n\
                @400ms..500ms say \"Now.\"\n@600ms..2000ms pause leader";
    for at in [0, 100, 320, 450, 700, 1_200, 2_500] {
        let mut session = Session::parse(text).expect("a scenario");
        session.play_to(WorldTime(at * 1_000));
        session.command("C1 put x=1").expect("a command");
        session.play_to(WorldTime(3_000_000));
        let first = session.clone();
        session.seek(WorldTime(at * 500));
        session.command("C1 put y=1").expect("a command");
        session.play_to(WorldTime(3_000_000));
        for mut session in [first, session] {
            session.play_to(WorldTime(3_000_000));
            let mut replayed = Session::parse(&session.scenario().to_string()).expect("a scenario");
            replayed.play_to(WorldTime(3_000_000));
            assert_eq!(
                replayed.fingerprint(),
                session.fingerprint(),
                "{}",
                session.scenario()
            );
        }
    }
}
