//! `raft judge --html`: one file with the runs and the script that shows them.

use crate::link::HOME;
use crate::output;
use crate::picture::SCRIPT;
use data_encoding::BASE64;
use miniz_oxide::deflate::compress_to_vec_zlib;
use raft_import::Recordings;
use std::fs;

/// Higher levels take much longer and save little.
const COMPRESSION: u8 = 3;

/// Refuses a name that would replace one of the traces.
pub(crate) fn check(path: &str, traces: &[String]) -> Result<(), String> {
    let Ok(existing) = fs::canonicalize(path) else {
        return Ok(());
    };
    // In `raft judge --html a.log b.log`, the first trace stands where the name of the page belongs.
    let is_page = existing
        .extension()
        .is_some_and(|end| end.eq_ignore_ascii_case("html") || end.eq_ignore_ascii_case("htm"));
    let has_content = existing
        .metadata()
        .is_ok_and(|file| file.is_file() && file.len() > 0);
    if has_content && !is_page {
        return Err(format!(
            "--html would replace {path}: expected the name of the page to write, such as failure.html"
        ));
    }
    output::protect_inputs("--html", path, traces)
}

/// Writes the page. All text from the traces is in Base64, so none of it can become markup.
pub(crate) fn write(path: &str, files: &[Recordings]) -> Result<(), String> {
    let json = serde_json::to_vec(files).map_err(|error| error.to_string())?;
    let runs = BASE64.encode(&compress_to_vec_zlib(&json, COMPRESSION));
    // The first would end the script, and the second could keep it from ending.
    let script = SCRIPT
        .replace("</script", r"<\/script")
        .replace("<!--", r"\x3C!--");
    let home = HOME.unwrap_or_default();
    let page = format!(
        r#"<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>A run of Raft</title>
<div data-home="{home}" data-runs="{runs}">This run of Raft needs JavaScript. If it does not appear, download the file and open it in a browser.</div>
<script>{script}
pictures.showReport(document.querySelector('[data-runs]'));
</script>
</html>
"#
    );
    output::write(path, page)
}
