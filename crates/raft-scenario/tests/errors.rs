//! Tests every error message of the parser.

use raft_scenario::{Scenario, limits};

const HEAD: &str = "raft 1\nservers 3\nclients 1\n";

/// The error message for a line that follows a header with three servers and one client.
fn refusal(line: &str) -> String {
    let error = Scenario::parse(&format!("{HEAD}{line}\n")).expect_err(line);
    error.to_string().replace("line 4, ", "")
}

#[test]
fn the_version_comes_first_and_is_known() {
    let refusal = |text| Scenario::parse(text).unwrap_err().to_string();
    let first = "expected \"raft 1\" as the first line";
    assert_eq!(refusal(""), format!("line 1, column 1: found nothing, {first}"));
    assert_eq!(
        refusal("# only\n\n"),
        format!("line 3, column 1: found nothing, {first}")
    );
    assert_eq!(
        refusal("hello x"),
        format!("line 1, column 1: found \"hello\", {first}")
    );
    assert_eq!(
        refusal("rafft 1"),
        format!("line 1, column 1: found \"rafft\", {first}; did you mean \"raft\"?")
    );
    assert_eq!(
        refusal("raft 2"),
        "line 1, column 6: found \"2\", expected version 1, as in \"raft 1\""
    );
    assert_eq!(
        refusal("raft"),
        "line 1, column 5: found nothing, expected version 1, as in \"raft 1\""
    );
    assert_eq!(
        refusal("raft 1 2"),
        "line 1, column 8: found \"2\", expected the end of the line"
    );
}

#[test]
fn an_error_names_the_position_the_text_and_the_nearest_word() {
    assert_eq!(
        refusal("@0ms    crahs S1"),
        "column 9: found \"crahs\", expected a client such as C1, or a command; did you mean \"crash\"?"
    );
    // The known words are listed only if none is similar.
    assert_eq!(
        refusal("@0ms    dance S1"),
        "column 9: found \"dance\", expected a client such as C1, or a command: for example put, get, crash, restart, partition, heal, set, say or end"
    );
    assert_eq!(
        refusal("sett loss 1%"),
        "column 1: found \"sett\", expected a time such as @100ms, or a keyword; did you mean \"set\"?"
    );
    assert_eq!(
        refusal("dance"),
        "column 1: found \"dance\", expected a time such as @100ms, or a keyword: for example title, servers, seed, set or expect"
    );
    assert_eq!(
        refusal("set hartbeat 5ms"),
        "column 5: found \"hartbeat\", expected a setting; did you mean \"heartbeat\"?"
    );
    assert_eq!(
        refusal("set weather fine"),
        "column 5: found \"weather\", expected a setting: for example election-timeout, heartbeat, pre-vote, reads, latency, loss or fsync"
    );
    assert_eq!(
        refusal("expect violation LogMatch"),
        "column 18: found \"LogMatch\", expected a property: for example ElectionSafety, LogMatching, LeaderCompleteness, \
         StateMachineSafety or Durability"
    );
    assert_eq!(
        refusal("@1ms C1 put x=1 vai S1"),
        "column 17: found \"vai\", expected acknowledged-by, via, within or the end of the line; did you mean \"via\"?"
    );
    assert_eq!(
        refusal("@1ms heal soon"),
        "column 11: found \"soon\", expected the end of the line"
    );
    assert_eq!(
        refusal("expect term 1 on S1 att 5ms"),
        "column 21: found \"att\", expected a server (S1 to S3)"
    );
    assert_eq!(
        refusal("expect term 1 onn S1"),
        "column 15: found \"onn\", expected on, at or the end of the line; did you mean \"on\"?"
    );
    assert_eq!(
        refusal("@1s heal; crash S1"),
        "column 11: found \"crash\", expected a time before a command, such as @100ms"
    );
    assert_eq!(
        refusal("@1s heal; C1 put x=1"),
        "column 11: found \"C1\", expected a time before a command, such as @100ms"
    );
}

#[test]
fn columns_count_characters() {
    assert_eq!(
        refusal("title Élection; @0ms crsh S1").split(':').next(),
        Some("column 22")
    );
    assert_eq!(
        refusal("@0ms say \"é\" é"),
        "column 14: found \"é\", expected about, while or the end of the line"
    );
}

