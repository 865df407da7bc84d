internal import Cells
internal import Screens

/// The name of a role in a style sheet, and its colour on white paper.
struct Ink: Hashable {
  let name: String
  /// Dark enough to print in greyscale.
  let colour: String

  static let plain: Ink = Ink("plain", "#1a1a1a")
  static let quiet: Ink = Ink("quiet", "#5f5f5f")
  static let fault: Ink = Ink("fault", "#b71c1c")

  private static let byRole: [Role: Ink] = [
    .quiet: quiet, .label: quiet, .frame: quiet, .fault: fault, .alarm: Ink("alarm", fault.colour),
    .prePrepare: Ink("pre-prepare", "#0b57b0"), .prepare: Ink("prepare", "#9a5b00"),
    .commit: Ink("commit", "#006b54"), .done: Ink("commit", "#006b54"),
    .viewChange: Ink("view-change", "#7b2aa0"), .client: Ink("client", "#404040"),
    .upkeep: Ink("upkeep", "#55558c"), .leader: Ink("leader", "#7a5200"),
    .notice: Ink("leader", "#7a5200"), .digestA: Ink("request-a", "#0b57b0"),
    .digestB: Ink("request-b", "#b04a00"), .digestC: Ink("request-c", "#7b2aa0"),
    .digestD: Ink("request-d", "#006b54"),
  ]

  private init(_ name: String, _ colour: String) { (self.name, self.colour) = (name, colour) }

  init(_ role: Role) { self = Self.byRole[role] ?? .plain }
}
