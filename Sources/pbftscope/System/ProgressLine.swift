internal import Platform

/// A line on stderr that shows the progress of a search; the line appears only if stderr is a
/// terminal.
struct ProgressLine {
  private let isStderrTerminal: Bool = isatty(STDERR_FILENO) == 1
  private var lastUpdateSecond: Int = -1

  /// Shows `text`, at most once per second; `second` is the search's elapsed time.
  mutating func show(_ text: @autoclosure () -> String, atSecond second: Int) {
    guard isStderrTerminal, second != lastUpdateSecond else { return }
    lastUpdateSecond = second
    show(text())
  }

  func show(_ text: String) {
    if isStderrTerminal { StandardStreams.writeUnescaped("\r\(text)\u{1b}[K") }
  }

  func clear() { show("") }
}
