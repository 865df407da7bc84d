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
