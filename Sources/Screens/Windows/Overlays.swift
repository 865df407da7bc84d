internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// What lies over a page.
extension Scene {
  func drawOverlay(_ buffer: inout CellBuffer, _ region: Region) {
    switch model.overlay {
    case nil: break
    case .help(let scroll), .state(let scroll), .question(_, let scroll),
      .replayReport(_, let scroll), .text(_, _, let scroll):
      guard let window = scrolledWindow(region) else { return }
      drawWindow(&buffer, region, window.title, window.lines, scroll, keys: window.keys)
    case .palette: drawPalette(&buffer, region)
    case .alterations(let message, let choice):
      drawChooser(&buffer, region, alterationChooser(message, choice))
    case .faults(let choice): drawChooser(&buffer, region, faultChooser(choice))
    case .compare(let view): drawCompare(&buffer, region, view)
    case .places(let choice): drawChooser(&buffer, region, placesChooser(choice))
    case .invariants(let choice): drawChooser(&buffer, region, invariantsChooser(choice))
    case .gauges(let choice): drawChooser(&buffer, region, gaugesChooser(choice))
    case .setting(let window): drawChooser(&buffer, region, settingChooser(window))
    case .why(let cell): drawWhy(&buffer, region, cell)
    case .ladderFilter(let choice): drawChooser(&buffer, region, ladderFilterChooser(choice))
    }
  }

  /// What can be clicked in the window that is open.
  func overlayTarget(at position: Position, _ region: Region) -> Target? {
    func line(_ chooser: Chooser) -> Int? { choice(at: position, chooser, in: region) }
    switch model.overlay {
    case .faults(let choice): return line(faultChooser(choice)).map(Target.fault)
    case .places(let choice): return line(placesChooser(choice)).map(Target.place)
    case .invariants(let choice):
      return line(invariantsChooser(choice)).map { .line(.invariants(choice: $0)) }
    case .gauges(let choice): return line(gaugesChooser(choice)).map { .line(.gauges(choice: $0)) }
    case .alterations(let message, let choice):
      return line(alterationChooser(message, choice)).map {
        .action(.onPage(MessageAction.chooseAlteration($0)))
      }
    case .setting(let window):
      return line(settingChooser(window)).map { .action(.onPage(StartAction.pointAtValue($0))) }
    case .ladderFilter(let choice):
      return line(ladderFilterChooser(choice)).map {
        .action(.onPage(LadderAction.changeFilter($0)))
      }
    case .why(let cell): return whyTarget(at: position, region, cell)
    case .help, .state, .question, .replayReport, .text, .palette, .compare, nil: return nil
    }
  }

  /// The line of a list that is at a place.
  private func choice(at position: Position, _ chooser: Chooser, in region: Region) -> Int? {
    let places = ChooserPlaces(chooser, in: region)
    let line = places.first + position.y - places.list.y
    guard places.list.contains(position), chooser.lines.indices.contains(line) else { return nil }
    return chooser.lines[line].choice
  }

  /// The title, the lines and the keys of the window that scrolls, if one is open.
  private func scrolledWindow(
    _ region: Region
  ) -> (title: String, lines: [[Span]], keys: String)? {
    switch model.overlay {
    case .help:
      ("Keys and legend", helpLines(width: Self.helpWidth(region)), "Tab: next section  ")
    case .state: ("State of \(model.replica)", stateLines, "")
    case .replayReport(let lines, _):
      ("About this session", Array(lines.map { [[Span($0.visible)]] }.joined(separator: [[]])), "")
    case .text(let title, let lines, _):
      (title.visible, lines.map { [Span(ascii($0.visible))] }, "")
    case .question(let query, _):
      (query.text, speaker.answer(query, in: world).map { [Span($0)] }, "")
    default: nil
    }
  }

  /// How far the open window can be scrolled on a screen of the size last told.
  var mostScroll: Int {
    let region = strip(Layout(model.size.isEmpty ? leastSize : model.size).body).above
    return scrolledWindow(region).map { windowPlaces(region, $0.lines).most } ?? 0
  }
}
