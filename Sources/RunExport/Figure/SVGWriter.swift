internal import Cells
internal import FileFormats

struct Point {
  var x: Double
  var y: Double

  func moved(towards other: Point, by fraction: Double) -> Point {
    Point(x: x + (other.x - x) * fraction, y: y + (other.y - y) * fraction)
  }

  /// The coordinates in SVG path notation, such as `12.5 40`.
  var text: String { "\(x.svgText) \(y.svgText)" }
}

extension Double {
  /// The number as text, rounded to one decimal place, such as `12.5` or `40`.
  var svgText: String {
    let tenths: Int = Int((self * 10).rounded())
    return tenths % 10 == 0
      ? "\(tenths / 10)" : "\(tenths < 0 ? "-" : "")\(abs(tenths) / 10).\(abs(tenths) % 10)"
  }
}

/// Writes SVG elements for a standalone figure or for the exported web page.
///
/// On the web page, the colours come from a style sheet.
struct SVGWriter {
  /// The default font and stroke attributes of a figure; `page.css` sets the same values for the
  /// web page.
  static let defaultAttributes: String =
    "font-family=\"Helvetica,Arial,'Liberation Sans',sans-serif\" font-size=\"13\" stroke-width=\"1.2\""

  let isForWebPage: Bool

  /// Estimates the width of a text, preferring an overestimate to an underestimate.
  static func width(of text: String, size: Int) -> Double { Double(text.columns * size) * 0.58 }

  /// Returns an SVG `<g>` element that draws `content` in one colour.
  func group(_ colour: FigureColour, attributes: String = "", _ content: String) -> String {
    let colourAttributes: String =
      isForWebPage
      ? "class=\"\(colour.cssClass)\"" : "stroke=\"\(colour.hex)\" fill=\"\(colour.hex)\""
    return "<g \(colourAttributes)\(attributes)>\(content)</g>"
  }

  func text(
    _ text: String, at point: Point, _ colour: FigureColour = .plain, size: Int = 13,
    isBold: Bool = false,
    isCentred: Bool = false
  ) -> String {
    "<text x=\"\(point.x.svgText)\" y=\"\(point.y.svgText)\" "
      + (isForWebPage ? "class=\"\(colour.cssClass)\"" : "fill=\"\(colour.hex)\" stroke=\"none\"")
      + (size == 13 ? "" : " font-size=\"\(size)\"") + (isBold ? " font-weight=\"bold\"" : "")
      + (isCentred ? " text-anchor=\"middle\"" : "") + ">\(text.escapedForXML)</text>"
  }

  func line(from start: Point, to end: Point, dashes: String? = nil) -> String {
    "<line x1=\"\(start.x.svgText)\" y1=\"\(start.y.svgText)\" x2=\"\(end.x.svgText)\" y2=\"\(end.y.svgText)\""
      + (dashes.map { " stroke-dasharray=\"\($0)\"" } ?? "") + "/>"
  }

  /// The attribute that fills a shape with the background colour.
  var backgroundFillAttribute: String { isForWebPage ? "class=\"hollow\"" : "fill=\"#fff\"" }

  func ring(at centre: Point, radius: Double) -> String {
    "<circle cx=\"\(centre.x.svgText)\" cy=\"\(centre.y.svgText)\" r=\"\(radius.svgText)\" \(backgroundFillAttribute)/>"
  }

  func cross(at centre: Point, radius: Int, width: Int) -> String {
    let (side, corner): (Int, Point) = (
      2 * radius, Point(x: centre.x - Double(radius), y: centre.y - Double(radius))
    )
    return
      "<path d=\"M\(corner.text)l\(side) \(side)m0 -\(side)l-\(side) \(side)\" stroke-width=\"\(width)\"/>"
  }

  /// Returns markup that the web page shows from step `first` up to, but excluding, `end`.
  static func shown(_ markup: String, from first: Int, until end: Int? = nil) -> String {
    "<g\(visibilityAttribute(from: first, until: end))>\(markup)</g>"
  }

  /// Returns the attribute that makes the web page show an element from step `first` up to, but
  /// excluding, `end`.
  static func visibilityAttribute(from first: Int, until end: Int? = nil) -> String {
    " data-steps=\"\(first)\(end.map { " \($0)" } ?? "")\""
  }
}