#[test]
fn settings_come_before_commands() {
    assert_eq!(
        refusal("@0ms heal; set loss 1%"),
        "column 12: found \"set\", expected set earlier, before the first @ or expect line, or a time before it"
    );
    assert_eq!(
        refusal("expect no-leader; off one-vote"),
        "column 19: found \"off\", expected off earlier, before the first @ or expect line, or a time before it"
    );
}

#[test]
fn words_of_one_protocol_are_rejected_in_the_other() {
    let refusal = |line: &str| {
        let text = format!("raft 1;protocol two-phase-commit;servers 3;{line}");
        let error = Scenario::parse(&text).unwrap_err();
        assert_eq!(
            error.expected,
            "something that exists in protocol two-phase-commit; this exists only in protocol raft",
            "{line}"
        );
        error.found
    };
    for (line, found) in [
        ("voters 2", "2"),
        ("set heartbeat 5ms", "heartbeat"),
        ("set reads lease", "reads"),
        ("off one-vote", "one-vote"),
        ("@1s on one-vote", "on"),
        ("@1s set inflight 2", "set"),
        ("@1s timeout S1", "timeout"),
        ("@1s transfer S1->S2", "transfer"),
        ("@1s add S1", "add"),
        ("@1s snapshot S1", "snapshot"),
        ("@1s C1 get x lease", "C1"),
        ("expect leader S1", "leader"),
        ("expect no-leader", "no-leader"),
        ("expect term 1", "term"),
        ("expect committed 1 on S1", "committed"),
        ("expect violation Progress", "violation"),
    ] {
        assert_eq!(refusal(line), found);
    }
    for (line, found) in [
        ("set vote-timeout 1s", "vote-timeout"),
        ("set cooperative-termination off", "cooperative-termination"),
        ("@1s set ask-again 1s", "set"),
        ("expect blocked on S1", "blocked"),
        ("expect not-blocked", "not-blocked"),
        ("expect violation Atomicity", "violation"),
    ] {
        let error = Scenario::parse(&format!("raft 1;{line}")).unwrap_err();
        let expected =
            "something that exists in protocol raft; this exists only in protocol two-phase-commit";
        assert_eq!((&*error.found, &*error.expected), (found, expected), "{line}");
    }
    let error = Scenario::parse("raft 1;voters 2;protocol two-phase-commit").unwrap_err();
    assert_eq!(
        error.expected,
        "something that exists in protocol two-phase-commit; this exists only in protocol raft"
    );
    let world = Scenario::parse("raft 1;protocol two-phase-commit").unwrap();
    assert!(world.parse_command("timeout S1").is_err() && world.parse_command("crash S1").is_ok());
}

#[test]
fn header_values_are_within_limits() {
    let refusal = |line: &str| {
        Scenario::parse(&format!("raft 1;{line}"))
            .unwrap_err()
            .to_string()
    };
    assert_eq!(
        refusal("servers 0"),
        "line 1, column 16: found \"0\", expected a number from 1 to 101"
    );
    assert_eq!(
        refusal("servers 102"),
        "line 1, column 16: found \"102\", expected a number from 1 to 101"
    );
    assert_eq!(
        refusal("clients -1"),
        "line 1, column 16: found \"-1\", expected a number from 0 to 9"
    );
    assert_eq!(
        refusal("seed 18446744073709551616"),
        "line 1, column 13: found \"18446744073709551616\", expected a number from 0 to 18446744073709551615"
    );
    let title = "expected 1 to 80 characters without control characters";
    assert_eq!(
        refusal("title"),
        format!("line 1, column 13: found nothing, {title}")
    );
    assert_eq!(
        refusal("title a\tb"),
        format!("line 1, column 14: found \"a\u{fffd}b\", {title}")
    );
    let long = "x".repeat(81);
    assert_eq!(
        refusal(&format!("title {long}")),
        format!("line 1, column 14: found \"{}…\", {title}", &long[..40])
    );
}

