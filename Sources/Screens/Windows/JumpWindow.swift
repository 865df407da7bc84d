internal import Cells
internal import Language
internal import Simulation

/// A destination listed in the "Jump to" window.
enum JumpWindowItem: Hashable {
  /// A lesson stop (a point where the lesson waits for the user), by zero-based index.
  case lessonStop(Int)
  /// A kind of event, such as a timeout or a new view.
  case eventKind(NavigationTarget)
  /// A step at which a breakpoint's condition becomes true.
  case breakpoint(Condition)
}

/// The window for jumping to the next or previous step of a chosen kind.
struct JumpWindow: NumberedListWindow {
  var selectedItemIndex: Int = 0
  var typedNumber: Int = 0
  let showsSelectedReplica: Bool = true
  let showsCurrentStep: Bool = true

  /// Returns the window's entries: lesson stops, kinds of event, events at the selected replica,
  /// and breakpoints.
  private func items(in scene: Scene) -> [JumpWindowItem] {
    let targets = NavigationTarget.withoutArguments + [.at(scene.replica)]
    let lessonStopItems = (0..<(scene.lesson?.stopCount ?? 0)).map(JumpWindowItem.lessonStop)
    return lessonStopItems + targets.map(JumpWindowItem.eventKind)
      + scene.history.breakpoints.map(JumpWindowItem.breakpoint)
  }

  mutating func click(line: Int, _ context: inout ActionContext) { selectedItemIndex = line }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let count = items(in: context.scene).count
    selectedItemIndex = min(selectedItemIndex, count - 1)
    if selectByNumber(key, among: context.scene.lesson?.stopCount ?? 0, &context) { return true }
    switch key {
    case .enter, .right: chooseSelectedItem(&context)
    case .left: jump(isBackwards: true, &context)
    default: return moveSelection(key, among: count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) { jump(isBackwards: false, &context) }

  private func jump(isBackwards: Bool, _ context: inout ActionContext) {
    let history = context.history
    switch items(in: context.scene)[selectedItemIndex] {
    case .lessonStop where isBackwards: context.request(.goToPreviousLessonStop)
    case .lessonStop(let lessonStopIndex):
      context.request(.closeWindow, .goToLessonStop(lessonStopIndex))
    case .eventKind(let target):
      context.request(.action(isBackwards ? .previous(target) : .next(target)))
    case .breakpoint(let condition) where isBackwards:
      context.request(.beginLongRunningCommand(PendingWork(.backUntil(condition), in: history)))
    case .breakpoint:
      let operation: ResumableOperation = ResumableOperation(
        from: history, toOneOf: history.breakpoints)
      context.request(
        .beginLongRunningCommand(PendingWork(.runToBreakpoint, operation, in: history)))
    }
  }

  /// Returns the window's contents: the list of items and a description of the selected item.
  func listContent(in scene: Scene) -> ListContent {
    let items = items(in: scene)
    let lessonStopCount = scene.lesson?.stopCount ?? 0
    let selectedIndex = min(max(selectedItemIndex, 0), items.count - 1)
    let counts = scene.history.eventCounts(
      for: items.compactMap { if case .eventKind(let target) = $0 { target } else { nil } })
    let width = (items.dropFirst(lessonStopCount).map { title($0).columns }.max() ?? 0) + 2
    var lines: [ListContent.Line] = []
    if let lesson = scene.lesson {
      let currentLessonStopIndex = scene.latestStopIndex
      for lessonStopIndex in 0..<lessonStopCount {
        let currentPositionMarker =
          lessonStopIndex == currentLessonStopIndex ? text(scene.glyphs.currentPosition) : " "
        lines.append(
          .init(
            spans: [
              Span("\(currentPositionMarker) \(lessonStopIndex + 1) ".leftAligned(5), Style(.key)),
              Span(
                Self.description(ofStop: lessonStopIndex, in: lesson).onOneLine.truncated(
                  toColumns: 58, ellipsis: text(scene.glyphs.ellipsis))),
            ], itemIndex: lessonStopIndex))
      }
    }
    lines.append(
      ListContent.Line(
        spans: [Span("".leftAligned(width) + "before  after", .label)], itemIndex: nil))
    for (item, index) in zip(items, items.indices).dropFirst(lessonStopCount) {
      var spans = [Span(title(item).leftAligned(width), Style(.key))]
      if case .eventKind = item {
        let (earlierCount, laterCount) = counts[index - lessonStopCount]
        spans += [
          countLabel(earlierCount, 6, in: scene), Span(" "), countLabel(laterCount, 6, in: scene),
        ]
      } else {
        spans.append(Span("breakpoint", .muted))
      }
      lines.append(.init(spans: spans, itemIndex: index))
    }
    return ListContent(
      title: "Jump to", lines: lines, selectedIndex: selectedIndex,
      detail: detail(items[selectedIndex], in: scene),
      keyHints: "\(scene.replica) selected  →: next  ←: previous  Esc: close")
  }

  private static func description(ofStop stop: Int, in lesson: Lesson) -> String {
    guard lesson.narrations[stop].isEmpty else { return lesson.narrations[stop] }
    return lesson.questionBlock(at: stop) == nil ? "(no text)" : "(the answer)"
  }

  private func countLabel(_ number: Int, _ width: Int, in scene: Scene) -> Span {
    number == 0
      ? Span(text(scene.glyphs.empty).rightAligned(width), .muted)
      : Span("\(number)".rightAligned(width))
  }

  private func title(_ item: JumpWindowItem) -> String {
    switch item {
    case .lessonStop(let lessonStopIndex): "stop \(lessonStopIndex + 1)"
    case .eventKind(let target): target.text
    case .breakpoint(let condition): condition.text
    }
  }

  private func detail(_ item: JumpWindowItem, in scene: Scene) -> [[Span]] {
    let command: String
    switch item {
    case .lessonStop(let lessonStopIndex):
      return [
        [Span("Press Enter to go to this stop of the lesson.", .label)],
        [Span(scene.lesson.map { Self.description(ofStop: lessonStopIndex, in: $0) } ?? "")],
      ]
    case .eventKind(let target):
      command =
        scene.keys.typing("next \(target.text)") + " or " + scene.keys.typing("back \(target.text)")
    case .breakpoint(let condition): command = scene.keys.typing("back until \(condition.text)")
    }
    return [[Span(command, .label)], [Span(explanation(item, scene.keys))]]
  }

  private func explanation(_ item: JumpWindowItem, _ keys: KeyMap) -> String {
    guard case .eventKind(let target) = item else {
      return "The condition becomes true. Runs also stop there, in either direction."
    }
    return switch target {
    case .phase:
      "A sequence number reaches a new phase at any replica, or a client accepts a result."
    case .event:
      "A view change, fault, timeout, rejected message, stable checkpoint, state transfer or violation."
    case .view: "A replica is the first to enter a view."
    case .refusal: "A rule rejects a message. Late and duplicate messages do not count."
    case .violation: "An invariant is violated."
    case .checkpoint: "A checkpoint becomes stable, or a state transfer completes."
    case .fault: "A replica or link is broken or repaired, or a rule is disabled or enabled."
    case .timeout: "A view-change timer expires."
    case .at(let replica): "Any event at \(replica)."
    case .round: "The end of a round."
    case .change: "A value of a replica changes."
    case .note:
      "A step with a note. Press \(keys.name(of: .addNote)) to add a note to the current step."
    }
  }
}
