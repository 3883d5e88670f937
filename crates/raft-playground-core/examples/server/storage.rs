//! Stable storage: a file to which every [`Write`] is appended as a record with a checksum. Reading the file from the start restores the
//! server's durable state. After a snapshot most records are no longer needed, and a new file replaces the old one.
//!
//! A record consists of the length of its body, the CRC-32 of the body, and the body. A crash may leave an incomplete record at the end of
//! the file. That record was never synced, so no message depended on it, and it is cut off. The program cannot distinguish it from a record
//! that was damaged later. A server that must survive damaged disks has to store how far it had synced.

use crate::codec::{Codec, checksum, length};
use raft_playground_core::{Durable, Write};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Seek, SeekFrom, Write as _};
use std::path::{self, Path, PathBuf};

const NAME: &str = "raft.log";
const HEADER: usize = 8;

pub(crate) struct Storage {
    folder: PathBuf,
    file: File,
    /// Records that are not written to the file yet. They are written together.
    buffer: Vec<u8>,
}

impl Storage {
    /// Opens or creates the file in this folder, and reads its contents.
    pub(crate) fn open(folder: &Path) -> io::Result<(Storage, Durable)> {
        create_folder(&path::absolute(folder)?)?;
        let mut options = OpenOptions::new();
        options.read(true).append(true).create(true);
        let mut file = options.open(folder.join(NAME))?;
        sync_folder(folder)?;
        let mut bytes = Vec::new();
        file.seek(SeekFrom::Start(0))?;
        file.read_to_end(&mut bytes)?;
        let (durable, good) = replay(&bytes);
        if good < bytes.len() {
            eprintln!("cutting {} bytes of a torn record", bytes.len() - good);
            file.set_len(good as u64)?;
        }
        // The server now relies on everything in the file, including what was written but not synced before the restart.
        file.sync_all()?;
        let storage = Storage {
            folder: folder.to_owned(),
            file,
            buffer: Vec::new(),
        };
        Ok((storage, durable))
    }

    /// Adds a write. It is durable after the next [`Storage::sync`].
    pub(crate) fn append(&mut self, write: &Write) {
        let body = write.encoded();
        length(body.len()).put(&mut self.buffer);
        checksum(&body).put(&mut self.buffer);
        self.buffer.extend(body);
    }

    /// Makes all added writes durable. After an error the state of the disk is unknown, so the server must stop.
    pub(crate) fn sync(&mut self) -> io::Result<()> {
        self.file.write_all(&self.buffer)?;
        self.buffer.clear();
        self.file.sync_data()
    }

    /// Starts a new file with this write, which replaces all earlier ones, and syncs it. After a crash, either the old or the new file
    /// exists. If it is the old one, no message depended on what it lacks.
    pub(crate) fn replace(&mut self, everything: &Write) -> io::Result<()> {
        self.buffer.clear();
        self.append(everything);
        let new = self.folder.join("raft.new");
        self.file = File::create(&new)?;
        self.sync()?;
        fs::rename(new, self.folder.join(NAME))?;
        sync_folder(&self.folder)
    }
}

/// Creates a folder and its missing parents. A folder's name is stored in its parent, so until the parent is synced, a power failure can
/// erase the folder with every vote and entry in it.
fn create_folder(folder: &Path) -> io::Result<()> {
    let Some(parent) = folder.parent() else {
        return Ok(());
    };
    if !parent.exists() {
        create_folder(parent)?;
    }
    fs::create_dir_all(folder)?;
    sync_folder(parent)
}

/// Makes the names in this folder durable. Only Unix allows opening a folder for that.
fn sync_folder(folder: &Path) -> io::Result<()> {
    if cfg!(unix) {
        File::open(folder)?.sync_all()?;
    }
    Ok(())
}

/// The state after these records, and the total length of the complete ones.
fn replay(bytes: &[u8]) -> (Durable, usize) {
    let mut durable = Durable::default();
    let mut good = 0;
    while let Some((write, size)) = record(&bytes[good..]) {
        durable.apply(&write);
        good += size;
    }
    (durable, good)
}

/// The first record in these bytes, and its length.
fn record(bytes: &[u8]) -> Option<(Write, usize)> {
    let mut header = bytes;
    let size = usize::try_from(u32::take(&mut header)?).ok()?;
    let sum = u32::take(&mut header)?;
    let body = header.get(..size).filter(|body| checksum(body) == sum)?;
    Some((Write::decoded(body)?, HEADER + size))
}
