internal import ArgumentParser
internal import Language
internal import Platform

/// Writes messages for the user to the standard streams.
enum StandardStreams {
  /// Makes sure that nothing that cannot be written ends the program by itself, and that signals do.
  static func prepare() {
    // Who was started by a thread that takes no signals would take none either.
    var none = sigset_t()
    sigemptyset(&none)
    sigprocmask(SIG_SETMASK, &none, nil)
    // Where files may not grow, a write is refused and the program says so.
    signal(SIGXFSZ, SIG_IGN)
    // Who reads no further ends what is written for him, also where whoever started this ignores the signal.
    signal(SIGPIPE, SIG_DFL)
    // A file that is opened would take the place of a stream that was closed, and what is said would go there.
    // What stands there instead refuses to be used, as a closed stream does.
    for stream in STDIN_FILENO...STDERR_FILENO where fcntl(stream, F_GETFD) < 0 {
      _ = open("/dev/null", stream == STDIN_FILENO ? O_WRONLY : O_RDONLY)
    }
  }

  /// Says something in one line or several; where it cannot be said, all else goes on, and the reason is returned.
  @discardableResult
  static func writeMessage(_ text: String, on stream: Int32 = STDERR_FILENO) -> String? {
    guard !text.isEmpty else { return nil }
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    return send(lines.map { readable(String($0)).visible + "\n" }.joined(), on: stream)
  }

  /// Writes what may steer a terminal, such as a line that is written over.
  @discardableResult
  static func send(_ text: String, on stream: Int32 = STDERR_FILENO) -> String? {
    // Whoever does not listen to errors does not change how the program ends.
    var before = sigaction()
    sigaction(SIGPIPE, nil, &before)
    signal(SIGPIPE, SIG_IGN)
    defer { sigaction(SIGPIPE, &before, nil) }
    return write(Array(text.utf8), to: stream)
  }

  /// A line that is too long to be read, without its middle.
  static func readable(_ line: String) -> String {
    let (start, end) = (700, 300)
    guard line.utf8.count > start + end else { return line }
    // Not by characters: of accents one may have a million.
    return String(line.unicodeScalars.prefix(start)) + " … "
      + String(line.unicodeScalars.suffix(end))
  }

  /// Writes everything to a descriptor; returns the reason where it cannot be.
  static func write(_ bytes: [UInt8], to descriptor: Int32) -> String? {
    bytes.withUnsafeBytes { bytes in
      var done = 0
      while done < bytes.count {
        let rest = UnsafeRawBufferPointer(rebasing: bytes[done...])
        let count = Platform.write(descriptor, rest.baseAddress, rest.count)
        if count > 0 {
          done += count
        } else if count < 0, errno == EAGAIN {
          // Somebody else has made it a stream that does not wait.
          usleep(1_000)
        } else if count == 0 || errno != EINTR {
          return lastSystemError
        }
      }
      return nil
    }
  }
}

/// Says in one line on stderr what is wrong; the exit code is 2.
func fail(_ line: String) -> ExitCode {
  StandardStreams.writeMessage("pbftscope: \(line)")
  return ExitCode(2)
}
