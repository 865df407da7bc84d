internal import Cells
internal import Language
internal import Search

/// The window in which the user picks an injected fault to undo.
///
/// It lists the faults of the current history branch, newest first. Typing filters the list and
/// ranks the matches.
struct RetractionWindow: ListWindow {
  let faults: [PastFault]
  /// The index of the selected fault in `matchingFaults`.
  var choice: Int = 0
  var filter: TypedFilter = TypedFilter()

  /// The search text that the user has typed.
  var search: TypedFilter? { filter }

  private var matchingFaults: [PastFault] {
    filter.rankedMatches(faults, name: \.commands.summary) { "step \($0.step)" }
  }

  mutating func setSearch(_ filter: TypedFilter, after key: Key) -> Bool {
    self = RetractionWindow(faults: faults, filter: filter)
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if moveSelection(key, among: matchingFaults.count) { return true }
    guard key == .enter || context.scene.keys.action(for: key) == .retract else { return false }
    if matchingFaults.indices.contains(choice) {
      context.request(.search(.retract(step: matchingFaults[choice].step)))
    }
    return true
  }

  /// Returns the window's contents: the list of faults, and the command that undoes the selected
  /// one.
  func chooser(in scene: Scene) -> Chooser {
    let matchingFaults: [PastFault] = matchingFaults
    let width: Int = "step \(faults[0].step)  ".columns
    let detail: [[Span]] =
      matchingFaults.indices.contains(choice)
      ? [
        [
          Span(": ", .label),
          Span(SearchCommand.retract(step: matchingFaults[choice].step).text, Style(.key)),
        ],
        [
          Span(
            "The run is replayed without this fault on a new branch. The other commands are given at the same times."
          )
        ],
      ] : [[Span(filter.noMatchMessage)]]
    return Chooser(
      title: "Take back a fault" + (filter.isEmpty ? "" : filter.titleSuffix(scene.glyphs)),
      lines: matchingFaults.enumerated().map {
        Chooser.Line(
          spans: [
            Span("step \($1.step)".leftAligned(width), .label),
            Span($1.commands.summary, Style(.key)),
          ],
          itemIndex: $0)
      }, selectedIndex: choice, detail: detail,
      keyHints: "type to search  Enter: take back  Esc: close",
      maxDetailRows: 3)
  }
}
