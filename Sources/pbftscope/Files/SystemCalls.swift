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
