internal import Cells
internal import Language
internal import Simulation

/// One item of the jump window: a kind of moment on the timeline that the user can go to.
enum JumpWindowItem: Hashable {
  /// A stop of the lesson, counted from zero.
  case stop(Int)
  case landmark(NavigationTarget)
  /// A step at which a breakpoint's condition becomes true.
  case breakpoint(Condition)
}

/// The window for jumping to the next or previous step of a chosen kind.
struct JumpWindow: ListWindow {
  var choice: Int = 0
  let isAboutReplica: Bool = true
  let isAboutStep: Bool = true

  /// Returns the lesson's stops, the general navigation targets, a target for the selected replica,
  /// and the breakpoints.
  private func places(in scene: Scene) -> [JumpWindowItem] {
    let landmarks = NavigationTarget.general + [.at(scene.replica)]
    let stops = (0..<(scene.lesson?.total ?? 0)).map(JumpWindowItem.stop)
    return stops + landmarks.map(JumpWindowItem.landmark)
      + scene.history.breakpoints.map(JumpWindowItem.breakpoint)
  }

  mutating func click(line: Int, _ context: inout ActionContext) { choice = line }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let (places, history): ([JumpWindowItem], History) = (
      places(in: context.scene), context.history
    )
    choice = min(choice, places.count - 1)
    guard [.left, .right, .enter].contains(key) else { return move(key, among: places.count) }
    switch places[choice] {
    case .stop where key == .left: context.request(.previousStop)
    case .stop(let stop): context.request(.closeWindow, .goToStop(stop))
    case .landmark(let landmark):
      context.request(.action(key == .left ? .previous(landmark) : .next(landmark)))
    case .breakpoint(let condition) where key == .left:
      context.request(.work(PendingWork(.backUntil(condition), in: history)))
    case .breakpoint:
      let way: ResumableOperation = ResumableOperation(from: history, toOneOf: history.breakpoints)
      context.request(.work(PendingWork(.breakpoint, way, in: history)))
    }
    return true
  }

  func chooser(in scene: Scene) -> Chooser {
    let places = places(in: scene)
    let stopCount = scene.lesson?.total ?? 0
    let chosen = min(max(choice, 0), places.count - 1)
    let counts = scene.history.count(
      places.compactMap { if case .landmark(let landmark) = $0 { landmark } else { nil } })
    let width = (places.dropFirst(stopCount).map { title($0).columns }.max() ?? 0) + 2
    var lines: [Chooser.Line] = []
    if let lesson = scene.lesson {
      let passed = lesson.lastPassed(in: scene.history)
      for stop in 0..<stopCount {
        let mark = stop == passed ? text(scene.glyphs.here) : " "
        lines.append(
          .init(
            spans: [
              Span("\(mark) \(stop + 1) ".left(5), Style(.key)),
              Span(lesson.narrations[stop].prefix(columns: 58)),
            ], choice: stop))
      }
    }
    lines.append(
      Chooser.Line(
        spans: [Span("".left(width) + "before  after", .label)], choice: nil))
    for (place, index) in zip(places, places.indices).dropFirst(stopCount) {
      var spans = [Span(title(place).left(width), Style(.key))]
      if case .landmark = place {
        let (behind, ahead) = counts[index - stopCount]
        spans += [count(behind, 6, in: scene), Span(" "), count(ahead, 6, in: scene)]
      } else {
        spans.append(Span("breakpoint", .quiet))
      }
      lines.append(.init(spans: spans, choice: index))
    }
    return Chooser(
      title: "Jump to", lines: lines, chosen: chosen, detail: detail(places[chosen], in: scene),
      keys: "→: next  ←: previous  Esc: close")
  }

  private func count(_ number: Int, _ width: Int, in scene: Scene) -> Span {
    number == 0
      ? Span(text(scene.glyphs.empty).right(width), .quiet) : Span("\(number)".right(width))
  }

  private func title(_ place: JumpWindowItem) -> String {
    switch place {
    case .stop(let stop): "stop \(stop + 1)"
    case .landmark(let landmark): landmark.text
    case .breakpoint(let condition): condition.text
    }
  }

  private func detail(_ place: JumpWindowItem, in scene: Scene) -> [[Span]] {
    let command: String
    switch place {
    case .stop(let stop):
      return [
        [Span("Press Enter to go to this stop of the lesson.", .label)],
        [Span(scene.lesson?.narrations[stop] ?? "")],
      ]
    case .landmark(let landmark): command = ":next \(landmark.text) or :back \(landmark.text)"
    case .breakpoint(let condition): command = ":back until \(condition.text)"
    }
    return [[Span(command, .label)], [Span(sentence(place))]]
  }

  private func sentence(_ place: JumpWindowItem) -> String {
    guard case .landmark(let landmark) = place else {
      return "The condition becomes true. Runs also stop there, in either direction."
    }
    return switch landmark {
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
    case .change: "A value of a replica changes."
    case .note: "A step with a note. Press \" to add a note to the current step."
    }
  }
}
