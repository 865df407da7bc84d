internal import Cells
internal import Language
internal import Simulation

/// The first screen of the help: the main keys and, where there is room, those of the current tab.
struct HelpOverview: Drawing {
  let scene: Scene

  private struct Block {
    var title: String?
    let items: [(actions: [Action], text: String)]
  }

  /// The blocks of a row stand side by side.
  private static let rowsOfBlocks: [[Block]] = [
    [
      Block(
        title: "Run",
        items: [
          ([.continueOrPause], "run or pause"),
          ([.stepToSignificantEvent(1), .stepToSignificantEvent(-1)], "one event"),
          ([.next(.round), .previous(.round)], "one round"), ([.sendRequest], "one request"),
          ([.toggleLoad], "traffic"), ([.outcome], "to the outcome"),
        ]),
      Block(
        title: "Break",
        items: [
          ([.selectReplica(0)], "select a replica"), ([.crash], "crash, restart"),
          ([.delay], "delay"), ([.equivocate], "equivocate"), ([.faultMenu], "any other fault"),
          ([.endView], "end the view"),
        ]),
      Block(
        title: "Look",
        items: [
          ([.showTab(.cluster)], "the logs"), ([.showTab(.viewChange)], "view change"),
          ([.showTab(.quorums)], "votes"), ([.showTab(.message)], "one message"),
          ([.explainProgress], "why it waits"), ([.legend], "symbols"),
        ]),
    ],
    [
      Block(items: [([.undo], "undo"), ([.startOver], "start over")]),
      Block(items: [([.showTab(.start)], "lessons"), ([.exercises], "exercises")]),
      Block(items: [([.save], "save"), ([.quit], "quit")]),
    ],
  ]

  /// Returns the lines for a window with this much room inside.
  func lines(fitting size: Size) -> [[Span]] {
    let columnWidth: Int = min(size.columns / 3, 27)
    let main: [[Span]] = Array(
      Self.rowsOfBlocks.map { sideBySide($0.map(lines), columnWidth) }.joined(separator: [[]]))
    let own: [KeyBinding] = scene.keys.table.filter {
      $0.group.tab == scene.tab && !$0.keys.isEmpty
    }
    let room: Int = size.rows - main.count - 2
    guard room > 0, !own.isEmpty else { return main }
    let shown = own.sorted { $0.footerPriority ?? .max < $1.footerPriority ?? .max }.prefix(room)
    let items = own.filter(shown.contains).map {
      (actions: [$0.action], text: $0.actionDescription)
    }
    return main + [[]] + lines(of: Block(title: "On the \(scene.tab.title) tab", items: items))
  }

  private func lines(of block: Block) -> [[Span]] {
    let items = block.items.filter { world.isAvailable($0.actions[0]) }
    let labels: [String] = items.map {
      scene.asciiIfNeeded($0.actions.map(scene.keys.name).joined(separator: " "))
    }
    let keyWidth: Int = (labels.map(\.columns).max() ?? 0) + (display.size.columns < 70 ? 1 : 2)
    let heading: [[Span]] = block.title.map { [[Span($0, Style(.label, .bold))]] } ?? []
    return heading
      + zip(labels, items).map {
        [Span($0.leftAligned(keyWidth), Style(.key)), Span(scene.asciiIfNeeded($1.text))]
      }
  }

  private func sideBySide(_ blocks: [[[Span]]], _ columnWidth: Int) -> [[Span]] {
    let widths: [Int] = blocks.map { max(($0.map(\.columns).max() ?? 0) + 1, columnWidth) }
    return (0..<(blocks.map(\.count).max() ?? 0)).map { row in
      blocks.indices.flatMap { index -> [Span] in
        let spans: [Span] = row < blocks[index].count ? blocks[index][row] : []
        return index == blocks.count - 1 ? spans : spans + [.blank(widths[index] - spans.columns)]
      }
    }
  }
}
