//! Atomic file writes and file locks. A killed process leaves the old file, and readers never see a partial file.

use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use tempfile::NamedTempFile;

/// Maximum length of a chain of symbolic links, as on Linux.
const MAX_LINKS: usize = 40;

/// The read permissions of a written file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readers {
    /// Only the owner, for passwords, keys and codes. Applies from the first byte, even if others could read the old
    /// file.
    Owner,
    /// The permissions of the old file, or the default permissions for a new file.
    Usual,
}

/// Atomically creates or replaces a file. Follows symbolic links and replaces their target.
///
/// Writes in place if replacing is impossible, such as in a read-only folder or for `/dev/stdout`.
///
/// # Errors
/// File system errors. The old file is then unchanged, unless it was written in place.
pub fn replace(file: &Path, bytes: &[u8], readers: Readers) -> io::Result<()> {
    match file_descriptor_from_path(file).as_deref() {
        Some("1") => {
            return io::stdout()
                .write_all(bytes)
                .and_then(|()| io::stdout().flush());
        }
        Some("2") => return io::stderr().write_all(bytes),
        Some(_) => return OpenOptions::new().append(true).open(file)?.write_all(bytes),
        None => {}
    }

    let existing = match fs::metadata(file) {
        Ok(existing) if !existing.is_file() => {
            return OpenOptions::new().write(true).open(file)?.write_all(bytes);
        }
        Ok(existing) => Some(existing),
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        Err(error) => return Err(error),
    };

    let file = &resolve_symlinks(file)?;
    let replaced = write_sibling_temp_file(file, bytes, readers, existing.as_ref())
        .and_then(|new| new.persist(file).map_err(|error| error.error));
    match replaced {
        Ok(_) => Ok(()),
        // The folder can be read-only, and a bind-mounted file cannot be replaced by renaming.
        Err(error)
            if existing.is_some()
                && matches!(
                    error.kind(),
                    ErrorKind::PermissionDenied | ErrorKind::ResourceBusy
                ) =>
        {
            overwrite_in_place(file, bytes, readers)
        }
        Err(error) => Err(error),
    }
}

/// Atomically creates a new file.
///
/// # Errors
/// [`ErrorKind::AlreadyExists`] if the file exists, which leaves it unchanged, and other file system errors.
pub fn create(file: &Path, bytes: &[u8], readers: Readers) -> io::Result<()> {
    if fs::symlink_metadata(file).is_ok() {
        return Err(ErrorKind::AlreadyExists.into());
    }
    let new = write_sibling_temp_file(file, bytes, readers, None)?;
    new.persist_noclobber(file).map_err(|error| error.error)?;
    Ok(())
}

/// Returns whether the path leads to a regular file that [`replace`] would replace, and not to a pipe or descriptor.
#[must_use]
pub fn is_regular(file: &Path) -> bool {
    file.is_file() && file_descriptor_from_path(file).is_none()
}

/// Returns the number of the open descriptor that a path such as `/dev/stdout` or `/dev/fd/3` refers to.
///
/// Such a path can lead to a regular file. Replacing that file would detach it from the descriptor.
fn file_descriptor_from_path(file: &Path) -> Option<String> {
    let links = std::iter::successors(Some(file.to_owned()), |link| {
        Some(link.parent()?.join(fs::read_link(link).ok()?))
    });
    let is_descriptor = |link: &PathBuf| {
        let folder = link.parent().unwrap_or(link);
        folder == Path::new("/dev/fd") || folder == Path::new("/proc/self/fd")
    };
    let found = links.take(MAX_LINKS).find(is_descriptor)?;
    Some(found.file_name()?.to_str()?.to_owned())
}

fn resolve_symlinks(file: &Path) -> io::Result<PathBuf> {
    let mut file = file.to_owned();
    for _ in 0..MAX_LINKS {
        let Ok(to) = fs::read_link(&file) else {
            return Ok(file);
        };
        file = file.parent().map(|folder| folder.join(&to)).unwrap_or(to);
    }
    Err(io::Error::other("too many levels of symbolic links"))
}

fn write_sibling_temp_file(
    file: &Path,
    bytes: &[u8],
    readers: Readers,
    existing: Option<&Metadata>,
) -> io::Result<NamedTempFile> {
    let folder = file
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty());
    #[cfg_attr(not(unix), allow(unused_mut))]
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    if readers == Readers::Usual {
        // The umask still applies.
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o666));
    }
    let new = builder.tempfile_in(folder.unwrap_or(Path::new(".")));
    let mut new = new.map_err(strip_path_from_error)?;

    if let Some(existing) = existing {
        #[cfg(unix)]
        preserve_file_owner(new.as_file(), existing);
        if readers == Readers::Usual {
            new.as_file().set_permissions(existing.permissions())?;
        }
    }

    new.as_file_mut().write_all(bytes)?;
    new.as_file().sync_all()?;
    Ok(new)
}

/// Strips the temporary file's path from an error, because it means nothing to the user.
fn strip_path_from_error(error: io::Error) -> io::Error {
    let cause = error.get_ref().and_then(|error| error.source());
    match cause.map(ToString::to_string) {
        Some(cause) => io::Error::new(error.kind(), cause),
        None => error,
    }
}

