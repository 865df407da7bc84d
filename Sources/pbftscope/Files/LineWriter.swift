internal import Language
internal import Platform

/// Writes a command's output line by line, with control characters and embedded line breaks
/// escaped.
struct LineWriter {
  private var writer: BufferedWriter
  /// Whether a long line breaks between words; a file or a pipe always gets it whole.
  private let wrapsOnTerminal: Bool

  /// Creates a writer for a file descriptor, which is stdout by default.
  init(_ stream: Int32 = STDOUT_FILENO, wrapsOnTerminal: Bool = false) {
    (writer, self.wrapsOnTerminal) = (BufferedWriter(stream), wrapsOnTerminal)
  }

  mutating func write(_ line: String) {
    let text: String = line.escapingControlCharacters
    writer.write(
      (wrapsOnTerminal ? StandardStreams.wrapped(text, for: writer.descriptor) : text) + "\n")
  }

  /// Writes a text of several lines.
  mutating func write(lines text: String) {
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      write(String(line))
    }
  }

  /// Writes out the buffered lines.
  mutating func flush() { writer.flush() }

  /// Whether every write so far has succeeded.
  var allWritesSucceeded: Bool { writer.writeError == nil }

  /// Flushes the buffer, and throws if any write to stdout failed.
  mutating func finish() throws(FileError) {
    flush()
    // A failed write to stderr must not change the command's exit status.
    if let problem = writer.writeError, writer.descriptor == STDOUT_FILENO {
      throw FileError("stdout: the output is incomplete: \(problem)")
    }
  }

  /// Writes lines to stdout and flushes them; throws if a write fails.
  static func print(_ lines: [String], wrapsOnTerminal: Bool = false) throws(FileError) {
    var output: LineWriter = LineWriter(wrapsOnTerminal: wrapsOnTerminal)
    for line in lines { output.write(line) }
    try output.finish()
  }

  /// Writes a text and a final line break to stdout and flushes them; throws if a write fails.
  static func print(text: some StringProtocol, wrapsOnTerminal: Bool = false) throws(FileError) {
    try print(
      text.split(separator: "\n", omittingEmptySubsequences: false).map { String($0) },
      wrapsOnTerminal: wrapsOnTerminal)
  }
}

/// Buffers text and writes it in large blocks.
struct BufferedWriter {
  let descriptor: Int32
  private var buffer: [UInt8] = []
  /// The first write error; once it is set, all further output is discarded.
  private(set) var writeError: String?

  init(_ descriptor: Int32) { self.descriptor = descriptor }

  mutating func write(_ text: String) { write(bytes: text.utf8) }

  mutating func write(bytes: some Sequence<UInt8>) {
    guard writeError == nil else { return }
    buffer.append(contentsOf: bytes)
    if buffer.count > 1 << 16 { flush() }
  }

  mutating func flush() {
    if writeError == nil { writeError = StandardStreams.write(buffer, to: descriptor) }
    buffer.removeAll(keepingCapacity: true)
  }
}

/// Returns the text with all terminal control characters escaped, keeping its line breaks.
func escapingControlsExceptNewlines(_ text: String) -> String {
  text.split(separator: "\n", omittingEmptySubsequences: false).map {
    String($0).escapingControlCharacters
  }
  .joined(separator: "\n")
}
