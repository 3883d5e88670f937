//! The steps of the build that change WebAssembly modules:
//!
//! * `xtask bindings MODULE.wasm FOLDER` writes the JavaScript bindings of a compiled module.
//! * `xtask sorted-bindings MODULE.wasm FOLDER` does the same, and sorts the functions and their locals so that the module compresses better.
//! * `xtask compress MODULE.wasm FILE.xz` compresses a module for the download.
//! * `xtask meter MODULE.wasm FILE.wasm` writes a module that its host can stop.

mod locals;
mod meter;
mod sort;

use std::env::args;
use std::error::Error;
use std::fs;
use std::io::Write;
use std::path::Path;

use lzma_rust2::{CheckType, XzOptions, XzWriter};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    match &args().skip(1).collect::<Vec<_>>()[..] {
        [task, module, folder] if task == "bindings" => bindings(module, folder),
        [task, module, folder] if task == "sorted-bindings" => sorted_bindings(module, folder),
        [task, module, file] if task == "meter" => meter::meter(module, file),
        [task, module, file] if task == "compress" => compress(module, file),
        _ => Err(
            "usage: xtask [sorted-]bindings MODULE.wasm FOLDER, or xtask meter|compress MODULE.wasm FILE"
                .into(),
        ),
    }
}

/// Calls wasm-bindgen's generator as a library. The lock file pins its version, and nobody has to install a program first.
fn bindings(module: &str, folder: &str) -> Result<(), Box<dyn Error>> {
    Bindgen::new()
        .input_path(module)
        .web(true)?
        .typescript(true)
        // `www/base/engine/engine.ts` imports the module's address, so that the bundler handles the file only once.
        .omit_default_module_path(true)
        // `strip = true` in the Cargo profile would also remove the target features, which the generator reads.
        .remove_name_section(true)
        .remove_producers_section(true)
        .generate(folder)?;
    Ok(())
}

fn compress(module: &str, file: &str) -> Result<(), Box<dyn Error>> {
    let mut options = XzOptions::with_preset(9);
    options.check_type = CheckType::Crc32;
    // The browser allocates the dictionary, so it is hardly larger than the engine.
    options.lzma_options.dict_size = 2 << 20;
    // Instructions have no alignment, and depend much on the byte before them.
    (options.lzma_options.pb, options.lzma_options.lc) = (0, 4);
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(&fs::read(module)?)?;
    Ok(fs::write(file, writer.finish()?)?)
}

fn sorted_bindings(module: &str, folder: &str) -> Result<(), Box<dyn Error>> {
    bindings(module, folder)?;
    let name = Path::new(module).file_stem().ok_or("the module has no name")?;
    let written = Path::new(folder).join(format!("{}_bg.wasm", name.display()));
    // Functions are compared by their bytes, so the locals come first.
    let renumbered = locals::renumbered(&fs::read(&written)?)?;
    fs::write(&written, sort::sorted(&renumbered)?)?;
    Ok(())
}
