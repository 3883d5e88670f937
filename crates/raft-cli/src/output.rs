//! Writes output files. Every command uses [`write_with`], so a failed write never damages an existing file.

use crate::out;
use std::fs::{self, File, Metadata};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// Linux gives up after this many symbolic links too.
const MAX_LINKS: usize = 40;

/// Whether a file name stands for standard output.
pub(crate) fn is_stdout(path: &Path) -> bool {
    path == Path::new("-") || path == Path::new("/dev/stdout")
}

/// Whether two names lead to the same regular file, which need not exist yet.
pub(crate) fn is_same_file(one: &Path, other: &Path) -> bool {
    if is_stdout(one) || is_stdout(other) || one.exists() && !one.is_file() {
        return false;
    }
    matches!((resolve(one), resolve(other)), (Ok(one), Ok(other)) if one == other)
}

/// Refuses an output file that is one of the command's inputs. The input `-` is the file redirected to standard input.
pub(crate) fn protect_inputs(flag: &str, output: &str, inputs: &[String]) -> Result<(), String> {
    for input in inputs {
        let input = Path::new(if input == "-" { "/dev/stdin" } else { input });
        if input.exists() && is_same_file(input, output.as_ref()) {
            return Err(format!(
                "{flag} would replace {output}, which is an input: name another file"
            ));
        }
    }
    Ok(())
}

/// Also refuses any other scenario file. In `raft run --trace *.raft`, the first scenario takes the place of the output.
pub(crate) fn protect_scenarios(flag: &str, output: &str, inputs: &[String]) -> Result<(), String> {
    protect_inputs(flag, output, inputs)?;
    if output.ends_with(".raft") && Path::new(output).is_file() {
        return Err(format!(
            "{flag} would replace {output}, which is a scenario: name another file"
        ));
    }
    Ok(())
}

/// [`write_with`] for content that is already in memory.
pub(crate) fn write(path: impl AsRef<Path>, content: impl AsRef<[u8]>) -> Result<(), String> {
    write_with(path, |file| file.write_all(content.as_ref()))
}

/// Also creates its parents. It may exist already.
pub(crate) fn create_directory(path: &Path) -> Result<(), String> {
    fs::create_dir_all(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Creates or replaces a regular file atomically. Pipes and devices are written directly, and `-` is standard output.
pub(crate) fn write_with(
    path: impl AsRef<Path>,
    content: impl FnOnce(&mut Sink) -> io::Result<()>,
) -> Result<(), String> {
    let path = path.as_ref();
    if is_stdout(path) {
        out::exit_on_error(fill(&mut io::stdout(), content));
        return Ok(());
    }
    // Opening fails for a read-only file, which a rename would replace regardless.
    let written = match File::options().append(true).open(path) {
        Ok(mut file) => match file.metadata() {
            Ok(old) if old.is_file() && !is_descriptor(path) => replace(path, Some(&old), content),
            _ => fill(&mut file, content),
        },
        Err(error) if error.kind() == ErrorKind::NotFound => replace(path, None, content),
        Err(error) => Err(error),
    };
    written.map_err(|error| format!("{}: {error}", path.display()))
}

/// Where the content of an output file goes.
pub(crate) type Sink<'a> = BufWriter<&'a mut dyn Write>;

fn fill(file: &mut dyn Write, content: impl FnOnce(&mut Sink) -> io::Result<()>) -> io::Result<()> {
    let mut sink = BufWriter::new(file);
    content(&mut sink)?;
    sink.flush()
}

/// Whether a name stands for a file that the shell has opened. After a rename, the shell would write to a deleted file.
fn is_descriptor(path: &Path) -> bool {
    ["/dev/stderr", "/dev/fd", "/proc/self/fd"]
        .iter()
        .any(|start| path.starts_with(start))
}

/// Writes a temporary file in the same directory, and renames it.
fn replace(
    path: &Path,
    old: Option<&Metadata>,
    content: impl FnOnce(&mut Sink) -> io::Result<()>,
) -> io::Result<()> {
    // Without a handler, exceeding `ulimit -f` kills the process, and the temporary file stays.
    #[cfg(unix)]
    {
        use std::sync::{Arc, atomic::AtomicBool};
        signal_hook::flag::register(signal_hook::consts::SIGXFSZ, Arc::<AtomicBool>::default())?;
    }
    let path = resolve(path)?;
    let mut temporary = tempfile::Builder::new()
        .prefix("raft-")
        .suffix(".partial")
        .make_in(path.with_file_name(""), |name| File::create_new(name))?;
    let file = temporary.as_file_mut();
    if let Some(old) = old {
        copy_access(old, file)?;
    }
    fill(file, content)?;
    if old.is_some() {
        file.sync_all()?; // otherwise a power failure can lose both versions
    }
    temporary.persist(path)?;
    Ok(())
}

fn copy_access(old: &Metadata, new: &File) -> io::Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, fchown};
        let _ = fchown(new, Some(old.uid()), Some(old.gid())); // only root may give a file away
    }
    new.set_permissions(old.permissions())
}

/// The absolute path of the file behind any symbolic links. Only its directory must exist.
fn resolve(path: &Path) -> io::Result<PathBuf> {
    let mut path = std::path::absolute(path)?;
    for _ in 0..MAX_LINKS {
        let Ok(target) = fs::read_link(&path) else { break };
        path.set_file_name(target);
    }
    let is_directory = path.as_os_str().as_encoded_bytes().ends_with(b"/");
    match (path.parent(), path.file_name()) {
        (Some(directory), Some(name)) if !is_directory => Ok(fs::canonicalize(directory)?.join(name)),
        _ => Err(ErrorKind::IsADirectory.into()),
    }
}
