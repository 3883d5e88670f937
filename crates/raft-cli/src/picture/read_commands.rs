//! The typed commands with which the script compares reads (`www/scenario/read-question.ts`), as the lines that a session takes.

use serde_json::Value;

/// `None` if the JSON has any other command.
pub(super) fn lines(json: &str) -> Option<String> {
    let commands: Vec<Value> = serde_json::from_str(json).ok()?;
    commands.iter().map(line).collect()
}

fn line(command: &Value) -> Option<String> {
    let text = |path| command.pointer(path).and_then(Value::as_str);
    Some(match text("/type")? {
        "wait" => format!("+{}ms ", command["us"].as_u64()?.div_ceil(1_000)),
        "clients" => format!("clients {}\n", command["count"]),
        "set" => format!("set {} {}\n", text("/setting/name")?, text("/setting/value")?),
        "partition" => {
            let groups: Vec<Vec<String>> = serde_json::from_value(command["groups"].clone()).ok()?;
            let groups: Vec<String> = groups.iter().map(|group| group.join(" ")).collect();
            format!("partition {}\n", groups.join(" | "))
        }
        "operation" if matches!(text("/operation/type")?, "Get" | "Read") => {
            let (key, mode) = (text("/operation/key")?, text("/operation/mode").unwrap_or(""));
            format!("{} get {key} {mode} via {}\n", text("/client")?, text("/via")?)
        }
        _ => return None,
    })
}
