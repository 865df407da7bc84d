internal import Cells
internal import Language
internal import Questions
internal import Simulation

/// The contents of the What if menu, and the places in it that take a click.
extension WhatIfWindow {
  private static let indent: Span = "  "
  private static let groupCount: Int = MenuItem.Group.allCases.count

  func listContent(in scene: Scene) -> ListContent {
    let width: Int = min(max(scene.display.size.columns, minimumBigModeSize.columns) - 4, 88)
    let lines: [ListContent.Line] = rows(width, scene).map { row in
      let isSelected = row.contains { $0.itemIndex == selectedItemIndex }
      return .init(
        spans: row.map(\.span), itemIndex: isSelected ? selectedItemIndex : row.first?.itemIndex)
    }
    var title: WindowTitle = filter.title(
      "What if", placeholder: " (type to search)", scene.glyphs)
    let remark = " (nearest entries)"
    let hasRoom = title.text.columns + remark.columns <= width - 2
    if listing.isGuess(at: 0), hasRoom { title.text += remark }
    return ListContent(
      title: title,
      lines: lines, selectedIndex: selectedItemIndex, detail: detail(scene, width),
      keyHints: firstFitting(
        width - 2, keyHints(scene).map { scene.asciiIfNeeded("\($0)Esc: close") }),
      minimumWidth: width, fillsHeight: true)
  }

  /// The keys for the selected item, from the longest text to the shortest.
  private func keyHints(_ scene: Scene) -> [String] {
    if isAwaitingConfirmation {
      return ["Enter: yes, apply it  ↑ ↓: another entry  ", "Enter: yes  "]
    }
    let enter = "Enter: \(verbForEnter)  "
    switch selectedItem?.effect {
    case nil: return [""]
    case .toggle: return ["Enter: open or close  "]
    case .action: return [enter]
    default: break
    }
    let digits: String =
      switch fieldForDigits?.meaning {
      case .time: "0-9: time  "
      case .number: "0-9: number  "
      case .replica, nil: "0-9: replica  "
      }
    let arrows = field == nil ? "" : "← →: change  "
    guard hasOtherField else {
      return [arrows + "Tab: edit  " + digits, arrows, ""].map { enter + $0 }
    }
    let tab = "Tab: next field  " + arrows
    let edit = "\(scene.keys.name(of: .openCommandPrompt)) edits  "
    return [tab + digits + edit, tab + digits, tab, "Tab ← →: change  ", ""].map { enter + $0 }
  }

  private var verbForEnter: String {
    if needsConfirmation { return "choose" }
    if let editor, editor.repairsActiveFault { return "repair" }
    return "apply"
  }

  /// Returns the rows of the list.
  ///
  /// An entry may have several, and closed groups share theirs.
  private func rows(_ width: Int, _ scene: Scene) -> [[FieldSpan]] {
    var rows: [[FieldSpan]] = []
    var followsClosedGroup = false
    for (index, choice) in listing.choices.enumerated() {
      guard case .toggle(let group) = choice.item.effect else {
        let distance = abs(index - selectedItemIndex)
        let isNear =
          distance <= max(scene.display.size.rows, minimumScreenSize.rows) + Self.groupCount
        rows +=
          isNear ? self.rows(of: index, width, scene) : [[FieldSpan(span: "", itemIndex: index)]]
        followsClosedGroup = false
        continue
      }
      let isOpen = listing.openGroups.contains(group)
      let heading = heading(of: group, at: index, isOpen: isOpen, scene)
      let longer = rows.last.map { $0 + [heading] } ?? []
      if followsClosedGroup, !isOpen, longer.map(\.span).columns <= width {
        rows[rows.count - 1] = longer
      } else {
        rows.append([heading])
      }
      followsClosedGroup = !isOpen
    }
    return rows
  }

  private func heading(of group: MenuItem.Group, at index: Int, isOpen: Bool, _ scene: Scene)
    -> FieldSpan
  {
    let title = "\(isOpen ? "-" : "+") \(group.rawValue)"
    let shown =
      index == selectedItemIndex
      ? text(scene.glyphs.arrowLeft) + title + text(scene.glyphs.arrowRight) : " \(title) "
    return FieldSpan(span: Span(shown, Style(.label, .bold)), itemIndex: index)
  }

