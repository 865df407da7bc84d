internal import Language
internal import Platform

/// What a command answers, line by line on stdout; no line can steer a terminal or be taken for two.
struct LineWriter {
  private var pieces: BufferedWriter

  /// Lines for stdout, or for stderr where stdout has something else to carry.
  init(_ stream: Int32 = STDOUT_FILENO) { pieces = BufferedWriter(stream) }

  mutating func write(_ line: String) { pieces.write(line.visible + "\n") }

  /// Writes a text of several lines.
  mutating func write(lines text: String) {
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      write(String(line))
    }
  }

  /// Hands over what was written until now.
  mutating func flush() { pieces.flush() }

  /// Whether every write has worked until now.
  var isWhole: Bool { pieces.problem == nil }

  /// Writes what is left, and says so if anything could not be written.
  mutating func finish() throws(FileError) {
    flush()
    // How a command ends does not hang on whether anybody can be told.
    if let problem = pieces.problem, pieces.descriptor == STDOUT_FILENO {
      throw FileError("stdout: the output is incomplete: \(problem)")
    }
  }

  /// Writes lines to stdout and finishes.
  static func print(_ lines: [String]) throws(FileError) {
    var output: LineWriter = LineWriter()
    for line in lines { output.write(line) }
    try output.finish()
  }

  /// Writes a text to stdout, adds a line break and finishes.
  static func print(text: some StringProtocol) throws(FileError) {
    try print(text.split(separator: "\n", omittingEmptySubsequences: false).map { String($0) })
  }
}

/// Buffers text and writes it in large blocks.
struct BufferedWriter {
  let descriptor: Int32
  private var buffer: [UInt8] = []
  /// Why something could not be written; then nothing more is.
  private(set) var problem: String?

  init(_ descriptor: Int32) { self.descriptor = descriptor }

  mutating func write(_ text: String) { write(bytes: text.utf8) }

  mutating func write(bytes: some Sequence<UInt8>) {
    guard problem == nil else { return }
    buffer.append(contentsOf: bytes)
    if buffer.count > 1 << 16 { flush() }
  }

  mutating func flush() {
    if problem == nil { problem = StandardStreams.write(buffer, to: descriptor) }
    buffer.removeAll(keepingCapacity: true)
  }
}

/// A text whose lines cannot steer a terminal.
func visibleLines(_ text: String) -> String {
  text.split(separator: "\n", omittingEmptySubsequences: false).map { String($0).visible }
    .joined(separator: "\n")
}
