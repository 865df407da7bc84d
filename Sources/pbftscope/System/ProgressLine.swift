internal import Platform

/// One line on stderr that shows how far a search is; it appears only on a terminal.
struct ProgressLine {
  private let isShown: Bool = isatty(STDERR_FILENO) == 1
  private var lastSecond: Int = -1

  /// Shows a text, at most once in each second since the search began.
  mutating func show(_ text: @autoclosure () -> String, atSecond second: Int) {
    guard isShown, second != lastSecond else { return }
    lastSecond = second
    show(text())
  }

  func show(_ text: String) { if isShown { StandardStreams.send("\r\(text)\u{1b}[K") } }

  func clear() { show("") }
}
