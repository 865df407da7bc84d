internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// Highlights the replicas, messages and other items on screen to which a lesson draws attention.
struct LessonHighlightDrawing: Drawing {
  let scene: Scene
  let tab: any TabDefinition

  func drawHighlights(_ buffer: inout CellBuffer, _ parts: [ScreenPart]) {
    let tabRegion: Region? = parts.first { $0.name == "page" }?.region
    for highlight in scene.highlightTargets {
      switch highlight {
      case .milestone(let replica, let phase, let n):
        for part in parts where part.name == replica.description {
          highlightSequence(&buffer, part, n)
        }
        if let tabRegion,
          let cell = tab.region(of: PhaseGridCell(n, phase), at: replica, in: tabRegion, scene)
        {
          buffer.restyle(cell) { $0.reverse.underline }
        }
      case .message(let reference):
        guard let id = try? world.envelope(reference).id else { continue }
        for part in parts where part.name == "in flight" {
          highlightCells(&buffer, part, rows: part.region.y..<part.region.endY) {
            $0 == .message(id)
          }
        }
        if let tabRegion, let messageRegion = tab.region(ofMessage: id, in: tabRegion, scene) {
          buffer.restyle(messageRegion) { $0.reverse.underline }
        }
      case .replica(let replica), .timer(.replica(let replica), _):
        highlightName(replica.description, &buffer, parts)
      case .timer(.client(let client), _): highlightName(client.description, &buffer, parts)
      case .rule(let rule): highlightName(rule.name, &buffer, parts)
      }
    }
  }

  /// Highlights the row for sequence number `n` in a replica's pane.
  private func highlightSequence(
    _ buffer: inout CellBuffer, _ part: ScreenPart, _ n: SequenceNumber
  ) {
    let row = (part.region.y..<part.region.endY).first { y in
      let target = part.target(at: Position(x: part.region.endX - 3, y: y))
      return if case .phaseCell(_, let cell) = target { cell.sequence == n } else { false }
    }
    // If the replica's pane is only one row high, highlight that row.
    guard let row = part.region.rows == 1 ? part.region.y : row else { return }
    buffer.restyle(part.region.row(row - part.region.y).inset(horizontally: 1)) {
      $0.reverse.underline
    }
  }

  /// Highlights the clickable items in `rows` for which `shouldHighlight` returns true.
  private func highlightCells(
    _ buffer: inout CellBuffer, _ part: ScreenPart, rows: Range<Int>,
    _ shouldHighlight: (ClickTarget) -> Bool
  ) {
    for y in rows {
      for x in part.region.x..<part.region.endX
      where part.target(at: Position(x: x, y: y)).map(shouldHighlight) == true {
        buffer.restyle(Region(x: x, y: y, columns: 1, rows: 1)) { $0.reverse.underline }
      }
    }
  }

  /// Highlights the first occurrence of the word `name` on the current tab.
  ///
  /// For a replica that has its own pane, only that pane is searched.
  private func highlightName(_ name: String, _ buffer: inout CellBuffer, _ parts: [ScreenPart]) {
    let tabParts = parts.filter { !Self.partNamesOutsideTab.contains($0.name) }
    let matchingPanes = tabParts.filter { $0.name == name }
    for part in matchingPanes.isEmpty ? tabParts : matchingPanes {
      for y in part.region.y..<part.region.endY {
        guard let x = column(of: name, in: buffer.row(y).map(\.glyph), part.region) else {
          continue
        }
        buffer.restyle(Region(x: x, y: y, columns: name.columns, rows: 1)) { $0.reverse.underline }
        return
      }
    }
  }

  /// The screen parts that `highlightName` skips because they are outside the tab's content.
  private static let partNamesOutsideTab = [
    "header", "pages", "lesson", "next", "commentary", "timeline", "footer",
  ]

  /// Returns the column at which `name` first occurs as a whole word in the row.
  private func column(of name: String, in row: [Unicode.Scalar], _ region: Region) -> Int? {
    let nameScalars = Array(name.unicodeScalars)
    func isWordCharacter(_ x: Int) -> Bool {
      row.indices.contains(x)
        && (row[x].properties.isAlphabetic || row[x].properties.numericType != nil || row[x] == "-")
    }
    return (region.x..<max(region.endX - nameScalars.count + 1, region.x)).first { x in
      row[x..<(x + nameScalars.count)].elementsEqual(nameScalars) && !isWordCharacter(x - 1)
        && !isWordCharacter(x + nameScalars.count)
    }
  }
}
