internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws one entry of a log as a box that is filled with the colour of its phase.
///
/// The logs and the View change tab both use it.
struct LogCellDrawing: Drawing {
  /// What singles a cell out.
  enum Marker {
    case selection, pointer
  }

  let scene: Scene
  var width: Int
  var height: Int = 1
  /// The columns of the longest request name, so that all cells agree on whether words fit.
  var nameWidth: Int = 1

  static let earlierViewMark: String = "*"
  /// The columns of `pre-prepared`.
  static let wordWidth: Int = 12
  /// The columns of `pre-prep.` and `committed`.
  static let shortWordWidth: Int = 9

  /// Whether the cells are wide enough to name their phases.
  var spellsPhases: Bool { width >= Self.shortWordWidth + (height >= 3 ? 0 : nameWidth + 1) }

  func resized(to width: Int) -> LogCellDrawing {
    var drawing: LogCellDrawing = self
    drawing.width = width
    return drawing
  }

  /// Returns the lines of a cell, each as wide as the cell.
  ///
  /// A crowded cell in a conflict may be one column wider. `votes` stand below the phase.
  func lines(
    of cell: LogCell, disagreement: LogGrid.Disagreement? = nil, marker: Marker? = nil,
    votes: String = ""
  ) -> [[Span]] {
    let isFork: Bool = Self.isFork(cell.state, in: disagreement)
    let fill: Style = Self.fill(of: cell.state, in: disagreement)
    let word: String = word(for: cell.state, width: width) ?? ""
    let hasWordLine: Bool = height >= 3 && width >= Self.shortWordWidth
    var lines: [[Span]] = [
      firstLine(
        of: cell, fill: fill, isFork: isFork, isDisputed: disagreement != nil, marker: marker,
        allowsWord: !hasWordLine)
    ]
    guard height > 1 else { return lines }
    // Below a word that follows the name, the votes start where that word does.
    let indented: String = "".leftAligned(nameWidth + 2 + gapBeforeWord) + votes
    let isIndented: Bool = width > nameWidth + 1 + Self.wordWidth && indented.columns <= width
    let texts: [String] =
      hasWordLine ? [word, votes] : [isIndented ? indented.leftAligned(width) : votes]
    lines += texts.map { [centred($0, fill)] }
    let blank: [Span] = [Span.blank(width, fill)]
    let spareRows: Int = height - lines.count
    return Array(repeating: blank, count: spareRows / 2) + lines
      + Array(repeating: blank, count: spareRows - spareRows / 2)
  }

  /// The line of the cell that has the request's name.
  var nameLineIndex: Int {
    let textRows: Int = height >= 3 && width >= Self.shortWordWidth ? 3 : 2
    return max(height - textRows, 0) / 2
  }

  private func firstLine(
    of cell: LogCell, fill: Style, isFork: Bool, isDisputed: Bool, marker: Marker?, allowsWord: Bool
  ) -> [Span] {
    let markerStyle: Style? = marker.map { Self.style(of: $0, on: fill) }
    let held: String = cell.isHeldBack ? text(glyphs.log.heldBack) : ""
    let warning: String = isFork && cell.otherDigests.isEmpty ? text(glyphs.log.violation) : ""
    let mark: String = warning + mark(of: cell.state) + held
    var phases: [String] = [mark]
    if allowsWord, let word = word(for: cell.state, width: width - nameWidth - 1) {
      phases.insert(warning + word + Self.suffix(of: cell.state) + held, at: 0)
    }
    guard let digest = cell.digest else {
      return line(withoutName: firstFitting(width, phases), fill: fill, markerStyle: markerStyle)
    }
    // In a conflict, the name has its request's colour. A pointer then underlines the cell, and a
    // selection goes on the phase.
    let hasOwnColour: Bool = isDisputed || !cell.otherDigests.isEmpty
    let isPointedAt: Bool = marker == .pointer
    let nameStyle: Style =
      hasOwnColour ? requestStyle(digest).highlighted(if: isPointedAt) : markerStyle ?? fill
    let phaseStyle: Style =
      !hasOwnColour ? fill : isPointedAt ? fill.underline : markerStyle ?? fill
    let others: [Span] = cell.otherDigests.flatMap {
      [Span(text(glyphs.notEqualSign), Style(.alert)), Span(shortName(of: $0), requestStyle($0))]
    }
    let (name, phase): (String, String) = fittingTexts(
      of: cell, digest, phases: phases, width: width - others.columns)
    let spareColumns: Int = max(width - name.columns - others.columns - phase.columns, 0)
    let separator: String = spareColumns > 0 ? " " : ""
    let padding: Int = spareColumns - separator.columns
    // Words differ in length, so they start in one column instead of being centred.
    let hasRoomBeforeWords: Bool = width > nameWidth + 1 + Self.wordWidth
    let leftPadding: Int = phase == mark ? padding / 2 : min(hasRoomBeforeWords ? 1 : 0, padding)
    var spans: [Span] = [Span(name.rightAligned(name.columns + leftPadding), nameStyle)] + others
    spans[spans.count - 1].text += separator
    let gap: Int = phase == mark ? 0 : min(gapBeforeWord, padding - leftPadding)
    return spans + [
      Span.blank(gap, fill), Span(phase, phaseStyle), Span.blank(padding - leftPadding - gap, fill),
    ]
  }

  /// The widest cells keep a word apart from a name that has a fill of its own.
  private var gapBeforeWord: Int { width >= nameWidth + Self.wordWidth + 5 ? 1 : 0 }