  private func rows(of index: Int, _ width: Int, _ scene: Scene) -> [[FieldSpan]] {
    let item: MenuItem = listing.choices[index].item
    let isAvailable = isAvailable(index, scene)
    let (mark, style): (String, Style) =
      item.isActive
      ? (text(scene.glyphs.received), .fault)
      : isAvailable ? (" ", .plain) : (text(scene.glyphs.rejected), .muted)
    let tag = tag(of: index, isAvailable: isAvailable)
    return sentences(of: index, style: style, scene).enumerated().map { row, sentence in
      var spans = [FieldSpan(span: Span(row == 0 ? mark + " " : "  ", style))] + sentence
      let gap = width - spans.map(\.span).columns - tag.columns
      // The sentence matters more than the tag.
      if row == 0, width >= 56, gap > 0 {
        spans += [
          FieldSpan(span: Span("".leftAligned(gap), style)), FieldSpan(span: Span(tag, .muted)),
        ]
      }
      return Self.truncated(spans, to: width, ellipsis: text(scene.glyphs.ellipsis)).map {
        FieldSpan(span: $0.span, field: $0.field, itemIndex: index)
      }
    }
  }

  private func isAvailable(_ index: Int, _ scene: Scene) -> Bool {
    let item = listing.choices[index].item
    if index == selectedItemIndex { return plan?.problem == nil }
    guard item.refusal == nil, !listing.forbiddenIndices.contains(index) else { return false }
    guard item.startsWithItsCommand, let command = item.commands.first else { return true }
    return (earlierWorld ?? scene.world).validationError(for: command) == nil
  }

  private func tag(of index: Int, isAvailable: Bool) -> String {
    let item = listing.choices[index].item
    if item.isActive { return item.isPartlyActive ? "active on some links" : "active" }
    guard isAvailable else { return "unavailable" }
    return if case .messages = item.effect { "" } else { item.tag }
  }

  private static func truncated(_ spans: [FieldSpan], to width: Int, ellipsis: String)
    -> [FieldSpan]
  {
    guard spans.map(\.span).columns > width else { return spans }
    var kept: [FieldSpan] = []
    for piece in spans {
      let room = width - kept.map(\.span).columns
      guard piece.span.columns + ellipsis.columns <= room else {
        let end = (piece.span.text + "  " + ellipsis).truncated(toColumns: room, ellipsis: ellipsis)
        return kept + [FieldSpan(span: Span(end, piece.span.style), field: piece.field)]
      }
      kept.append(piece)
    }
    return kept
  }

  private func sentences(of index: Int, style: Style, _ scene: Scene) -> [[FieldSpan]] {
    let isSelected = index == selectedItemIndex
    let edited = isSelected ? editor?.rows : nil
    let focused = isSelected ? field : nil
    let rows = edited ?? listing.choices[index].item.rows(in: earlierWorld ?? scene.world)
    return rows.map { row in
      row.pieces.map { piece in
        let text = piece.text.escapingControlCharacters
        guard let field = piece.field.map(Field.item) else {
          return FieldSpan(span: Span(text, style))
        }
        return fieldSpan(text, for: field, isFocused: field == focused, scene)
      }
    }
  }

  private func fieldSpan(_ value: String, for field: Field, isFocused: Bool, _ scene: Scene)
    -> FieldSpan
  {
    let isRefused: Bool = isFocused && typing.problem != nil
    let value: String = isRefused ? typing.entry.text.escapingControlCharacters : value
    let shown =
      isFocused
      ? text(scene.glyphs.arrowLeft) + value + text(scene.glyphs.arrowRight) : "[\(value)]"
    return FieldSpan(span: Span(shown, isRefused ? .fault : Style(.key)), field: field)
  }

  /// Returns the fields below the list, with as many in each row as fit.
  private func detailFieldRows(_ width: Int, _ scene: Scene) -> [[FieldSpan]] {
    guard let editor else { return [] }
    let focused = field
    var rows: [[FieldSpan]] = []
    for field in fields {
      guard let (label, value) = labelAndValue(of: field, editor) else { continue }
      let cell = [
        FieldSpan(span: Span(label + ": ", .label), field: field),
        fieldSpan(value, for: field, isFocused: field == focused, scene),
      ]
      let longer = rows.last.map { $0 + [FieldSpan(span: "  ")] + cell }
      if let longer, longer.map(\.span).columns <= width {
        rows[rows.count - 1] = longer
      } else {
        rows.append(cell)
      }
    }
    return rows
  }

