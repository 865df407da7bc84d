internal import Cells
internal import Language
internal import Simulation

/// The contents of the What if menu, and the places in it that take a click.
extension WhatIfWindow {
  private static let indent: Span = "  "

  func listContent(in scene: Scene) -> ListContent {
    let width: Int = min(max(scene.display.size.columns, minimumBigModeSize.columns) - 4, 88)
    var lines: [ListContent.Line] = []
    for index in items.indices {
      let isNear: Bool =
        abs(index - selectedItemIndex) <= max(scene.display.size.rows, minimumScreenSize.rows)
      lines.append(.init(spans: isNear ? line(index, width, scene) : [], itemIndex: index))
    }
    let hints: [String] =
      fields.count > 1
      ? ["Tab: next field  ← →: change it  ", "Tab ← →: change  "]
      : fields.count == 1
        ? ["← →: set-up  Tab: edit  0-9: replica  ", "← →: set-up  "]
        : ["Tab: edit  0-9: replica  "]
    let enter: [String] =
      if case .toggle = selectedItem?.effect { ["open or close  "] } else {
        (hints + [""]).map { "apply  " + $0 }
      }
    return ListContent(
      title: "What if"
        + (filter.isEmpty ? " (type a few letters to search)" : filter.titleSuffix(scene.glyphs))
        + (listing.isSearch && !listing.isExact && !items.isEmpty ? " (partial matches)" : ""),
      lines: lines, selectedIndex: selectedItemIndex, detail: detail(scene, width),
      keyHints: firstFitting(
        width - 2, enter.map { scene.asciiIfNeeded("Enter: \($0)Esc: close") }),
      minimumWidth: width, fillsHeight: true)
  }

  private func line(_ index: Int, _ width: Int, _ scene: Scene) -> [Span] {
    let item: MenuItem = items[index]
    if case .messages(let fault) = item.effect {
      return [Self.indent]
        + MessageFault.Field.allCases.flatMap {
          [
            Span($0.label),
            fieldSpan(
              fault.text(of: $0, in: scene.world),
              isSelected: index == selectedItemIndex && field == .messages($0), scene),
          ]
        }
    }
    if case .toggle(let group) = item.effect {
      let heading: String = "\(listing.openGroups.contains(group) ? "-" : "+") \(item.title)"
      return [
        Span(heading.leftAligned(width - item.tag.columns), Style(.label, .bold)),
        Span(item.tag, .muted),
      ]
    }
    var isAvailable: Bool = item.refusal == nil
    if index == selectedItemIndex {
      isAvailable = plan?.problem == nil
    } else if isAvailable, item.situation == nil {
      isAvailable = item.commands.first.flatMap(scene.world.validationError) == nil
    }
    let (mark, style): (String, Style) =
      item.isActive
      ? (text(scene.glyphs.received), .fault)
      : isAvailable ? (" ", .plain) : (text(scene.glyphs.rejected), .muted)
    let tag: String =
      width < 56 ? "" : " " + (item.isActive ? "active" : isAvailable ? item.tag : "unavailable")
    let title: String = "\(mark) \(item.title.escapingControlCharacters)".truncated(
      toColumns: width - tag.columns, ellipsis: text(scene.glyphs.ellipsis))
    return [Span(title.leftAligned(width - tag.columns), style), Span(tag, .muted)]
  }

  private func fieldSpan(_ value: String, isSelected: Bool, _ scene: Scene) -> Span {
    Span(
      isSelected
        ? text(scene.glyphs.arrowLeft) + value + text(scene.glyphs.arrowRight) : "[\(value)]",
      Style(.key))
  }

  private func detail(_ scene: Scene, _ width: Int) -> [[Span]] {
    guard let item = selectedItem, let plan else {
      return [[Span(listing.problem ?? filter.noMatchMessage)]]
    }
    if case .toggle = item.effect { return [[Span(item.explanation)]] }
    var lines: [[Span]] = []
    if let setUp = plan.setUp {
      lines.append([
        Span("Set-up: ", .label),
        fieldSpan(item.acceptsSetUp ? setUp : "none", isSelected: field == .setUp, scene),
      ])
    }
    if let problem = plan.problem {
      lines.append([Span(scene.keys.replacingKeyNames("unavailable: \(problem)"), .fault)])
    } else {
      lines.append([
        Span(": ", .label),
        Span(
          [plan.opening ?? "", plan.commands.summary].filter { !$0.isEmpty }.joined(
            separator: "; "),
          Style(.key)),
      ])
      if let remark = plan.question.remark { lines.append([Span(remark, .fault)]) }
    }
    guard case .messages(let fault) = item.effect else { return lines + [[Span(item.explanation)]] }
    // A narrow screen cuts the line itself off.
    return lines + [width < 66 ? line(selectedItemIndex, width, scene) : [Span(fault.explanation)]]
  }

  /// A click on a field of the selected line changes it, and one elsewhere in that line applies it.
  mutating func click(at position: Position, _ context: inout ActionContext) {
    let content: ListContent = listContent(in: context.scene)
    let layout: ListWindowLayout = ListWindowLayout(content, in: context.layout.tabArea)
    if layout.detailRegion.contains(position) {
      let isOnSetUp: Bool = plan?.setUp != nil && position.y == layout.detailRegion.y
      return isOnSetUp ? change(.setUp, by: 1, &context) : click(line: selectedItemIndex, &context)
    }
    guard let row = layout.list.index(at: position), let index = content.lines[row].itemIndex else {
      return
    }
    if index == selectedItemIndex,
      let clicked = field(atColumn: position.x - layout.list.region.x, context.scene)
    {
      return change(clicked, by: 1, &context)
    }
    click(line: index, &context)
  }

  private func field(atColumn column: Int, _ scene: Scene) -> Field? {
    guard case .messages(let fault) = selectedItem?.effect else { return nil }
    var end: Int = Self.indent.columns
    for part in MessageFault.Field.allCases {
      let start: Int = end + part.label.columns
      end =
        start + fieldSpan(fault.text(of: part, in: scene.world), isSelected: false, scene).columns
      if (start..<end).contains(column) { return .messages(part) }
    }
    return nil
  }
}
