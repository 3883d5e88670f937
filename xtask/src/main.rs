//! The steps of the build that change WebAssembly modules:
//!
//! * `xtask bindings MODULE.wasm FOLDER` writes the JavaScript bindings of a compiled module.
//! * `xtask sorted-bindings MODULE.wasm FOLDER` does the same, and sorts the functions and their locals so that the module compresses better.
//! * `xtask compress MODULE.wasm FILE.xz` compresses a module for the download. It needs the feature `compress`.
//! * `xtask meter MODULE.wasm FILE.wasm` writes a module that its host can stop.

#[cfg(feature = "compress")]
mod compress;
mod locals;
mod meter;
mod sort;

use std::env::args;
use std::error::Error;
use std::fs;
use std::path::Path;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    match &args().skip(1).collect::<Vec<_>>()[..] {
        [task, module, folder] if task == "bindings" => bindings(module, folder),
        [task, module, folder] if task == "sorted-bindings" => sorted_bindings(module, folder),
        [task, module, file] if task == "meter" => meter::meter(module, file),
        #[cfg(feature = "compress")]
        [task, module, file] if task == "compress" => compress::compress(module, file),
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

fn sorted_bindings(module: &str, folder: &str) -> Result<(), Box<dyn Error>> {
    bindings(module, folder)?;
    let name = Path::new(module).file_stem().ok_or("the module has no name")?;
    let written = Path::new(folder).join(format!("{}_bg.wasm", name.display()));
    // Functions are compared by their bytes, so the locals come first.
    let renumbered = locals::renumbered(&fs::read(&written)?)?;
    fs::write(&written, sort::sorted(&renumbered)?)?;
    Ok(())
}
