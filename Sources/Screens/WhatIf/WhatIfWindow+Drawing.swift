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
    let arrowsField: String = field == .when ? "when" : "set-up"
    let hints: [String] =
      fields.count > 1
      ? ["Tab: next field  ← →: change it  ", "Tab ← →: change  "]
      : fields.count == 1
        ? ["← →: \(arrowsField)  Tab: edit  0-9: replica  ", "← →: \(arrowsField)  "]
        : ["Tab: edit  0-9: replica  "]
    let keyHints: [String] =
      switch selectedItem?.effect {
      case nil: [items.isEmpty ? "" : "↓: pick an entry  "]
      case .toggle: ["Enter: open or close  "]
      case .action: ["Enter: apply  "]
      default: (hints + [""]).map { "Enter: apply  " + $0 }
      }
    var title: WindowTitle = filter.title(
      "What if", placeholder: " (type a few letters to search)", scene.glyphs)
    if listing.unreadWordsRemark != nil { title.text += " (partial matches)" }
    return ListContent(
      title: title,
      lines: lines, selectedIndex: selectedItemIndex, detail: detail(scene, width),
      keyHints: firstFitting(
        width - 2, keyHints.map { scene.asciiIfNeeded("\($0)Esc: close") }),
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
      isAvailable =
        item.commands.first.flatMap((earlierWorld ?? scene.world).validationError) == nil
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
      guard let remark = listing.unreadWordsRemark else {
        return [[Span(listing.problem ?? filter.noMatchMessage)]]
      }
      let advice: String = "Use other words, or press ↓ to pick an entry anyway."
      return [[Span(remark.sentenceCased + ".", .fault)], [Span(scene.asciiIfNeeded(advice))]]
    }
    switch item.effect {
    case .toggle: return [[Span(item.explanation)]]
    case .action(let action): return [[Span(item.explanation)], keyLine(for: action, scene)]
    default: break
    }
    var lines: [[Span]] = []
    if fields.contains(.when) {
      let value: String = "\(isDuringQuestion ? "during" : "after") the last question"
      lines.append([Span("When: ", .label), fieldSpan(value, isSelected: field == .when, scene)])
    }
    if let setUp = plan.setUp {
      lines.append([
        Span("Set-up: ", .label),
        fieldSpan(item.acceptsSetUp ? setUp : "none", isSelected: field == .setUp, scene),
      ])
    }
    if let problem = plan.problem {
      lines.append([Span("unavailable: \(problem)", .fault)])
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
    guard case .messages(let fault) = item.effect else {
      return lines + [[Span(plan.timing ?? item.explanation)]]
    }
    // A narrow screen cuts the line itself off.
    return lines + [width < 66 ? line(selectedItemIndex, width, scene) : [Span(fault.explanation)]]
  }

  private func keyLine(for action: Action, _ scene: Scene) -> [Span] {
    let hasBackspace: Bool = action == .listFaults && scene.lesson?.isTaught != true
    let binding: KeyBinding? = scene.keys.binding(hasBackspace ? .goBackInLesson : action)
    guard let binding, !binding.keys.isEmpty else { return [] }
    return [Span("Key: ", .label), Span(binding.firstLabel, Style(.key))]
  }

  /// A click on a field of the selected line changes it, and one elsewhere in that line applies it.
  mutating func click(at position: Position, _ context: inout ActionContext) {
    let content: ListContent = listContent(in: context.scene)
    let layout: ListWindowLayout = ListWindowLayout(content, in: context.layout.tabArea)
    if layout.detailRegion.contains(position) {
      let fieldsByRow: [Field] = [.when, .setUp].filter(fields.contains)
      guard let field = fieldsByRow.dropFirst(position.y - layout.detailRegion.y).first else {
        return click(line: selectedItemIndex, &context)
      }
      return change(field, by: 1, &context)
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