  /// Returns nil for a field of the sentence.
  private func labelAndValue(of field: Field, _ editor: QuestionEditor) -> (String, String)? {
    switch field {
    case .item(.value): nil
    case .item(.when): ("When", editor.text(of: .when))
    case .item(.period): ("Lasts", editor.text(of: .period))
    case .item(.setUp): ("Set-up", editor.text(of: .setUp))
    case .lastQuestion: ("Start", "\(isDuringQuestion ? "during" : "after") the last question")
    }
  }

  private func detail(_ scene: Scene, _ width: Int) -> [[Span]] {
    guard let item = selectedItem, let editor else {
      return [[Span(filter.noMatchMessage)]]
    }
    let unused =
      unusedWordsText.map { [[Span("Not used: \($0)".escapingControlCharacters, .fault)]] } ?? []
    if isAwaitingConfirmation {
      let words = item.words(in: earlierWorld ?? scene.world).escapingControlCharacters
      return unused + [[Span("Did you mean \"\(words)\"?", Style(.fault, .bold))]]
        + (editor.plan.lines.isEmpty ? [] : [commandLine(editor.plan)])
    }
    switch item.effect {
    case .toggle: return [[Span(item.explanation)]]
    case .action(let action):
      return unused + [[Span(item.explanation)], keyLine(for: Action(action), scene)]
    default: break
    }
    let plan = editor.plan
    var lines = detailFieldRows(width, scene).map { $0.map(\.span) } + unused
    if let problem = typing.problem {
      lines.append([Span(problem.escapingControlCharacters, .fault)])
    } else if let problem = plan.problem {
      lines.append([Span("unavailable: \(problem)".escapingControlCharacters, .fault)])
    } else {
      lines.append(commandLine(plan))
      if let remark = plan.question.remark { lines.append([Span(remark, .fault)]) }
    }
    let cutOff = sentences(of: selectedItemIndex, style: .plain, scene).map { $0.map(\.span) }
      .filter { Self.indent.columns + $0.columns > width }
    return lines + (cutOff.isEmpty ? [[Span(explanation(editor))]] : cutOff)
  }

  private func commandLine(_ plan: MenuItem.Plan) -> [Span] {
    [Span(": ", .label), Span(plan.summary, Style(.key))]
  }

  private func explanation(_ editor: QuestionEditor) -> String {
    if chosenField == .item(.when) { return editor.momentExplanation }
    if editor.repairsActiveFault {
      return "Enter repairs this fault. To change it instead, change a field."
    }
    if editor.item.isActive { return "Enter replaces the fault in force with this one." }
    if case .messages(let fault) = editor.item.effect {
      return fault.explanation(in: editor.context)
    }
    return editor.plan.timing ?? editor.item.explanation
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
    var index = selectedItemIndex
    var clicked: Field?
    if layout.detailRegion.contains(position) {
      let rows = detailFieldRows(content.minimumWidth, context.scene)
      let row = rows.dropFirst(position.y - layout.detailRegion.y).first
      clicked = row?.piece(atColumn: position.x - layout.detailRegion.x)?.field
      if row != nil, clicked == nil { return }
    } else {
      guard let place = layout.list.index(at: position) else { return }
      let row = rows(content.minimumWidth, context.scene)[place]
      let piece = row.piece(atColumn: position.x - layout.list.region.x)
      index = (piece ?? row.last)?.itemIndex ?? index
      clicked = piece?.field
    }
    guard index == selectedItemIndex, let clicked else { return click(line: index, &context) }
    change(clicked, by: 1, &context)
  }
}

/// A piece of a line, with the item that a click on it selects and the field that it changes.
private struct FieldSpan {
  let span: Span
  var field: WhatIfWindow.Field?
  var itemIndex: Int?
}

extension [FieldSpan] {
  fileprivate func piece(atColumn column: Int) -> FieldSpan? {
    var start = 0
    for piece in self {
      let end = start + piece.span.columns
      if (start..<end).contains(column) { return piece }
      start = end
    }
    return nil
  }
}
