internal import Platform

/// The system's error message for the current value of `errno`.
var lastSystemError: String { String(cString: strerror(errno)) }

/// Whether a path names a folder, or a link to one.
func isFolder(_ path: String) -> Bool {
  var status: stat = stat()
  return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
}

extension stat {
  var modificationTime: timespec {
    #if canImport(Darwin)
      st_mtimespec
    #else
      st_mtim
    #endif
  }
}

/// Creates an empty file; returns false if the path exists or cannot be created.
func createEmptyFile(_ path: String) -> Bool {
  let descriptor: Int32 = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
  if descriptor >= 0 { close(descriptor) }
  return descriptor >= 0
}

/// The number of bytes in a regular file; nil for anything else.
func sizeOfRegularFile(_ path: String) -> Int? {
  var status: stat = stat()
  return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : nil
}

/// Flushes a file to disk, so that it survives a power cut; returns false if that fails.
func flushToDisk(_ descriptor: Int32) -> Bool {
  #if canImport(Darwin)
    // `fsync` leaves the data in the drive's cache there, but is all that some file systems have.
    let isFlushed: Bool = fcntl(descriptor, F_FULLFSYNC) != -1 || fsync(descriptor) == 0
  #else
    let isFlushed: Bool = fdatasync(descriptor) == 0
  #endif
  // A file system that cannot flush at all is no error.
  return isFlushed || errno == EINVAL || errno == ENOTSUP
}

/// Flushes a folder's entries to disk where possible, so that new file names survive a power cut.
func flushFolderToDisk(_ path: String) {
  let descriptor: Int32 = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
  guard descriptor >= 0 else { return }
  _ = flushToDisk(descriptor)
  close(descriptor)
}

/// Returns the absolute path that the system takes a path to mean, whether or not the file exists.
///
/// After a symbolic link, `..` is the folder above the link's target.
func realPath(of path: String) -> String {
  if let resolved = realpath(path, nil) {
    defer { free(resolved) }
    return String(cString: resolved)
  }
  guard path != "." else { return path }
  let nameStart: String.Index = path.lastIndex(of: "/").map(path.index(after:)) ?? path.startIndex
  return joinPath(realPath(of: folder(of: path)), String(path[nameStart...]))
}
