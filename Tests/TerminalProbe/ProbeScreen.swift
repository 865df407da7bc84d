import Cells
import Terminal

extension Role {
  static let colours = (1...6).map { Role(UInt8($0)) }
}

let rainbowTheme = Theme(
  name: "rainbow",
  indexed256: [TextAttributes(.index(255), on: .index(234))]
    + [75, 178, 49, 225, 167, 209].map { TextAttributes(.index($0), on: .index(234)) },
  sixteen: [.standard] + (1...6).map { TextAttributes(.index($0)) },
  monochrome: [[], .bold, .reverse, .underline])

/// Draws the screen that the tests expect: a title, a box of coloured dots, and the latest inputs.
func draw(size: Size, glyphs: Glyphs, colourDepthName: String, log: [String]) -> CellBuffer {
  var buffer = CellBuffer(size: size)
  buffer.put("probe \(size.columns)x\(size.rows) \(colourDepthName)", at: .zero)
  let frame = Region(x: 0, y: 1, columns: 20, rows: 3)
  let boxInterior = buffer.drawBox(frame, title: ["title"], lines: glyphs.lightLines)
  buffer.put(
    Role.colours.map { Span(String(glyphs.received), Style($0)) }, at: boxInterior.origin)
  for (index, line) in log.suffix(max(size.rows - 4, 0)).enumerated() {
    buffer.put(line, at: Position(x: 0, y: 4 + index), ellipsis: glyphs.ellipsis)
  }
  return buffer
}

func describe(_ input: Input) -> String {
  switch input {
  case .key(.character(let character)): "key \(character)"
  case .key(let key): "key \(key)"
  case .mouse(let mouse):
    "mouse \(mouse.button) \(mouse.action) at \(mouse.position.x),\(mouse.position.y)"
  case .resize(let size): "resize \(size.columns)x\(size.rows)"
  case .paste(let text): "paste \(text.split(separator: "\n").joined(separator: "/"))"
  case .wideSymbols: "wide symbols"
  case .backgroundColour(let isLight): "background \(isLight ? "light" : "dark")"
  case .tick: "tick"
  case .quit(let reason): "quit \(reason)"
  }
}

/// Prints three timings: drawing a frame, sending a frame to the terminal when a few cells have
/// changed, and sending a frame when all cells have changed.
func benchmark(_ console: inout Console) -> QuitReason? {
  let size = console.size
  func frame(_ step: Int) -> CellBuffer {
    var buffer = CellBuffer(size: size)
    for x in stride(from: 0, to: size.columns, by: 40) {
      buffer.drawBox(
        Region(x: x, y: 0, columns: 40, rows: size.rows), title: ["pane"],
        lines: console.glyphs.lightLines)
      for y in 1..<max(size.rows - 1, 1) {
        let spans = (0..<6).map { Span("R\($0)●\(y) ", Style(Role.colours[$0])) }
        buffer.put(spans, at: Position(x: x + 1, y: y), maxWidth: 38)
      }
    }
    buffer.put("step \(step)", at: Position(x: step % 50, y: step % max(size.rows, 1)))
    return buffer
  }
  let clock = ContinuousClock()
  var timings: [(String, [Duration])] = [("drawn", []), ("sent", []), ("all sent", [])]
  let plainTheme = Theme(name: "other", indexed256: [TextAttributes(.index(16), on: .index(231))])
  for step in 0..<200 {
    var buffer = CellBuffer(size: size)
    timings[0].1.append(clock.measure { buffer = frame(step) })
    timings[1].1.append(clock.measure { console.present(buffer, theme: rainbowTheme) })
  }
  for step in 0..<200 {
    let buffer = frame(step)
    timings[2].1.append(
      clock.measure { console.present(buffer, theme: step % 2 == 0 ? plainTheme : rainbowTheme) })
  }
  for (name, samples) in timings {
    printToStandardError(
      "\(name): median \(samples.sorted()[100]), worst \(samples.max() ?? .zero)\n")
  }
  return nil
}