#[test]
fn times_are_exact_and_within_limits() {
    let heartbeat = |found: &str| format!("column 15: found \"{found}\", expected a time from 1ms to 60s");
    for bad in [
        "ms", "-5ms", "1e3ms", ".5ms", "1.ms", "1..5ms", "1.5.5ms", "999us", "61s", "1.0005ms", "٣ms",
    ] {
        assert_eq!(refusal(&format!("set heartbeat {bad}")), heartbeat(bad));
    }
    assert_eq!(
        refusal("set heartbeat"),
        "column 14: found nothing, expected a time from 1ms to 60s"
    );
    assert_eq!(
        refusal("@25h heal"),
        "column 2: found \"25h\", expected a time from 0ms to 86400s"
    );
    assert_eq!(
        refusal("@ heal"),
        "column 2: found nothing, expected a time from 0ms to 86400s"
    );
    assert_eq!(
        refusal("@99999999999999999999s heal").split(',').next(),
        Some("column 2: found \"99999999999999999999s\"")
    );
    assert_eq!(
        refusal("set election-timeout 300ms..150ms"),
        "column 29: found \"150ms\", expected a time from 300ms to 60s"
    );
    assert_eq!(
        refusal("set latency 0ms"),
        "column 13: found \"0ms\", expected a time from 1us to 60s"
    );
    assert_eq!(
        refusal("@0ms load C1 put every 500us"),
        "column 24: found \"500us\", expected a time from 1ms to 3600s"
    );
}

#[test]
fn mistakes_in_a_load_are_explained() {
    assert_eq!(
        refusal("@0ms load C1 put 50ms"),
        "column 18: found \"50ms\", expected a pace: every or after"
    );
    assert_eq!(
        refusal("@0ms load C1 mixed every 50ms"),
        "column 20: found \"every\", expected a percentage from 0% to 100%, such as 10% or 200ppm"
    );
    assert_eq!(
        refusal("@0ms load C1 get after 0ms of 1001 keys"),
        "column 31: found \"1001\", expected a number from 1 to 1000"
    );
    assert_eq!(
        refusal("@0ms load C1 get after 0ms of 10"),
        "column 33: found nothing, expected the word keys, as in \"of 10 keys\""
    );
    assert_eq!(
        refusal("@0ms load C1 get after 0ms within 1s via S1"),
        "column 38: found \"via\", expected the end of the line"
    );
    assert_eq!(
        refusal("@0ms load C1 get every 1s queue 1001"),
        "column 33: found \"1001\", expected a number from 1 to 1000"
    );
    assert_eq!(
        refusal("@0ms load C1 get after 1s queue 10"),
        "column 27: found \"queue\", expected on, of, via, within or the end of the line"
    );
    assert_eq!(
        refusal("@0ms load C1 get after 0ms witin 1s"),
        "column 28: found \"witin\", expected on, of, via, within or the end of the line; did you mean \"within\"?"
    );
    assert_eq!(
        refusal("@0ms C1 get x within 0ms"),
        "column 22: found \"0ms\", expected a time from 1ms to 3600s"
    );
}

#[test]
fn bandwidths_are_within_limits() {
    for bad in ["99B/s", "1000001kB/s", "10kg/s", "1.5B/s", "never"] {
        assert_eq!(
            refusal(&format!("set bandwidth {bad}")),
            format!(
                "column 15: found \"{bad}\", expected a bandwidth from 100B/s to 1000000kB/s, or unlimited"
            )
        );
    }
    assert_eq!(
        refusal("set contact S1"),
        "column 13: found \"S1\", expected the server to ask first: leader, random or nearest"
    );
}

#[test]
fn shares_and_drifts_are_within_limits() {
    for bad in ["101%", "1000001ppm", "0.00001%", "-1%", "1.5ppm"] {
        let expected = "expected a percentage from 0% to 100%, such as 10% or 200ppm";
        assert_eq!(
            refusal(&format!("set loss {bad}")),
            format!("column 10: found \"{bad}\", {expected}")
        );
    }
    for bad in ["500001ppm", "-51%", "--1ppm", "200", "+1ppm"] {
        let expected = "expected a drift from -500000ppm to 500000ppm";
        assert_eq!(
            refusal(&format!("set drift S1 {bad}")),
            format!("column 14: found \"{bad}\", {expected}")
        );
    }
    assert_eq!(
        refusal("set max-entries 0"),
        "column 17: found \"0\", expected a number from 1 to 10000"
    );
}

