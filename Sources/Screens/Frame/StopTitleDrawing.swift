internal import Cells
internal import Evidence
internal import Language
internal import Scenarios
internal import Simulation

/// Draws the title of a lesson, a lecture's part or an answer: in the top row of each stop, and
/// alone before the first one.
struct StopTitleDrawing: Drawing {
  let scene: Scene
  /// The header of free play, from which a stop takes what it points at.
  let header: HeaderDrawing

  /// The least room for the title, before the items beside it are shortened.
  private static let leastTitleWidth: Int = 24

  private var partNumber: Int? { scene.playingPartID.flatMap(scene.parts.number) }

  private var title: String {
    if let answer = scene.presentation.answer, answer.lessonStop == nil { return answer.title }
    let partTitle = scene.playingPartID.flatMap { scene.parts[id: $0]?.part.title }
    return (partTitle ?? scene.lesson?.scenario.title ?? "A lesson").onOneLine
  }

  /// Empty in a lesson whose answers count their own rounds.
  private var counter: String {
    let hasRounds: Bool = scene.lesson?.hasRounds ?? true
    if let answer = scene.presentation.answer, answer.lessonStop == nil || hasRounds {
      return "\(answer.index + 1) of \(answer.stops.count)"
    }
    guard let lesson = scene.lesson, !hasRounds, lesson.stopCount > 1,
      let stop = scene.latestStopIndex
    else { return "" }
    return "\(min(stop + 1, lesson.stopCount)) of \(lesson.stopCount)"
  }

  /// Above the title itself, the top row has the lecture's title.
  private var heading: String {
    guard scene.showsTitle else { return (partNumber.map { "\($0)  " } ?? "") + title }
    return partNumber == nil ? "" : scene.parts.lectureTitle?.onOneLine ?? ""
  }

  func headerPart(_ region: Region) -> ScreenPart {
    ScreenPart("header", region) { buffer in
      let style = Style(.header)
      buffer.fill(region, with: Cell(" ", style))
      let row = region.inset(horizontally: 1)
      let wordings = [false, true].map { isShort in
        var items: [Span] = [header.autosaveWarning].compactMap(\.self)
        if !scene.showsTitle {
          items += header.itemsOfStop(isShort: isShort) + [Span(counter, style)]
        }
        return items.filter { !$0.text.isEmpty }.flatMap { [Span("  ", style), $0] }
      }
      let items = firstFitting(row.columns - Self.leastTitleWidth, wordings)
      scene.putLines(&buffer, [[Span(heading, style)]], in: row.inset(right: items.columns))
      scene.putLines(&buffer, [items], in: row.split(right: items.columns).right)
    }
  }

  /// Returns the title in the middle of an empty screen, below the number of a lecture's part.
  func openingPart(_ region: Region) -> ScreenPart {
    ScreenPart("title", region) { buffer in
      let number = partNumber.map { "Part \($0) of \(scene.parts.lastNumber(from: $0))" }
      let lines =
        (number.map { [[Span($0, .label)], []] } ?? [])
        + [Span(title, Style(.lesson))].wrapped(width: region.columns - 8)
      // The caption's rows below the region are empty too.
      let area = region.inset(top: 2).centred(Size(columns: region.columns, rows: lines.count))
      for (index, line) in lines.prefix(area.rows).enumerated() {
        scene.putLines(
          &buffer, [line], in: area.row(index).centred(Size(columns: line.columns, rows: 1)))
      }
    }
  }
}
