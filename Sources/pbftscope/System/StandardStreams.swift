internal import ArgumentParser
internal import Cells
internal import Language
internal import Platform

/// Writes messages for the user to the standard streams.
enum StandardStreams {
  /// Sets up signal handling and the standard streams at start-up, whatever state the parent
  /// process left them in.
  static func setUp() {
    // Unblock all signals, because the signal mask is inherited from the parent process.
    var emptyMask = sigset_t()
    sigemptyset(&emptyMask)
    sigprocmask(SIG_SETMASK, &emptyMask, nil)
    // Exceeding the file size limit should cause a write error that can be reported, not kill the
    // program.
    signal(SIGXFSZ, SIG_IGN)
    // End the program when it writes to a closed pipe, even if the parent process ignores SIGPIPE.
    signal(SIGPIPE, SIG_DFL)
    // Open `/dev/null` in place of any closed standard stream. Otherwise the next opened file would
    // get that descriptor, and messages would be written into it. Stdin is opened write-only and
    // the others read-only, so using the stream still fails.
    for stream in STDIN_FILENO...STDERR_FILENO where fcntl(stream, F_GETFD) < 0 {
      _ = open("/dev/null", stream == STDIN_FILENO ? O_WRONLY : O_RDONLY)
    }
  }

  /// Writes a message with control characters escaped and overlong lines shortened; returns the
  /// error if that fails.
  @discardableResult
  static func writeMessage(_ text: String, on stream: Int32 = STDERR_FILENO) -> String? {
    guard !text.isEmpty else { return nil }
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    return writeUnescaped(
      lines.map { abbreviated(String($0)).escapingControlCharacters + "\n" }.joined(), on: stream)
  }

  /// Writes each warning about a file on its own line of stderr.
  static func writeWarnings(_ warnings: [some CustomStringConvertible], about file: String) {
    for warning in warnings { writeMessage("pbftscope: \(file): \(warning)") }
  }

  /// Writes text unchanged, including any terminal control sequences; returns the error if the
  /// write fails.
  @discardableResult
  static func writeUnescaped(_ text: String, on stream: Int32 = STDERR_FILENO) -> String? {
    // Ignore SIGPIPE during the write, so that a closed pipe does not change the program's exit
    // status.
    var previousAction = sigaction()
    sigaction(SIGPIPE, nil, &previousAction)
    signal(SIGPIPE, SIG_IGN)
    defer { sigaction(SIGPIPE, &previousAction, nil) }
    return write(Array(text.utf8), to: stream)
  }

  /// Returns the number of columns, or nil if the stream is not a terminal of known size.
  static func terminalWidth(of stream: Int32) -> Int? {
    var size: winsize = winsize()
    return ioctl(stream, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : nil
  }

  /// Breaks long lines between words if the stream is a terminal, and keeps their indentation.
  static func wrapped(_ text: String, for stream: Int32) -> String {
    guard let width = terminalWidth(of: stream) else { return text }
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
      let indent: Substring = line.prefix(width / 2).prefix { $0 == " " }
      return [Span(String(line[indent.endIndex...]))].wrapped(width: width - indent.count)
        .map { String(indent) + $0.map(\.text).joined() }.joined(separator: "\n")
    }.joined(separator: "\n")
  }

  /// Shortens an overlong line by replacing its middle with an ellipsis.
  static func abbreviated(_ line: String) -> String {
    let (prefixLength, suffixLength) = (700, 300)
    // Count Unicode scalars, because a single character can have any number of combining marks.
    guard line.unicodeScalars.count > prefixLength + suffixLength else { return line }
    return String(line.unicodeScalars.prefix(prefixLength)) + " … "
      + String(line.unicodeScalars.suffix(suffixLength))
  }

  /// Writes all bytes to a descriptor, and returns the error message if that fails.
  static func write(_ bytes: [UInt8], to descriptor: Int32) -> String? {
    ProgressLine.hiding(whileWritingTo: descriptor) { writeAll(bytes, to: descriptor) }
  }

  private static func writeAll(_ bytes: [UInt8], to descriptor: Int32) -> String? {
    bytes.withUnsafeBytes { bytes in
      var bytesWritten = 0
      while bytesWritten < bytes.count {
        let rest = UnsafeRawBufferPointer(rebasing: bytes[bytesWritten...])
        let count = Platform.write(descriptor, rest.baseAddress, rest.count)
        if count > 0 {
          bytesWritten += count
        } else if count < 0, errno == EAGAIN {
          // Another process has made the stream non-blocking, so wait briefly and retry.
          usleep(1_000)
        } else if count == 0 || errno != EINTR {
          return lastSystemError
        }
      }
      return nil
    }
  }
}

/// Prints an error message to stderr, and returns exit code 2 for the caller to throw.
func fail(_ line: String) -> ExitCode {
  StandardStreams.writeMessage("pbftscope: \(line)")
  return ExitCode(2)
}
