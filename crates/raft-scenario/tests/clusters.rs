//! The names of servers in clusters of any size, and regions.

use raft_scenario::{Command, Scenario, Settings, links_between};

#[test]
fn a_cluster_can_have_101_servers() {
    let scenario = Scenario::parse("raft 1;servers 101;@1s crash S10 s101;@2s cut S100->S99").unwrap();
    let text = "raft 1\nservers 101\nclients 1\nseed 1\n@1000ms crash S10 S101\n@2000ms cut S100->S99\n";
    assert_eq!(scenario.to_string(), text);
    let refusal = |line: &str| scenario.parse_command(line).unwrap_err().to_string();
    assert!(refusal("crash S102").contains("expected a server (S1 to S101)"));
    assert!(refusal("crash S010").contains("did you mean \"S10\"?"));
    assert!(refusal("crash node101").contains("did you mean \"S101\"?"));
    let small = Scenario::parse("raft 1;@1s crash S10").unwrap_err().to_string();
    assert!(small.contains("expected a server (S1 to S5)"), "{small}");
}

#[test]
fn a_range_stands_for_all_servers_in_it() {
    let scenario =
        Scenario::parse("raft 1;servers 12;@1s crash S1 S9..S12;@2s partition S1..S3 C1|S4..S6").unwrap();
    let script: Vec<String> = scenario
        .script
        .iter()
        .map(|timed| timed.command.to_string())
        .collect();
    assert_eq!(
        script,
        ["crash S1 S9 S10 S11 S12", "partition S1 S2 S3 C1 | S4 S5 S6"]
    );
    let refusal = |line: &str| scenario.parse_command(line).unwrap_err().to_string();
    assert!(refusal("crash S5..S2").contains("expected S5 or a later server"));
    assert!(refusal("crash S5..S13").contains("expected a server (S1 to S12)"));
    assert!(refusal("crash S5 S4..S6").contains("each name only once"));
}

const REGIONS: &str = "\
raft 1
servers 5
clients 1
seed 1
region europe S1 S2 C1
region us S3 S4
set latency europe<->us 45ms
set latency S1->S3 90ms
";

#[test]
fn regions_have_a_latency_between_them() {
    let scenario = Scenario::parse(REGIONS).unwrap();
    assert_eq!(scenario.to_string(), REGIONS);
    assert_eq!(
        Scenario::parse_text_or_link(&scenario.fragment()),
        Ok(scenario.clone())
    );
    let settings = Settings::of(&scenario);
    let latency = |from: &str, to: &str| {
        let Command::Cut(link) = scenario.parse_command(&format!("cut {from}->{to}")).unwrap() else {
            panic!("a link");
        };
        settings.latency.of(link.from, link.to).usual.max.0 / 1_000
    };
    let expected = [
        ("S1", "S2", 15),
        ("S3", "S1", 45),
        ("S1", "S3", 90), // set after the regions
        ("C1", "S4", 45),
        ("S5", "S4", 15),
    ];
    for (from, to, ms) in expected {
        assert_eq!(latency(from, to), ms, "{from}->{to}");
    }
    let within = Scenario::parse("raft 1;region europe S1 S3 C1;set latency europe<->europe 2ms").unwrap();
    let links = links_between(&within.regions, within.regions[0].name, within.regions[0].name);
    assert_eq!(
        links
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>()
            .join(" "),
        "S1->S3 S3->S1 S1->C1 C1->S1 S3->C1 C1->S3"
    );
    let changed = scenario.parse_command("set latency us<->europe 1ms").unwrap();
    assert_eq!(changed.to_string(), "set latency europe<->us 1ms");
}

#[test]
fn mistakes_about_regions_are_explained() {
    let refusal = |lines: &str| {
        let text = format!("raft 1\nservers 4\nregion europe S1 S2\n{lines}");
        Scenario::parse(&text).unwrap_err().to_string()
    };
    assert!(refusal("region europe S3").contains("expected a new name"));
    assert!(refusal("region S3 S4").contains("expected a new name"));
    assert!(refusal("region us S2").contains("each name only once"));
    assert!(refusal("region us S5").contains("expected a server (S1 to S4)"));
    assert!(refusal("set latency europe<->asia 45ms").contains("expected a region that a line"));
    assert!(refusal("set loss europe<->asia 1%").contains("or a region"));
    let none = Scenario::parse("raft 1\nset latency europe<->us 45ms")
        .unwrap_err()
        .to_string();
    assert!(none.contains("expected a region that a line"), "{none}");
    let fewer = Scenario::parse("raft 1\nregion europe S1 S2\nservers 1")
        .unwrap_err()
        .to_string();
    assert!(fewer.contains("expected a server (S1)"), "{fewer}");
}
