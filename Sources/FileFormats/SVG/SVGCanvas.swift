internal import Cells

/// Converts a grid of terminal cells into SVG background rectangles and foreground layers.
///
/// Each layer holds the characters of one colour and font weight.
struct SVGCanvas {
  private let buffer: CellBuffer
  private let theme: Theme
  /// The theme's default background colour, which fills the whole image.
  private let imageBackgroundColour: String
  /// The SVG rectangles for cells whose background differs from `imageBackgroundColour`.
  private(set) var backgrounds: [String] = []
  /// The characters to draw, grouped into one layer per combination of colour and font weight.
  ///
  /// The layers are in order of first appearance in the grid.
  private(set) var layers: [SVGLayer] = []

  init(painting buffer: CellBuffer, _ theme: Theme) {
    self.buffer = buffer
    self.theme = theme
    imageBackgroundColour = Self.imageBackgroundColour(of: theme)
    paint()
  }

  static func imageBackgroundColour(of theme: Theme) -> String {
    colours(theme.attributes(for: .plain, depth: .indexed256)).background
  }

  /// Returns the foreground and background colours of text attributes, swapped for reverse video.
  ///
  /// The terminal's default colours become black on white.
  private static func colours(_ attributes: TextAttributes) -> (
    foreground: String, background: String
  ) {
    func hexColourCode(_ colour: Colour, _ defaultColour: RGB) -> String {
      switch colour {
      case .terminalDefault: defaultColour.hexadecimal
      case .index(let index): RGB(paletteIndex: index).hexadecimal
      }
    }
    let foreground = hexColourCode(attributes.foreground, RGB(0, 0, 0))
    let background = hexColourCode(attributes.background, RGB(255, 255, 255))
    return attributes.emphasis.contains(.reverse)
      ? (background, foreground) : (foreground, background)
  }

  private mutating func paint() {
    var appearances: [Style: (attributes: TextAttributes, foreground: String, background: String)] =
      [:]
    for cell in buffer.cells where appearances[cell.style] == nil {
      let attributes = theme.attributes(for: cell.style, depth: .indexed256)
      let colours = Self.colours(attributes)
      appearances[cell.style] = (attributes, colours.foreground, colours.background)
    }
    let defaultBackground = imageBackgroundColour
    paintBackgrounds { appearances[$0]?.background ?? defaultBackground }
    for y in 0..<buffer.size.rows {
      for x in 0..<buffer.size.columns {
        let cell = buffer[x, y]
        guard let appearance = appearances[cell.style] else { continue }
        let isUnderlined = appearance.attributes.emphasis.contains(.underline)
        guard !(cell.isBlank || cell.isRightHalf) || isUnderlined else { continue }
        let layerIndex = indexOfLayer(
          appearance.foreground, isBold: appearance.attributes.emphasis.contains(.bold))
        if isUnderlined { layers[layerIndex].underline(x, y) }
        layers[layerIndex].draw(cell, cell.isLeftHalf ? buffer[x + 1, y] : nil, x, y)
      }
    }
  }

  private mutating func indexOfLayer(_ colour: String, isBold: Bool) -> Int {
    if let existingIndex = layers.firstIndex(where: { $0.colour == colour && $0.isBold == isBold })
    {
      return existingIndex
    }
    layers.append(SVGLayer(colour: colour, isBold: isBold))
    return layers.count - 1
  }

  /// Builds a rectangle for each run of cells that share a background colour other than
  /// `imageBackgroundColour`.
  ///
  /// Identical runs in adjacent rows are merged, so that no seam shows between them.
  private mutating func paintBackgrounds(_ colour: (Style) -> String) {
    var previousRowRuns: [BackgroundRun] = []
    var rectangles: [BackgroundRun] = []
    for y in 0...buffer.size.rows {
      var runs: [BackgroundRun] = []
      for (x, cell) in buffer.row(y).enumerated() {
        let colour = colour(cell.style)
        guard colour != imageBackgroundColour else { continue }
        if let last = runs.last, last.colour == colour, last.endColumn == x {
          runs[runs.count - 1].endColumn += 1
        } else {
          runs.append(
            BackgroundRun(colour: colour, startColumn: x, endColumn: x + 1, top: y, bottom: y + 1))
        }
      }
      for run in previousRowRuns {
        if let matchIndex = runs.firstIndex(where: { $0.canMerge(withRunAbove: run) }) {
          runs[matchIndex].top = run.top
        } else {
          rectangles.append(run)
        }
      }
      previousRowRuns = runs
    }
    rectangles.sort { ($0.top, $0.startColumn) < ($1.top, $1.startColumn) }
    if rectangles.isEmpty { return }
    backgrounds =
      ["<g shape-rendering=\"crispEdges\">"] + rectangles.map(\.svgElement) + ["</g>"]
  }

  private struct BackgroundRun {
    let colour: String
    let startColumn: Int
    var endColumn: Int
    var top: Int
    let bottom: Int

    func canMerge(withRunAbove other: BackgroundRun) -> Bool {
      top == other.bottom && startColumn == other.startColumn && endColumn == other.endColumn
        && colour == other.colour
    }

    var svgElement: String {
      "<rect x=\"\(startColumn * CellMetrics.width)\" y=\"\(top * CellMetrics.height)\" "
        + "width=\"\((endColumn - startColumn) * CellMetrics.width)\" "
        + "height=\"\((bottom - top) * CellMetrics.height)\" fill=\"\(colour)\"/>"
    }
  }
}
