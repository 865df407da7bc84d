internal import FileFormats
internal import Language
internal import PBFT

extension TextSequenceDiagram {
  /// The maximum length of diagram source that Mermaid renders by default (`maxTextSize`).
  private static let mermaidCharacterLimit: Int = 50_000

  /// Returns the source of a Mermaid `sequenceDiagram`, avoiding arrow types that only recent
  /// Mermaid versions support.
  func mermaid() throws(ExportError) -> String {
    let headerLines: [String] =
      [
        "%% \(exportMarker)",
        "title \(title.onOneLine.escapedForMermaid)",
      ]
      + participantDeclarations
    let blocks: [(step: Int, lines: [String])] =
      [(0, headerLines)] + items.map { ($0.step, mermaidLines($0.item)) }
    let fragments: [SourceFragment] = blocks.enumerated().map { index, block in
      let text: String =
        (index == 0 ? "sequenceDiagram\n" : "") + block.lines.map { "  \($0)\n" }.joined()
      let size: Int = text.utf16.count + (index == 0 ? exportHashLength : 0)
      return SourceFragment(step: block.step, text: text, size: size)
    }
    return try join(fragments, limit: Self.mermaidCharacterLimit) {
      "the diagram would have \($0) characters, and Mermaid reads at most \(Self.mermaidCharacterLimit)"
    }
  }

  private func mermaidLines(_ item: Item) -> [String] {
    func label(_ text: String, columns: Int = 44) -> String {
      let lines: [String] = text.lines(ofAtMost: columns)
      return lines.isEmpty ? "#32;" : lines.map(\.escapedForMermaid).joined(separator: "<br/>")
    }
    let allLifelines: String = "\(participants[0]),\(participants[participants.count - 1])"
    switch item {
    case .heading(let text):
      return ["rect rgba(128, 128, 128, 0.3)", "Note over \(allLifelines): \(label(text))", "end"]
    case .note(let text, nil): return ["Note over \(allLifelines): \(label(text, columns: 60))"]
    case .note(let text, let node?): return ["Note over \(node): \(label(text, columns: 30))"]
    case .message(let sender, let deliveries, let text, let isDashed):
      return deliveries.map { delivery in
        let arrowhead: String =
          switch delivery.outcome {
          case .delivered, .voteForOtherRequest, .rejected: ">>"
          case .lost: "x"
          case .held, .inFlight: ")"
          }
        return
          "\(sender)\(isDashed ? "--" : "-")\(arrowhead)\(delivery.to): \(label(text + delivery.labelSuffix))"
      }
    }
  }
}
