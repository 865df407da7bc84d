internal import Cells
internal import PBFT
internal import Simulation

/// The demos, and a new world of your own.
extension Scene {
  func drawStartTab(_ buffer: inout CellBuffer, _ region: Region) {
    let places = startLayout(region)
    for column in places.columns {
      let list: ListViewport = column.list
      for index in list.visibleIndices { draw(&buffer, column.lines[index], list.row(of: index)) }
      drawMore(&buffer, list.region, from: list.first, of: list.count)
    }
    guard places.detail.rows > 0 else { return }
    drawDetails(&buffer, startDetail(model.startRow), in: places.detail, of: region)
  }

  /// What can be clicked there.
  func startTarget(at position: Position, _ region: Region) -> ClickTarget? {
    for column in startLayout(region).columns {
      guard let line = column.list.index(at: position), case .row(let place, _) = column.lines[line]
      else { continue }
      return .action(.onTab(StartAction.point(place)))
    }
    return nil
  }
}

/// A line of the page.
enum StartLine {
  case heading(String)
  /// What can be chosen, with its place among all.
  case row(Int, StartRow)
  case empty
  /// What is said where there is nothing to choose.
  case remark(String)
}

extension Scene {
  /// Lines below one another, scrolled so that the chosen one is seen.
  struct StartColumn {
    let list: ListViewport
    let lines: [StartLine]
  }

  /// Where the parts of the page are: one column, or two where there is room beside each other.
  func startLayout(_ region: Region) -> (columns: [StartColumn], detail: Region) {
    let said = min(4, max(region.rows * 2 / 5, 0))
    let (below, above) = region.split(bottom: said)
    let list = above.split(bottom: said > 0 ? 1 : 0).rest.inset(horizontally: 2)
    let chapters = startLines
    guard list.columns >= 156, chapters.count > 2 else {
      return ([column(list, chapters)], below.inset(horizontally: 2))
    }
    let (left, right) = list.split(left: (list.columns - 4) / 2)
    let rest = right.split(left: 4).rest
    return (
      [column(left, chapters.dropLast()), column(rest, chapters.suffix(1))],
      below.inset(horizontally: 2)
    )
  }

  private func column(_ region: Region, _ chapters: [[StartLine]]) -> StartColumn {
    let lines: [StartLine] = Array(chapters.joined(separator: [.empty]))
    let chosen = lines.firstIndex {
      if case .row(model.startTab.choice, _) = $0 { true } else { false }
    }
    // The heading above the first row is seen with it.
    let row = chosen ?? 0
    let list: ListViewport = ListViewport(region, count: lines.count, centring: row <= 1 ? 0 : row)
    return StartColumn(list: list, lines: lines)
  }

  /// The chapters, each with its heading.
  private var startLines: [[StartLine]] {
    var place = 0
    return model.startChapters.map { chapter in
      var lines = [StartLine.heading(chapter.title)]
      for row in chapter.rows {
        lines.append(.row(place, row))
        place += 1
      }
      if chapter.rows.isEmpty {
        lines.append(.remark("No scenarios were found in ./demos. Press / to open a file by name."))
      }
      return lines
    }
  }

  private func draw(_ buffer: inout CellBuffer, _ line: StartLine, _ region: Region) {
    switch line {
    case .empty: break
    case .heading(let title): put(&buffer, [[Span(title, Style(.label, .bold))]], in: region)
    case .remark(let text): put(&buffer, [[Span("  " + text, .quiet)]], in: region)
    case .row(let place, let row):
      let inner = region.inset(horizontally: 1)
      put(&buffer, [spans(row, inner.columns)], in: inner)
      guard place == model.startTab.choice else { return }
      markChosen(&buffer, inner)
    }
  }
}
