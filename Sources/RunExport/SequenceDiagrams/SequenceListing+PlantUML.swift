internal import FileFormats
internal import PBFT

extension SequenceListing {
  /// PlantUML's default limit for each side of a PNG; it cuts off the rest without a warning.
  private static let plantUMLPixelLimit: Int = 4_096
  /// The height of a line of text in PlantUML's default font, rounded up.
  private static let linePixels: Int = 16

  /// Returns the source of a PlantUML sequence diagram, in which the arrows of a broadcast share
  /// one row.
  func plantUML() throws(ExportError) -> String {
    let titleLines: [String] = title.lines(ofAtMost: 60)
    let head: [String] =
      [
        "@startuml", "' \(exportSignature)", "!pragma teoz true", "skinparam monochrome true",
        "skinparam shadowing false", "hide footbox",
      ] + (titleLines.isEmpty ? [] : ["title \(Self.label(titleLines))"])
      + declarations
    let entries: [Entry] =
      [Entry(step: 0, text: head.map { $0 + "\n" }.joined(), size: 130 + 22 * titleLines.count)]
      + items.flatMap { plantUMLEntries($0.item, at: $0.step) }
    let text: String = try join(entries, limit: Self.plantUMLPixelLimit) {
      "the diagram would be about \($0) pixels high, and PlantUML cuts it off at \(Self.plantUMLPixelLimit)"
    }
    return text + "@enduml\n"
  }

  private static func label(_ lines: [String]) -> String {
    lines.isEmpty ? "<U+0020>" : lines.map(\.escapedForPlantUML).joined(separator: "\\n")
  }

  private func plantUMLEntries(_ item: Item, at step: Int) -> [Entry] {
    // The widest label sets the distance between two lifelines, at up to 9 pixels a character.
    let columns: Int = min((Self.plantUMLPixelLimit / participants.count - 45) / 9, 44)
    func entry(_ text: String, columns: Int, padding: Int, _ line: (String) -> String) -> Entry {
      let lines: [String] = text.lines(ofAtMost: columns)
      return Entry(
        step: step, text: line(Self.label(lines)) + "\n",
        size: padding + Self.linePixels * max(lines.count, 1))
    }
    switch item {
    case .heading(let text): return [entry(text, columns: 60, padding: 28) { "== \($0) ==" }]
    case .note(let text, nil):
      let allLifelines: String = "\(participants[0]), \(participants[participants.count - 1])"
      return [entry(text, columns: 60, padding: 20) { "note over \(allLifelines) : \($0)" }]
    case .note(let text, let node?):
      return [entry(text, columns: min(columns, 32), padding: 18) { "rnote over \(node) : \($0)" }]
    case .message(let sender, let copies, let text, let isDashed):
      func suffix(_ copy: Copy) -> String { copy.ending == .lost ? "" : copy.suffix }
      func distance(_ copy: Copy) -> Int {
        abs(
          (participants.firstIndex(of: copy.to) ?? 0) - (participants.firstIndex(of: sender) ?? 0))
      }
      // Give each dashed arrow its own row, because overlapping dashed lines would look solid.
      let rows: [[Copy]] =
        isDashed
        ? copies.map { [$0] }
        : copies.map(suffix).uniqued().map { remark in copies.filter { suffix($0) == remark } }
      return rows.map { row in
        // The label is drawn on the first arrow, so put the shortest arrow first to keep the label
        // beside the sender.
        let arrows: [String] =
          row
          .sorted { distance($0) < distance($1) }.map { copy in
            let head: String =
              copy.ending == .lost ? ">x" : [.held, .inFlight].contains(copy.ending) ? ">>" : ">"
            return "\(sender) o\(isDashed ? "--" : "-")\(head) \(copy.to)"
          }
        return entry(text + suffix(row[0]), columns: columns, padding: 14) { label in
          (["\(arrows[0]) : \(label)"] + arrows.dropFirst()).joined(separator: "\n& ")
        }
      }
    }
  }
}