  /// A marker takes only the middle of a wide cell, where it would otherwise outshine the requests.
  private func line(withoutName text: String, fill: Style, markerStyle: Style?) -> [Span] {
    let margin: Int = width - text.columns - 2
    guard let markerStyle, margin > 2 else { return [centred(text, markerStyle ?? fill)] }
    return [
      Span.blank(margin / 2, fill), Span(" \(text) ", markerStyle),
      Span.blank(margin - margin / 2, fill),
    ]
  }

  /// Returns the fullest name and phase that fit together, or else the shortest.
  private func fittingTexts(of cell: LogCell, _ digest: Digest, phases: [String], width: Int)
    -> (name: String, phase: String)
  {
    let batchSuffix: String = cell.batchSize.map { text(glyphs.log.times) + "\($0)" } ?? ""
    let fullName: String = scene.requestLabel(digest) + scene.forgeryMark(digest) + batchSuffix
    for phase in phases where fullName.columns + 1 + phase.columns <= width {
      return (fullName, phase)
    }
    let mark: String = phases[phases.count - 1]
    let names: [String] = digest == Batch.null.digest ? [] : [fullName]
    return (firstFitting(width - mark.columns, names + [shortName(of: digest)]), mark)
  }

  /// Returns a name that leaves room for the mark.
  private func shortName(of digest: Digest) -> String {
    guard digest != Batch.null.digest else { return text(glyphs.log.nullRequest) }
    let name: String = scene.requestLabel(digest) + scene.forgeryMark(digest)
    return name.columns < width ? name : name.prefix(max(width - 2, 1)) + text(glyphs.ellipsis)
  }

  private func requestStyle(_ digest: Digest) -> Style {
    Style(scene.requestColour(of: digest), .reverse)
  }

  /// Returns a text in the middle of a whole line of the cell.
  func centred(_ text: String, _ style: Style) -> Span {
    let leftColumns: Int = max(width - text.columns, 0) / 2
    return Span(text.rightAligned(text.columns + leftColumns).leftAligned(width), style)
  }

  /// Returns a state's name if the names of all phases fit into `width`, if need be shortened.
  func word(for state: LogCell.State, width: Int) -> String? {
    guard width >= Self.shortWordWidth else { return nil }
    switch state {
    case .reached(.prePrepared), .reachedInEarlierView(.prePrepared):
      return firstFitting(width, [Milestone.prePrepared.name, "pre-prep."])
    case .reached(let phase), .reachedInEarlierView(let phase): return phase.name
    case .gap, .tentative, .fetched: return formatter.name(of: state)
    case .rolledBack: return firstFitting(width, [formatter.name(of: state), "undone"])
    case .withheld: return "not sent"
    case .unused, .aboveHighWatermark, .checkpointed, .incomplete: return nil
    }
  }

  /// Returns the mark that shows a state without colour.
  func mark(of state: LogCell.State) -> String {
    let symbols: LogGlyphs = glyphs.log
    return switch state {
    case .aboveHighWatermark: " "
    case .unused: text(glyphs.empty)
    case .gap: text(symbols.gap)
    case .withheld: text(symbols.withheld)
    case .incomplete: "?"
    case .reached(.executed): text(glyphs.done)
    case .reached(.committed), .reached(.chosen): text(symbols.committed)
    case .reached(.prepared): text(symbols.prepared)
    case .reached: text(symbols.proposed)
    case .reachedInEarlierView(let phase): mark(of: .reached(phase)) + Self.earlierViewMark
    case .tentative: text(symbols.tentative)
    case .rolledBack: text(symbols.rolledBack)
    case .checkpointed: text(symbols.checkpointed)
    case .fetched: text(symbols.fetched)
    }
  }

  /// Returns a state's mark on its fill.
  func symbol(of state: LogCell.State) -> Span { Span(mark(of: state), Self.fill(of: state)) }

  private static func suffix(of state: LogCell.State) -> String {
    if case .reachedInEarlierView = state { earlierViewMark } else { "" }
  }

  private static func isFork(_ state: LogCell.State, in disagreement: LogGrid.Disagreement?) -> Bool
  {
    disagreement == .fork && state == .reached(.executed)
  }

  static func fill(of state: LogCell.State, in disagreement: LogGrid.Disagreement?) -> Style {
    isFork(state, in: disagreement) ? Style(.alert) : fill(of: state)
  }

  static func fill(of state: LogCell.State) -> Style {
    switch state {
    case .aboveHighWatermark: .plain
    case .checkpointed: Style(.frame)
    case .unused: Style(.freeCell)
    case .gap, .withheld, .incomplete, .rolledBack: Style(.missingCell)
    case .reached(.executed), .fetched: Style(.executedCell)
    case .reached(.committed), .reached(.chosen): Style(.committedCell)
    // A replica executes tentatively once it has prepared (§5.1).
    case .reached(.prepared), .tentative: Style(.preparedCell)
    // In Viewstamped Replication, the proposal is called PREPARE and has that colour.
    case .reached(.logged): Style(.preparedCell)
    case .reached: Style(.prePreparedCell)
    case .reachedInEarlierView(let phase): fill(of: .reached(phase))
    }
  }

  static func style(of marker: Marker, on fill: Style) -> Style {
    let brightRoles: [Role] = [.prePreparedCell, .preparedCell, .committedCell, .alert]
    let style: Style = Style(brightRoles.contains(fill.role) ? .brightCellMarker : .focus, .reverse)
    return style.highlighted(if: marker == .pointer)
  }
}

extension Span {
  static func blank(_ columns: Int, _ style: Style = .plain) -> Span {
    repeating(" ", columns, style)
  }

  static func repeating(_ text: String, _ count: Int, _ style: Style) -> Span {
    Span(String(repeating: text, count: max(count, 0)), style)
  }
}
