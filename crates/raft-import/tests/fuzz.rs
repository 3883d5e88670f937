//! The fuzzer's seeds, and each of them with one byte changed.

#[path = "../../../fuzz/src/trace.rs"]
mod trace;

#[test]
fn no_seed_and_no_change_of_one_byte_crashes_the_reader() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../fuzz/seeds/trace");
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let seed = std::fs::read(entry.expect("an entry").path()).expect("a file");
        trace::read(&seed);
        let places = (0..seed.len()).step_by(if option_env!("SWEEP").is_some() { 1 } else { 5 });
        for (place, byte) in places.flat_map(|place| b"019\n\x0c".map(|byte| (place, byte))) {
            let mut changed = seed.clone();
            changed[place] = byte;
            trace::read(&changed);
        }
    }
}
