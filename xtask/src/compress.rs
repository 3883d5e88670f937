//! Compresses a module with xz.

use std::error::Error;
use std::fs;
use std::io::Write;

use lzma_rust2::{CheckType, XzOptions, XzWriter};

pub fn compress(module: &str, file: &str) -> Result<(), Box<dyn Error>> {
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
