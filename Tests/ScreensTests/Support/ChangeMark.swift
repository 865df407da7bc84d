import Cells
import Foundation
import GoldenSupport
import Language
import Screens

/// A horizontal run of screen cells that are highlighted as recently changed.
struct ChangeMark: Hashable, CustomStringConvertible {
  let x: Int
  let y: Int
  let text: String

  var description: String { "\(x),\(y) \(text)" }
}

extension CellBuffer {
  /// Each horizontal group of adjacent cells that is highlighted as changed, from top to bottom.
  var changeMarks: [ChangeMark] { changeMarks(in: region) }

  /// Returns each horizontal group of adjacent cells in `region` that is highlighted as changed.
  func changeMarks(in region: Region) -> [ChangeMark] {
    var marks: [ChangeMark] = []
    for y in region.y..<region.endY {
      var text = ""
      for x in region.x...region.endX {
        if x < region.endX,
          self[x, y].style.emphasis.contains(.recentlyChanged)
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

  /// Returns the text of each row of a region.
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

/// A bundled demo that tests can open.
enum Demo: String, CaseIterable {
  case normal = "1-normal-case"
  case crash = "2-primary-crash"
  case delayedLink = "3-delayed-link"
  case equivocation = "4-equivocation"

  var lesson: Lesson { get throws { try Self.lesson(rawValue) } }

  /// Loads the named demo (without its file extension) as a lesson, cut off before its first
  /// question.
  static func lesson(_ name: String) throws -> Lesson {
    var scenario = try Scenario(parsing: Checkout.text(of: "demos/\(name).pbft"))
    let firstQuestionIndex = scenario.statements.firstIndex {
      if case .lesson(.ask) = $0 { true } else { false }
    }
    scenario.lines = Array(scenario.lines[..<(firstQuestionIndex ?? scenario.lines.endIndex)])
    return Lesson(scenario)
  }

  /// Returns a driver that has played the demo up to its first question, or to its end if it has
  /// none.
  func driverAfterPlaying() throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: lesson)
    for _ in 0..<30 { driver.press(.character(" ")) }
    return driver
  }
}
