internal import Cells

/// Measures how long the running program takes to answer "what if".
extension Bench {
  /// The keys that ask each question.
  private static let questions: [(name: String, keys: String)] = [
    ("crashed-primary", "c"), ("lost-replies", "brepl\r"), ("lost-new-view", "blose new\r"),
    ("omitted-request", "bomi\r"), ("no-signatures", "bsig\r"), ("small-quorum", "bquo\r"),
    ("five-replicas", "b5\r"), ("lost-checkpoints", "blose che\r"), ("slow-primary", "d"),
  ]

  /// The bar at the left edge of an outcome's caption.
  private static let captionBar: String = String(Glyphs.unicode.marginBar)

  /// Prints the time from the key `O` to the frame with the result, at 80x24.
  func measureOutcomes(_ name: String) throws {
    for question in Self.questions where begins("\(name)-\(question.name)") {
      var times: [Double] = []
      for _ in 0..<5 {
        let scratch: ScratchFolder = try ScratchFolder()
        guard let terminal = PseudoTerminal([], columns: 80, rows: 24, state: scratch.path),
          terminal.read(for: .seconds(10), until: Self.endOfFrameText)
        else { return reportNotMeasured(name, "no frame came") }
        terminal.type(question.keys)
        terminal.read(for: .seconds(1.5))
        let start: ContinuousClock.Instant = ContinuousClock.now
        terminal.type("O")
        guard terminal.read(for: .seconds(60), until: Self.captionBar) else {
          return reportNotMeasured(name, "no outcome came")
        }
        times.append(Self.seconds(since: start) * 1_000)
        terminal.terminate()
      }
      Self.print(
        "\(name)-\(question.name)", medianOf: times, "ms", extraFields: "\"starts\":\(times.count)")
    }
  }
}
