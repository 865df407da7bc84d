internal import Cells
internal import Language

extension Recording {
  /// The recording in the asciicast v2 format: a header, then one JSON line for each screen update
  /// and each chapter marker.
  package var asciicast: String {
    let header: [(String, JSON)] = [
      ("version", .number(2)), ("width", .number(size.columns)), ("height", .number(size.rows)),
      ("generator", .string(exportMarker)), ("title", .string(Self.printable(title))),
      ("env", .object([("TERM", .string("xterm-256color"))])),
    ]
    var lines: [String] = [JSON.object(header).text]
    func appendEvent(_ time: Int, _ code: String, _ data: String) {
      let seconds: String = "\(time / 1_000).\("\(time % 1_000)".leftPadded(3, with: "0"))"
      lines.append("[\(seconds),\"\(code)\",\(JSON.string(data).text)]")
    }
    appendEvent(0, "o", "\u{1b}[?25l\u{1b}[2J")
    for frame in frames {
      appendEvent(
        frame.startTime, "o",
        frame.changedRows.map { terminalOutput(of: $0.cells, row: $0.y) }.joined())
      // Write the chapter marker after the frame, so that a player that pauses at the marker has
      // already drawn that frame.
      if let marker = frame.chapterTitle {
        appendEvent(frame.startTime, "m", Self.printable(marker))
      }
    }
    appendEvent(durationInMilliseconds, "o", "\u{1b}[0m\u{1b}[\(size.rows);1H\u{1b}[?25h")
    return lines.joined(separator: "\n") + "\n"
  }

  /// A player may print the title and the markers, so they get a `?` where a frame does.
  ///
  /// A line break is part of the user's text, and does no harm.
  private static func printable(_ text: String) -> String {
    let scalars = text.unicodeScalars.map { $0.canDisruptLayout && $0 != "\n" ? "?" : $0 }
    return String(String.UnicodeScalarView(scalars))
  }

  /// The control sequences and text that paint one row.
  private func terminalOutput(of cells: CellBuffer, row y: Int) -> String {
    var output: String = "\u{1b}[\(y + 1);1H"
    var currentAttributes: TextAttributes?
    for cell in cells.withPortableWidths.row(0) {
      let attributes: TextAttributes = theme.attributes(for: cell.style, depth: .indexed256)
      if attributes != currentAttributes, !cell.isRightHalf {
        output += Self.escapeSequence(for: attributes)
        currentAttributes = attributes
      }
      cell.write(to: &output.unicodeScalars)
    }
    return output
  }

  private static func escapeSequence(for attributes: TextAttributes) -> String {
    let emphasisCodes: [(Emphasis, String)] = [(.bold, "1"), (.underline, "4"), (.reverse, "7")]
    var codes: [String] =
      ["0"] + emphasisCodes.filter { attributes.emphasis.contains($0.0) }.map(\.1)
    if case .index(let index) = attributes.foreground { codes.append("38;5;\(index)") }
    if case .index(let index) = attributes.background { codes.append("48;5;\(index)") }
    return "\u{1b}[\(codes.joined(separator: ";"))m"
  }
}
