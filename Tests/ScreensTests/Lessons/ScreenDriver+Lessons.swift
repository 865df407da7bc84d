import Cells
import GoldenSupport
import Language
import Scenarios
import Simulation

@testable import Screens

extension ScreenDriver {
  /// Opens a lesson whose lines are separated by semicolons or line breaks.
  init(lesson script: String, _ columns: Int = 80, _ rows: Int = 24) throws {
    try self.init(lesson: Lesson(Scenario(parsing: script.replacing("; ", with: "\n"))))
    resize(columns, rows)
  }

  /// The parts of the built-in lecture, each as a lesson of its own.
  static func lectureParts() throws -> [Scenario] {
    let text = try Checkout.text(of: "demos/lectures/pbft-in-50-minutes.pbft")
    return try LectureFile(parsing: text, translating: nil).parts.compactMap {
      if case .inPlace(let scenario, _) = $0.content { scenario } else { nil }
    }
  }

  /// Opens a part of the built-in lecture at a stop; both count from 1.
  static func lecture(part: Int, stop: Int) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Lesson(lectureParts()[part - 1]))
    driver.resize(80, 24)
    driver.press(.character(" "), times: stop)
    return driver
  }

  /// Returns whether a stop is shown, given as its counter and its text, as in `2/3 Look`.
  ///
  /// The counter is in the title or, once the user has left the script, before the caption.
  func showsStop(_ stop: String) -> Bool {
    let counter = stop.prefix { $0 != " " }
    guard scene.followsScript else { return text.containsWords(stop) }
    return words(of: "header").hasSuffix(" " + counter.replacing("/", with: " of "))
      && text.containsWords(String(stop.dropFirst(counter.count)))
  }

  /// The screen at the current size.
  var screenText: String { draw(model, size).text }

  /// The characters that a lesson has highlighted, row by row.
  var highlightedText: String {
    String(draw(model, size).cells.filter(\.style.isHighlighted).map { Character($0.glyph) })
  }

  /// Whether the screen has the status in its header, its tabs, its time bar and more than the next key.
  var hasFullControls: Bool {
    words(of: "header").contains("faulty") && !words(of: "footer").contains("next ? help")
      && words(of: "pages").contains("Cluster") && words(of: "timeline").contains("step")
  }
}
