internal import FileFormats
internal import PBFT

extension TextSequenceDiagram {
  /// PlantUML's default limit on the width and height of a PNG.
  ///
  /// PlantUML crops larger images without a warning.
  private static let plantUMLPixelLimit: Int = 4_096
  /// The height of a line of text in PlantUML's default font, rounded up.
  private static let lineHeightInPixels: Int = 16

  /// Returns the source of a PlantUML sequence diagram.
  ///
  /// The solid arrows of a broadcast share one row if they have the same label.
  func plantUML() throws(ExportError) -> String {
    let titleLines: [String] = title.lines(ofAtMost: 60)
    let headerLines: [String] =
      [
        "@startuml", "' \(exportMarker)", "!pragma teoz true", "skinparam monochrome true",
        "skinparam shadowing false", "hide footbox",
      ] + (titleLines.isEmpty ? [] : ["title \(Self.label(titleLines))"])
      + participantDeclarations
    let fragments: [SourceFragment] =
      [
        SourceFragment(
          step: 0, text: headerLines.map { $0 + "\n" }.joined(), size: 130 + 22 * titleLines.count)
      ]
      + items.flatMap { plantUMLFragments($0.item, at: $0.step) }
    let text: String = try join(fragments, limit: Self.plantUMLPixelLimit) {
      "the diagram would be about \($0) pixels high, and PlantUML cuts it off at \(Self.plantUMLPixelLimit)"
    }
    return text + "@enduml\n"
  }

  private static func label(_ lines: [String]) -> String {
    lines.isEmpty ? "<U+0020>" : lines.map(\.escapedForPlantUML).joined(separator: "\\n")
  }

  private func plantUMLFragments(_ item: Item, at step: Int) -> [SourceFragment] {
    // Limit the width of labels so that the diagram fits in the image. PlantUML moves lifelines
    // apart to fit the widest label, and a character takes up to 9 pixels.
    let maxLabelColumns: Int = min((Self.plantUMLPixelLimit / participants.count - 45) / 9, 44)
    func fragment(_ text: String, columns: Int, padding: Int, _ line: (String) -> String)
      -> SourceFragment
    {
      let lines: [String] = text.lines(ofAtMost: columns)
      return SourceFragment(
        step: step, text: line(Self.label(lines)) + "\n",
        size: padding + Self.lineHeightInPixels * max(lines.count, 1))
    }
    switch item {
    case .heading(let text): return [fragment(text, columns: 60, padding: 28) { "== \($0) ==" }]
    case .note(let text, nil):
      let allLifelines: String = "\(participants[0]), \(participants[participants.count - 1])"
      return [fragment(text, columns: 60, padding: 20) { "note over \(allLifelines) : \($0)" }]
    case .note(let text, let node?):
      return [
        fragment(text, columns: min(maxLabelColumns, 32), padding: 18) {
          "rnote over \(node) : \($0)"
        }
      ]
    case .message(let sender, let deliveries, let text, let isDashed):
      func labelSuffix(_ delivery: Delivery) -> String {
        delivery.outcome == .lost ? "" : delivery.labelSuffix
      }
      func arrowLength(_ delivery: Delivery) -> Int {
        abs(
          (participants.firstIndex(of: delivery.to) ?? 0)
            - (participants.firstIndex(of: sender) ?? 0))
      }
      // Give each dashed arrow its own row, because overlapping dashed lines would look solid.
      let rows: [[Delivery]] =
        isDashed
        ? deliveries.map { [$0] }
        : deliveries.map(labelSuffix).uniqued().map { outcomeSuffix in
          deliveries.filter { labelSuffix($0) == outcomeSuffix }
        }
      return rows.map { row in
        // The label is drawn on the first arrow, so put the shortest arrow first to keep the label
        // beside the sender.
        let arrows: [String] =
          row
          .sorted { arrowLength($0) < arrowLength($1) }.map { delivery in
            let arrowhead: String =
              delivery.outcome == .lost
              ? ">x" : [.held, .inFlight].contains(delivery.outcome) ? ">>" : ">"
            return "\(sender) o\(isDashed ? "--" : "-")\(arrowhead) \(delivery.to)"
          }
        return fragment(text + labelSuffix(row[0]), columns: maxLabelColumns, padding: 14) {
          label in
          (["\(arrows[0]) : \(label)"] + arrows.dropFirst()).joined(separator: "\n& ")
        }
      }
    }
  }
}
