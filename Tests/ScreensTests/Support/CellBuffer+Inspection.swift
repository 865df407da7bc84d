import Cells
import Screens

extension CellBuffer {
  var isASCII: Bool { text.unicodeScalars.allSatisfy(\.isASCII) }

  /// A text grid with one letter per cell for the cell's style, followed by a legend.
  ///
  /// Letters are assigned in the order in which the styles first appear. Unstyled cells are blank.
  var styleMap: String {
    let alphabet = Array("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ".unicodeScalars)
    let emphases: [(Emphasis, String)] = [
      (.bold, "bold"), (.reverse, "reverse"), (.underline, "underline"),
    ]
    var letters: [Style: Unicode.Scalar] = [.plain: " "]
    var legend: [String] = []
    for style in cells.map(\.style) where letters[style] == nil {
      let letter = legend.count < alphabet.count ? alphabet[legend.count] : "#"
      letters[style] = letter
      let role =
        Role.allWithNames.first { $0.role == style.role }?.name ?? "role \(style.role.rawValue)"
      let words = [role] + emphases.filter { style.emphasis.contains($0.0) }.map(\.1)
      legend.append("\(letter) = \(words.joined(separator: " "))")
    }
    var letterGrid = CellBuffer(size: size)
    for y in 0..<size.rows {
      for x in 0..<size.columns { letterGrid[x, y] = Cell(letters[self[x, y].style] ?? " ") }
    }
    return ([letterGrid.text] + legend).joined(separator: "\n")
  }
}

extension Role {
  /// Every style role with its name.
  static let allWithNames: [(name: String, role: Role)] = [
    ("plain", .plain), ("quiet", .muted), ("header", .header), ("alarm", .alert),
    ("frame", .frame), ("focus", .focus), ("pre-prepare", .prePrepare), ("prepare", .prepare),
    ("commit", .commit), ("view-change", .viewChange), ("fault", .fault), ("client", .client),
    ("upkeep", .maintenanceMessage), ("done", .success), ("leader", .leader), ("label", .label),
    ("key", .key),
    ("lesson", .lesson), ("notice", .notice),
    ("digest-a", .requestA), ("digest-b", .requestB), ("digest-c", .requestC),
    ("digest-d", .requestD), ("pre-prepared cell", .prePreparedCell),
    ("prepared cell", .preparedCell), ("committed cell", .committedCell),
    ("executed cell", .executedCell), ("free cell", .freeCell), ("missing cell", .missingCell),
    ("new-view cell", .newViewCell), ("marker", .brightCellMarker),
  ]
}