#[test]
fn names_of_missing_servers_and_clients_are_rejected() {
    assert_eq!(
        refusal("@0ms crash S4"),
        "column 12: found \"S4\", expected a server (S1 to S3)"
    );
    assert_eq!(
        refusal("@0ms crash"),
        "column 11: found nothing, expected a server (S1 to S3)"
    );
    assert_eq!(
        refusal("@0ms crash S01"),
        "column 12: found \"S01\", expected a server (S1 to S3); did you mean \"S1\"?"
    );
    assert_eq!(
        refusal("@0ms C2 get x"),
        "column 6: found \"C2\", expected a client (C1)"
    );
    assert_eq!(
        refusal("@0ms crash S1 S1"),
        "column 15: found \"S1\", expected each name only once"
    );
    assert_eq!(
        refusal("@0ms partition S1 S2 | S3 S2"),
        "column 27: found \"S2\", expected each name only once"
    );
    assert_eq!(
        refusal("@0ms partition S1 S2"),
        "column 21: found nothing, expected | and the other group, as in S1 S2 | S3"
    );
    assert_eq!(
        refusal("@0ms partition S1 | "),
        "column 21: found nothing, expected a server (S1 to S3) or a client (C1)"
    );
    assert_eq!(
        refusal("@0ms cut S1"),
        "column 10: found \"S1\", expected a link: S1->S2 for one direction, or S1<->S2 for both"
    );
    assert_eq!(
        refusal("@0ms cut S1->S1"),
        "column 14: found \"S1\", expected a receiver other than S1"
    );
    assert_eq!(
        refusal("@0ms cut S1->S9"),
        "column 14: found \"S9\", expected a server (S1 to S3) or a client (C1)"
    );
    assert_eq!(
        refusal("@0ms cut C1->C1"),
        "column 14: found \"C1\", expected a server (S1 to S3), because clients do not send messages to each other"
    );
    let lonely = Scenario::parse("raft 1; servers 1; clients 0; @0ms C1 get x")
        .unwrap_err()
        .to_string();
    assert_eq!(
        lonely,
        "line 1, column 36: found \"C1\", expected a client (this scenario has none)"
    );
}

#[test]
fn keys_and_values_are_short_words() {
    let long = "x".repeat(33);
    let allowed = "of 1 to 32 ASCII letters, digits, \"_\", \".\" or \"-\"";
    assert_eq!(
        refusal("@0ms C1 put x"),
        "column 13: found \"x\", expected a key and a value, such as x=1"
    );
    assert_eq!(
        refusal("@0ms C1 put é=1"),
        format!("column 13: found \"é\", expected a key {allowed}")
    );
    assert_eq!(
        refusal("@0ms C1 put x="),
        format!("column 15: found nothing, expected a value {allowed}")
    );
    assert_eq!(
        refusal("@0ms C1 put x=1=2"),
        format!("column 15: found \"1=2\", expected a value {allowed}")
    );
    assert_eq!(
        refusal("@0ms C1 get ü"),
        format!("column 13: found \"ü\", expected a key {allowed}")
    );
    assert_eq!(
        refusal(&format!("@0ms C1 get {long}")),
        format!("column 13: found \"{long}\", expected a key {allowed}")
    );
}

#[test]
fn comments_are_in_quotes_and_short() {
    let quotes = "expected a quoted string, such as \"Hello.\"";
    assert_eq!(
        refusal("@0ms say hello there"),
        "column 10: found \"hello there\", expected quotes around the text, as in say \"hello there\""
    );
    assert_eq!(refusal("@0ms say"), format!("column 9: found nothing, {quotes}"));
    assert_eq!(
        refusal("@0ms say \"open"),
        format!("column 10: found \"\"open\", {quotes}")
    );
    assert_eq!(
        refusal("@0ms say \"a\\nb\""),
        "column 13: found \"n\", expected \" or \\ after the backslash"
    );
    assert!(refusal(&format!("@0ms say \"{}\"", "x".repeat(281))).contains("expected 1 to 280 characters"));
}

#[test]
fn nothing_comes_after_the_end() {
    assert_eq!(
        refusal("@2s end; @1s heal; @3s heal"),
        "column 21: found \"3s\", expected a time before the end of the scenario at 2000ms"
    );
    assert_eq!(
        refusal("@2s end; @2s end"),
        "column 11: found \"2s\", expected a time before the end of the scenario at 2000ms"
    );
    assert_eq!(
        refusal("@2s end; expect no-leader at 2001ms"),
        "column 30: found \"2001ms\", expected a time before the end of the scenario at 2000ms"
    );
}

