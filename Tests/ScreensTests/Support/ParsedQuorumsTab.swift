import Cells
import PBFT
import Screens
import Simulation

/// The table of the Quorums tab, parsed back from the screen.
struct ParsedQuorumsTab {
  private var cells: [String: String] = [:]

  init?(_ screen: CellBuffer) {
    let rows = screen.lines(of: screen.region).map(Array.init)
    guard
      let headingRowIndex = rows.firstIndex(where: {
        String($0).contains(" seq ") && String($0).contains("R3") && String($0).contains("▲▼")
      })
    else { return nil }
    let columnStarts = (0..<16).compactMap { index -> Int? in
      let name = Array("R\(index)")
      return rows[headingRowIndex].indices.dropFirst(10).first {
        rows[headingRowIndex][$0...].starts(with: name)
      }
      .map { $0 - 1 }
    }
    var kind = "PRE-PREPARE"
    for row in rows[(headingRowIndex + 1)...] {
      // A row's label may be preceded by "›", which marks a row that has just changed.
      let labelWords = String(row.prefix(columnStarts.first ?? 0)).split { $0 == " " || $0 == "›" }
        .map(String.init)
      guard let firstWord = labelWords.first else { continue }
      if firstWord == "now" || firstWord == "vote" { break }
      var key = "\(kind) \(firstWord)"
      if firstWord == "PRE-PREPARE" { key = "PRE-PREPARE \(labelWords.last ?? "")" }
      if ["PREPARE", "COMMIT", "CHECKPOINT", "CK", "REPLY", "RE"].contains(firstWord) {
        kind = firstWord
        key = "\(kind) tally"
      }
      for (index, x) in columnStarts.enumerated() {
        let end = index + 1 < columnStarts.count ? columnStarts[index + 1] : row.count
        var text = String(row[min(x, end)..<end])
        while text.hasSuffix(" ") { text.removeLast() }
        cells["\(key) \(index)"] = text
      }
    }
  }

  func cell(_ kind: Message.Kind, _ sender: ReplicaID, _ index: Int) -> String? {
    cells["\(kind.rawValue) \(sender) \(index)"]
  }

  func tally(_ kind: Message.Kind, _ index: Int) -> String? {
    cells["\(kind.rawValue) tally \(index)"]
  }
}
