internal import Cells
internal import Language
internal import Search
internal import Simulation

/// Taking a fault back.
extension Model {
  /// The user's own command that the next step would repeat; nil if an event or a line of the lesson comes next.
  var upcomingCommand: Command? {
    guard let command = history.nextCommand, !isRecorded else { return nil }
    // The program itself sends the first request of a new cluster.
    if history.step == 0, case .request = command { return nil }
    let isScripted: Bool =
      lesson?.reached.contains { $0.step > history.step && $0.isOnLine(of: history) } == true
    return isScripted ? nil : command
  }

  /// Goes on without the upcoming command, or else lists the earlier faults.
  mutating func retract() {
    guard upcomingCommand == nil else { return beginSearch(.retract(step: nil)) }
    let faults: [PastFault] = history.faults.reversed()
    guard !faults.isEmpty else {
      notice = Notice(refusal: "there is no fault to take back on this branch")
      return
    }
    (overlay, isRunning) = (.retractions(faults, choice: 0), false)
  }

  mutating func handleRetractionKey(
    _ key: Key, _ faults: [PastFault], _ choice: Int, _ filter: TypedFilter
  ) -> Bool {
    let shown: [PastFault] = faults.matching(filter)
    if let place = key.place(from: choice, of: shown.count) {
      overlay = .retractions(faults, choice: place, filter: filter)
    } else if key == .enter || keys.action(for: key) == .retract {
      if shown.indices.contains(choice) { beginSearch(.retract(step: shown[choice].step)) }
    } else {
      return false
    }
    return true
  }
}

extension [PastFault] {
  fileprivate func matching(_ filter: TypedFilter) -> [PastFault] {
    filter.ranked(self, name: \.commands.summary) { "step \($0.step)" }
  }
}

extension Scene {
  func retractionChooser(_ faults: [PastFault], _ choice: Int, _ filter: TypedFilter) -> Chooser {
    let shown: [PastFault] = faults.matching(filter)
    let width: Int = "step \(faults[0].step)  ".columns
    let detail: [[Span]] =
      shown.indices.contains(choice)
      ? [
        [
          Span(": ", .label),
          Span(SearchCommand.retract(step: shown[choice].step).text, Style(.key)),
        ],
        [
          Span(
            "The run is replayed without this fault on a new branch. The other commands are given at the same times."
          )
        ],
      ] : [[Span(filter.noMatch)]]
    return Chooser(
      title: "Take back a fault" + (filter.isEmpty ? "" : filter.suffix(glyphs)),
      lines: shown.enumerated().map {
        Chooser.Line(
          spans: [
            Span("step \($1.step)".left(width), .label), Span($1.commands.summary, Style(.key)),
          ],
          choice: $0)
      }, chosen: choice, detail: detail, keys: "type to search  Enter: take back  Esc: close",
      detailRows: 3)
  }

  /// The line that announces the upcoming command, the longest wording first; empty if there is none.
  var upcomingCommandOffer: [String] {
    guard let command = model.upcomingCommand else { return [] }
    if model.isPlainMode {
      return ["next: \(command.text), as you did before; type `retract` to go on without it"]
    }
    let (again, without): (String, String) = (key(.skip(1)), key(.retract))
    return [
      "Next: \(command.text), as you did before. \(again) repeats it, \(without) goes on without it.",
      "Next: \(command.text). \(again) repeats it, \(without) goes on without it.",
      "Next: \(command.text). \(without) skips it.",
    ]
  }
}
