import Cells
import Evidence
import Testing

@testable import Screens

/// Keys that set up the logs and end the view, from the first screen.
enum ViewChangeSituation {
  /// All replicas have prepared A, and the primary has crashed.
  static let crashedPrimary = "Z Z Z c %"
  /// A is executed, B is only pre-prepared, and R2 alone has prepared C.
  static let gap = #"\ G G G \ G \ 2 g g %"#
  /// R2 has prepared A in view 0, and R3 has prepared B at the same number in view 1.
  static let rivals = #"\ 1 x 2 g g % g down g C 3 g g %"#
  /// R3 was down while the others executed five requests and prepared a sixth.
  static let laggard = "3 c" + String(repeating: " O esc n", count: 5) + " Z Z Z 3 c %"
}

extension ScreenDriver {
  init(_ settings: String = "", pressing keys: String, _ furtherKeys: String = "") throws {
    try self.init(settings)
    pressKeys(keys + " " + furtherKeys)
  }

  /// The name of the marked stage in the strip; nil if none is marked.
  var presentStage: String? {
    lines(of: "page")[1].firstMatch(of: #/► (.+?)(?:  |$)/#).map { String($0.1) }
  }

  /// Returns the roles of the cells in the first row of the screen that has a text.
  func roles(inRowWith text: String) throws -> [Role] {
    let screen = draw(model, size)
    let y = try #require(screen.lines(of: screen.region).firstIndex { $0.contains(text) })
    return screen.row(y).map(\.style.role)
  }
}