#[test]
fn texts_are_of_limited_size() {
    let commands = format!("{HEAD}{}", "@0ms heal\n".repeat(limits::COMMANDS));
    assert!(Scenario::parse(&commands).is_ok());
    let refusal = Scenario::parse(&format!("{commands}@0ms heal"))
        .unwrap_err()
        .to_string();
    assert_eq!(
        refusal,
        "line 2004, column 2: found \"0ms\", expected at most 2000 commands"
    );
    let expects = format!("{HEAD}{}", "expect no-leader\n".repeat(limits::EXPECTS + 1));
    assert!(
        Scenario::parse(&expects)
            .unwrap_err()
            .to_string()
            .contains("expected at most 200 expectations")
    );
    let text = format!("raft 1\n#{}", "x".repeat(limits::TEXT));
    assert!(
        Scenario::parse(&text)
            .unwrap_err()
            .to_string()
            .contains("expected a scenario of at most 65536 bytes")
    );
    let terms = format!("{HEAD}expect log{}", " 1".repeat(limits::LOG + 1));
    assert!(
        Scenario::parse(&terms)
            .unwrap_err()
            .to_string()
            .contains("expected at most 64 terms")
    );
}

#[test]
fn a_single_command_is_read_for_a_scenario() {
    let scenario = Scenario::parse(HEAD).unwrap();
    let read = |line| {
        scenario
            .parse_command(line)
            .map(|command| command.to_string())
            .map_err(|error| error.to_string())
    };
    assert_eq!(read("C1 put x=1 via S3"), Ok("C1 put x=1 via S3".to_owned()));
    assert_eq!(read("set loss 10%"), Ok("set loss 10%".to_owned()));
    assert_eq!(
        read("crash S4"),
        Err("line 1, column 7: found \"S4\", expected a server (S1 to S3)".to_owned())
    );
    assert_eq!(
        read("heal; heal"),
        Err("line 1, column 7: found \"heal\", expected only one command".to_owned())
    );
    assert!(read("").is_err());
    assert!(read("@1ms heal").is_err());
}

#[test]
fn a_message_is_named_by_its_number_or_by_kind_and_link() {
    let which = "expected a message such as m17, or its kind: for example RequestVote, AppendEntries, AppendEntriesReply, Heartbeat or message";
    assert_eq!(
        refusal("@0ms drop append S1->S2"),
        format!("column 11: found \"append\", {which}")
    );
    assert_eq!(
        refusal("@0ms hold m4294967296"),
        format!("column 11: found \"m4294967296\", {which}")
    );
    assert_eq!(
        refusal("@0ms deliver message"),
        "column 21: found nothing, expected a link: S1->S2 for one direction, or S1<->S2 for both"
    );
    assert_eq!(
        refusal("@0ms duplicate m7 S1->S2"),
        "column 19: found \"S1->S2\", expected the end of the line"
    );
}

#[test]
fn every_word_is_in_the_grammar() {
    use crate::parse::{command, expect, line, parser::names};
    let mut words: Vec<String> = Vec::new();
    for line in [
        "set repair ?",
        "set reads ?",
        "set pre-vote ?",
        "@0ms C1 ?",
        "@0ms load C1 ?",
        "@0ms load C1 put ?",
        "set contact ?",
        "expect role ?",
        "expect C1 ?",
    ] {
        let error = Scenario::parse(&format!("{HEAD}{line}")).unwrap_err();
        let listed = error
            .expected
            .rsplit([':', ','])
            .flat_map(|words| words.split(" or "));
        words.extend(
            listed
                .map(str::trim)
                .filter(|word| !word.is_empty() && !word.contains(' '))
                .map(String::from),
        );
    }
    let kinds = raft_trace::PacketKind::ALL
        .iter()
        .map(|kind| kind.name())
        .collect();
    let tables = [
        names(line::LINES),
        command::command_words(),
        names(crate::setting::SETTINGS),
        names(expect::EXPECTS),
        names(expect::PROPERTIES),
        kinds,
    ];
    words.extend(tables.concat().into_iter().map(String::from));
    let grammar = include_str!("../../../docs/scenario.ebnf");
    for word in words {
        assert!(
            grammar.contains(&format!("\"{word}\"")),
            "{word} is not in docs/scenario.ebnf"
        );
    }
}
