//! Texts without times, and names for servers.

use raft_scenario::Scenario;

/// As typed, and in the canonical form.
const SPELLINGS: &str = "\
Elect a by B, c and D ==> elect A by B C D
elect S1 to B..D ==> elect A by B C D
timeout A C by B ==> timeout A C to B
C1 put x = 1 until stored to only B via A ==> put x=1 via A to B until stored
put x=1 to B only ==> put x=1 to B
put x=1 to all ==> put x=1
put x=1 to nobody acknowledged-by leader ==> put x=1 acknowledged-by leader to nobody
C2 get x via C stale ==> C2 get x stale via C
get S1 ==> get S1
put S1=S2 ==> put S1=S2
replicate through 4 from A to C..E ==> replicate via A to C D E through 4
try C2 retry via leader ==> try C2 retry via leader
promote E to B ==> add E to B
voters A B to C ==> voters A B to C
transfer B ==> transfer leader->B
transfer A to B ==> transfer A->B
cut A <-> B, A→C ==> cut A<->B A->C
set fsync A B 1s ==> set fsync A B 1000ms
wait for 2 s ==> wait 2s
Wait 2 s without Elections ==> wait 2s without elections
put x=1 until received to B ==> put x=1 to B until received
hold all messages B -> A ==> hold all B->A
drop all append-entries-reply B<->A C->A ==> drop all AppendEntriesReply B<->A C->A
deliver all message A->B to nobody ==> deliver all A->B to nobody
say \"S1; A # B\" about A:2 B->C while leader A ==> say \"S1; A # B\" about A:2 B->C while leader A
expect log 1 on A B ==> expect log 1 on A B";

#[test]
fn steps_are_read_as_people_write_them_and_printed_with_their_names() {
    for row in SPELLINGS.lines() {
        let (typed, canonical) = row.split_once(" ==> ").unwrap();
        let text = |line| format!("servers A B C D E\nleader A # first\n{line}\n");
        let scenario = Scenario::parse(&text(typed)).unwrap_or_else(|error| panic!("{typed}: {error}"));
        let printed = scenario.to_string();
        assert!(printed.starts_with("raft 1\nservers A B C D E\n"), "{printed}");
        assert!(
            printed.ends_with(&format!("seed 1\nleader A\n{canonical}\n")),
            "{printed}"
        );
        assert_eq!(Scenario::parse(&printed).as_ref(), Ok(&scenario));
        assert_eq!(Scenario::format(&text(typed)), Ok(text(canonical)));
    }
}

const REFUSED: &str = "\
elect S1; @1s crash S1 ==> either steps or times
@1s crash S1; elect S2 ==> either steps or times
elect S1; expect leader S1 at 1s ==> expect applies where it stands
elect S1; begin S1 log 1 ==> begin before the first step
elect S1; replicate S2 ==> \"to S2\" for a follower, or \"via S2\" for the leader
elect S1; replicat ==> did you mean \"replicate\"?
elect S1; S1 crashes ==> did you mean \"crash S1\"?
elect S1; S1 dances ==> the verb first
elect S1 S2 ==> by, until or the end of the line
elect S1 until stored ==> RequestVote
elect leader ==> a leader does not stand
crash S1 to S2 ==> the end of the line
put x=1 to S2 to S3 ==> the end of the line
put x=1 through 2 ==> the end of the line
pause S1 for 1s ==> wait 5s
leader S1; set x=1 ==> did you mean \"put\"?
start S1 ==> did you mean \"restart\"?
duplicate all S1->S2 ==> set duplicate 100%
wait 1s without leader ==> elections
start; start ==> only once
end; heal ==> no step after end
protocol two-phase-commit; put x=1 ==> only the built-in Raft
servers A B; elect F ==> a server (A, B)
servers A to ==> not a keyword
servers A S1 ==> cannot be mistaken
servers A C1 ==> cannot be mistaken
servers A a ==> only once
servers A B; region A S2 ==> a name that no server has
servers A B C; voters B C; leader B ==> initial voters first
servers 3; @200ms crash A ==> did you mean \"servers A B C\"?";

#[test]
fn an_error_in_a_step_says_what_to_write() {
    for row in REFUSED.lines() {
        let (typed, advice) = row.split_once(" ==> ").unwrap();
        let error = Scenario::parse(typed).expect_err(typed).to_string();
        assert!(error.contains(advice), "{typed}: {error}");
    }
    let error = Scenario::parse("raft 1\n#| names: alice, bob\n@1s crash bob").unwrap_err();
    assert!(error.expected.contains("list them in the header"), "{error}");
}

#[test]
fn names_work_in_any_alphabet_and_with_times() {
    for [a, b] in [
        ["甲", "乙"],
        ["ノード1", "ノード2"],
        ["node-1", "node-10"],
        ["Ä", "Б"],
        ["C", "S"],
        ["एक", "दो"],
    ] {
        let text = |servers: &str, a: &str, b: &str| {
            format!(
                "raft 1;servers {servers};set loss {b} 1%;@1s cut {a}<->{b};@2s partition {a} C1 | {b};@3s crash {a}..{b};expect leader {b}"
            )
        };
        let mut named = Scenario::parse(&text(&format!("{a} {b}"), a, b)).unwrap();
        assert!(named.to_string().contains(&format!("crash {a} {b}\n")), "{named}");
        assert_eq!(
            Scenario::parse_text_or_link(&named.fragment()).as_ref(),
            Ok(&named)
        );
        named.names.clear();
        assert_eq!(Ok(named), Scenario::parse(&text("2", "S1", "S2")));
    }
}

#[test]
fn the_words_of_steps_are_not_reserved_in_other_texts() {
    let scenario =
        Scenario::parse("raft 1\ntitle Failover；crash S1\nregion to S1\nregion by S2\n@1s crash to by")
            .unwrap();
    assert_eq!(scenario.title, "Failover；crash S1");
    assert_eq!(scenario.script[0].command.to_string(), "crash S1 S2");
    assert!(scenario.steps.is_empty() && scenario.settings.is_empty());
}

#[test]
fn servers_can_be_called_like_the_words_that_follow_others() {
    let steps = "elect without by elections received\nput x=1 to received until received\nwait 1s without elections\n\
        hold all without->Heartbeat\nhold all Heartbeat->received\nhold all Heartbeat Heartbeat->received\n";
    let scenario =
        Scenario::parse(&format!("servers without elections received Heartbeat\n{steps}")).unwrap();
    assert!(scenario.to_string().ends_with(steps), "{scenario}");
    assert_eq!(Scenario::parse_text_or_link(&scenario.fragment()), Ok(scenario));
}

#[test]
fn a_setting_is_a_step_only_after_the_first_one() {
    let scenario = Scenario::parse("say \"Hi\";set latency 5ms;C3 put x=1;set latency 7ms").unwrap();
    assert_eq!(
        scenario.fragment(),
        "raft+1/servers+5/clients+3/seed+1/set+latency+5ms/say+.qHi.q/C3+put+x=1/set+latency+7ms"
    );
}
