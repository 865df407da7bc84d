internal import Cells
internal import Screens

/// A diagram colour: a CSS class name for the web page, and an RGB value for a figure on a white
/// background.
struct FigureColour: Hashable {
  let cssClass: String
  /// The colour as `#rrggbb`, dark enough to print in greyscale.
  let hex: String

  static let plain: FigureColour = FigureColour("plain", "#1a1a1a")
  static let muted: FigureColour = FigureColour("quiet", "#5f5f5f")
  static let fault: FigureColour = FigureColour("fault", "#b71c1c")

  private static let coloursByRole: [Role: FigureColour] = [
    .muted: muted, .label: muted, .frame: muted, .fault: fault,
    .alert: FigureColour("alarm", fault.hex),
    .prePrepare: FigureColour("pre-prepare", "#0b57b0"),
    .prepare: FigureColour("prepare", "#9a5b00"),
    .commit: FigureColour("commit", "#006b54"), .success: FigureColour("commit", "#006b54"),
    .viewChange: FigureColour("view-change", "#7b2aa0"), .client: FigureColour("client", "#404040"),
    .maintenanceMessage: FigureColour("upkeep", "#55558c"),
    .leader: FigureColour("leader", "#7a5200"),
    .notice: FigureColour("leader", "#7a5200"), .requestA: FigureColour("request-a", "#0b57b0"),
    .requestB: FigureColour("request-b", "#b04a00"),
    .requestC: FigureColour("request-c", "#7b2aa0"),
    .requestD: FigureColour("request-d", "#006b54"),
    .prePreparedCell: FigureColour("cell pre-prepare", "#0b57b0"),
    .preparedCell: FigureColour("cell prepare", "#9a5b00"),
    .committedCell: FigureColour("cell commit", "#006b54"),
    .executedCell: FigureColour("cell executed", plain.hex),
    .freeCell: FigureColour("cell free quiet", muted.hex),
    .missingCell: FigureColour("cell free leader", "#7a5200"),
    .newViewCell: FigureColour("cell view-change", "#7b2aa0"),
  ]

  private init(_ cssClass: String, _ hex: String) { (self.cssClass, self.hex) = (cssClass, hex) }

  init(_ role: Role) { self = Self.coloursByRole[role] ?? .plain }
}