/// Keeps the owner when root replaces a user's file. For other users, the call may fail and is not needed.
#[cfg(unix)]
fn preserve_file_owner(new: &File, existing: &Metadata) {
    use std::os::unix::fs::{MetadataExt, fchown};
    let _ = fchown(new, Some(existing.uid()), Some(existing.gid()));
}

fn overwrite_in_place(file: &Path, bytes: &[u8], readers: Readers) -> io::Result<()> {
    #[cfg(unix)]
    if readers == Readers::Owner {
        fs::set_permissions(file, std::os::unix::fs::PermissionsExt::from_mode(0o600))?;
    }
    #[cfg(not(unix))]
    let _ = readers;
    fs::write(file, bytes)
}

/// An exclusive lock on a file, which is released on drop.
#[derive(Debug)]
pub struct Lock {
    _file: File,
}

/// Blocks until it holds an exclusive lock for a read-modify-write of the file.
///
/// The lock is a separate `.lock` file, because the file itself gets replaced.
///
/// # Errors
/// File system errors.
pub fn lock(file: &Path) -> io::Result<Lock> {
    let file = resolve_symlinks(file)?;
    let mut name = file.clone().into_os_string();
    name.push(".lock");
    let opened = match open_lock_file(Path::new(&name)) {
        // In a read-only folder the file is written in place, so lock the file itself.
        Err(error) if error.kind() == ErrorKind::PermissionDenied => open_lock_file(&file),
        opened => opened,
    };
    Ok(Lock { _file: opened? })
}

#[cfg(unix)]
fn open_lock_file(name: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false);
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let file = options.open(name)?;
    // Ignore other errors: some file systems have no locks, and a single process still works there.
    while rustix::fs::flock(&file, rustix::fs::FlockOperation::LockExclusive)
        == Err(rustix::io::Errno::INTR)
    {}
    Ok(file)
}

/// On Windows, opening a file without sharing locks it.
#[cfg(windows)]
fn open_lock_file(name: &Path) -> io::Result<File> {
    const IN_USE: i32 = 32;
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false);
    std::os::windows::fs::OpenOptionsExt::share_mode(&mut options, 0);
    loop {
        match options.open(name) {
            Err(error) if error.raw_os_error() == Some(IN_USE) => {
                std::thread::sleep(std::time::Duration::from_millis(10));
            }
            opened => return opened,
        }
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::os::unix::fs::{FileTypeExt, PermissionsExt, symlink};
    use std::os::unix::net::UnixListener;

    use super::*;

    fn permission_bits(file: &Path) -> u32 {
        fs::metadata(file).unwrap().permissions().mode() & 0o777
    }

    #[test]
    fn writing_a_secret_makes_the_file_readable_only_by_its_owner() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("manifest.yaml");
        fs::write(&file, "old and long").unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o644)).unwrap();
        let mut reader = File::open(&file).unwrap();
        replace(&file, b"secret", Readers::Owner).unwrap();
        assert_eq!(
            (fs::read(&file).unwrap().as_slice(), permission_bits(&file)),
            (&b"secret"[..], 0o600)
        );
        // A reader that opened the old file still reads the old content.
        let old = io::read_to_string(&mut reader).unwrap();
        assert_eq!(old, "old and long");
        let left = fs::read_dir(folder.path()).unwrap();
        assert_eq!(left.count(), 1, "nothing is left beside it");
    }

    #[test]
    fn replacing_file_content_preserves_the_file_type_and_permissions() {
        let folder = tempfile::tempdir().unwrap();
        let (file, link) = (folder.path().join("real"), folder.path().join("link"));
        symlink("real", &link).unwrap();
        replace(&link, b"new", Readers::Usual).unwrap();
        assert_ne!(
            permission_bits(&file),
            0o600,
            "a new file has the usual permissions"
        );
        fs::set_permissions(&file, fs::Permissions::from_mode(0o640)).unwrap();
        replace(&link, b"newer", Readers::Usual).unwrap();
        assert_eq!(
            (fs::read(&file).unwrap().as_slice(), permission_bits(&file)),
            (&b"newer"[..], 0o640)
        );
        assert_eq!(fs::read_link(&link).unwrap(), Path::new("real"));
        assert_eq!(
            create(&link, b"", Readers::Usual).unwrap_err().kind(),
            ErrorKind::AlreadyExists
        );

        let socket = folder.path().join("socket");
        let _listener = UnixListener::bind(&socket).unwrap();
        assert!(replace(&socket, b"", Readers::Owner).is_err());
        assert!(fs::metadata(&socket).unwrap().file_type().is_socket());
        symlink("round", folder.path().join("round")).unwrap();
        assert!(replace(&folder.path().join("round"), b"", Readers::Usual).is_err());
    }

    #[test]
    fn lock_serializes_concurrent_updates() {
        let folder = tempfile::tempdir().unwrap();
        let file = &folder.path().join("count");
        replace(file, b"0", Readers::Usual).unwrap();
        std::thread::scope(|threads| {
            for _ in 0..8 {
                threads.spawn(|| {
                    for _ in 0..20 {
                        let _lock = lock(file).unwrap();
                        let count: u32 = fs::read_to_string(file).unwrap().parse().unwrap();
                        replace(file, (count + 1).to_string().as_bytes(), Readers::Usual).unwrap();
                    }
                });
            }
        });
        assert_eq!(fs::read_to_string(file).unwrap(), "160");
    }
}
