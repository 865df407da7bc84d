import Cells
import Foundation
import GoldenSupport
import Language
import Screens

/// A run of adjacent cells that are marked as changed.
struct ChangeMark: Hashable, CustomStringConvertible {
  let x: Int
  let y: Int
  let text: String

  var description: String { "\(x),\(y) \(text)" }
}

extension CellBuffer {
  /// What is marked as changed, row by row.
  var marks: [ChangeMark] { marks(in: region) }

  /// What is marked as changed within a region, row by row.
  func marks(in region: Region) -> [ChangeMark] {
    var marks: [ChangeMark] = []
    for y in region.y..<region.endY {
      var text = ""
      for x in region.x...region.endX {
        if x < region.endX,
          self[x, y].style.emphasis.contains(.fresh)
        {
          text.unicodeScalars.append(self[x, y].glyph)
        } else if !text.isEmpty {
          marks.append(ChangeMark(x: x - text.unicodeScalars.count, y: y, text: text))
          text = ""
        }
      }
    }
    return marks
  }

  /// The panes of so many replicas that stand side by side, from the row below the header to their lower edges.
  func panes(_ count: Int) -> [Region] {
    let corners: [Unicode.Scalar] = ["└", "┗", "+", "#"]
    let end = (2..<size.rows).first { corners.contains(self[0, $0].glyph) } ?? size.rows - 1
    return Region(x: 0, y: 1, columns: size.columns, rows: end).columns(count)
  }

  /// The lines of a card's log that are marked as new; a rejection always has a colour.
  func newLogLines(in card: Region) -> [String] {
    let inside = card.inset(by: 1)
    return lines(of: inside).enumerated().drop { !$0.element.hasPrefix(" log ") }.filter {
      row, text in
      self[inside.x, inside.y + row].style.emphasis.contains(.bold) && !text.hasPrefix("✗")
        && !text.hasPrefix(" ")
    }.map { $0.element.split(separator: " ").joined(separator: " ") }
  }

  /// The lines of a region.
  func lines(of region: Region) -> [String] {
    (region.y..<region.endY).map { y in
      var line = ""
      for cell in Array(row(y).dropFirst(region.x).prefix(region.columns)) {
        line.unicodeScalars.append(cell.glyph)
      }
      return line
    }
  }
}

/// A demo that is there to be opened.
enum Demo: String, CaseIterable {
  case normal = "1-normal-case"
  case crash = "2-primary-crash"
  case delayed = "3-delayed-link"
  case equivocation = "4-equivocation"

  var lesson: Lesson { get throws { try Self.lesson(rawValue) } }

  /// A script among the demos, by its name without the ending, up to its first question.
  static func lesson(_ name: String) throws -> Lesson {
    var scenario = try Scenario(parsing: Checkout.text(of: "demos/\(name).pbft"))
    let ask = scenario.statements.firstIndex { if case .lesson(.ask) = $0 { true } else { false } }
    scenario.lines = Array(scenario.lines[..<(ask ?? scenario.lines.endIndex)])
    return Lesson(scenario)
  }

  /// The demo, played to its end.
  func played() throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: lesson)
    for _ in 0..<30 { driver.press(.character(" ")) }
    return driver
  }
}
