package import Cells
internal import Language

/// Renders a grid of terminal cells as an SVG document, for a handout, a README or a slide.
///
/// The same input always gives the same bytes. Lines, blocks, arrowheads and dots are drawn as
/// shapes, so that they join without gaps. Words remain text that can be searched, copied and read
/// aloud; each has an explicit position and width, so that columns line up in any font.
package enum SVG {
  /// Renders a cell buffer as an SVG document.
  ///
  /// - Parameters:
  ///   - buffer: The cells to draw.
  ///   - theme: The theme, used with 256 colours. A theme without colour gives black on white.
  ///   - title: The image's title, for screen readers.
  ///   - description: The image's description, for screen readers.
  /// - Returns: The text of the file.
  package static func render(
    _ buffer: CellBuffer, theme: Theme, title: String, description: String
  ) -> String {
    let canvas: SVGCanvas = SVGCanvas(painting: buffer, theme)
    return document(
      buffer.size, theme: theme, title: title, description: description,
      body: canvas.backgrounds + wrapInFontGroup(canvas.layers.flatMap(\.lines)))
  }

  /// Returns the SVG elements that draw the cells; the caller must set their font with
  /// `wrapInFontGroup`.
  static func content(of buffer: CellBuffer, theme: Theme) -> [String] {
    let canvas: SVGCanvas = SVGCanvas(painting: buffer, theme)
    return canvas.backgrounds + canvas.layers.flatMap(\.lines)
  }

  static func wrapInFontGroup(_ elements: [String]) -> [String] {
    ["<g font-family=\"\(fonts)\" font-size=\"\(CellMetrics.fontSize)\">"] + elements + ["</g>"]
  }

  /// Returns an SVG document with the theme's background colour and the elements of `body` on top.
  static func document(
    _ size: Size, theme: Theme, title: String, description: String, body: [String]
  ) -> String {
    let (columns, rows): (Int, Int) = (size.columns, size.rows)
    let margin = CellMetrics.margin
    let width = columns * CellMetrics.width + 2 * margin
    let height = rows * CellMetrics.height + 2 * margin
    let origin = "-\(margin) -\(margin)"
    let lines: [String] = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(width / 2)\" height=\"\(height / 2)\" "
        + "viewBox=\"\(origin) \(width) \(height)\" role=\"img\" aria-labelledby=\"title desc\">",
      "<title id=\"title\">\(title.escapedForXML)</title>",
      "<desc id=\"desc\">\(description.escapedForXML)</desc>",
      "<rect x=\"-\(margin)\" y=\"-\(margin)\" width=\"\(width)\" height=\"\(height)\" fill=\"\(SVGCanvas.imageBackgroundColour(of: theme))\"/>",
    ]
    return (lines + body + ["</svg>"]).joined(separator: "\n") + "\n"
  }

  /// The preferred monospace fonts, whose glyphs are about 0.6 em wide.
  ///
  /// Text in any other font is spaced out to the same width.
  private static let fonts =
    "'DejaVu Sans Mono',Menlo,'SF Mono','Cascadia Mono',Consolas,'Liberation Mono',monospace"
}

/// The dimensions of a terminal cell in SVG units, where two units make one pixel.
///
/// The width and height are even, so a cell's centre has integer coordinates and needs no rounding.
enum CellMetrics {
  static let width = 18
  static let height = 36
  static let fontSize = 30
  /// The blank margin around the image.
  static let margin = 12
  /// The distance from the top of a cell to the text baseline.
  static let baseline = 27
}

extension RGB {
  /// The colour in CSS notation, such as `#1c1c1c`.
  var hexadecimal: String { "#" + String(packed, radix: 16).leftPadded(6, with: "0") }
}
