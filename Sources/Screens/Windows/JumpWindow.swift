internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// One item of the jump window: a kind of moment on the timeline that the user can go to.
enum JumpWindowItem: Hashable {
  /// A stop of the lesson, counted from zero.
  case stop(Int)
  case landmark(NavigationTarget)
  /// Where a breakpoint becomes true.
  case breakpoint(Condition)
}

/// The window of places: on to the next and back to the previous of each kind.
extension Scene {
  func jumpChooser(_ choice: Int) -> Chooser {
    let places = model.places
    let stopCount = model.lesson?.total ?? 0
    let chosen = min(max(choice, 0), places.count - 1)
    let counts = model.history.count(
      places.compactMap { if case .landmark(let landmark) = $0 { landmark } else { nil } })
    let width = (places.dropFirst(stopCount).map { title($0).columns }.max() ?? 0) + 2
    var lines: [Chooser.Line] = []
    if let lesson = model.lesson {
      let passed = lesson.lastPassed(in: model.history)
      for stop in 0..<stopCount {
        let mark = stop == passed ? text(glyphs.here) : " "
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
        spans += [count(behind, 6), Span(" "), count(ahead, 6)]
      } else {
        spans.append(Span("breakpoint", .quiet))
      }
      lines.append(.init(spans: spans, choice: index))
    }
    return Chooser(
      title: "Jump to", lines: lines, chosen: chosen, detail: detail(places[chosen]),
      keys: "→: next  ←: previous  Esc: close")
  }

  private func count(_ number: Int, _ width: Int) -> Span {
    number == 0
      ? Span(text(glyphs.empty).right(width), .quiet) : Span("\(number)".right(width))
  }

  private func title(_ place: JumpWindowItem) -> String {
    switch place {
    case .stop(let stop): "stop \(stop + 1)"
    case .landmark(let landmark): landmark.text
    case .breakpoint(let condition): condition.text
    }
  }

  private func detail(_ place: JumpWindowItem) -> [[Span]] {
    let command: String
    switch place {
    case .stop(let stop):
      return [
        [Span("Press Enter to go to this stop of the lesson.", .label)],
        [Span(model.lesson?.narrations[stop] ?? "")],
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

extension Model {
  /// All that can be gone to: what is kept, at the focused replica too, and the breakpoints.
  var places: [JumpWindowItem] {
    let landmarks = NavigationTarget.general + [.at(replica)]
    let stops = (0..<(lesson?.total ?? 0)).map(JumpWindowItem.stop)
    return stops + landmarks.map(JumpWindowItem.landmark)
      + history.breakpoints.map(JumpWindowItem.breakpoint)
  }

  /// Whether the key meant the window of places; others do what they always do.
  mutating func handleJumpKey(_ key: Key, _ choice: Int) -> Bool {
    let places = places
    let choice = min(choice, places.count - 1)
    if let place = key.place(from: choice, of: places.count) {
      overlay = .places(choice: place)
      return true
    }
    switch key {
    case .right, .enter: goOn(to: places[choice])
    case .left: goBack(to: places[choice])
    default: return false
    }
    return true
  }

  private mutating func goOn(to place: JumpWindowItem) {
    switch place {
    case .stop(let stop):
      overlay = nil
      goTo(stop: stop)
    case .landmark(let landmark): begin(PendingWork(.next(landmark), in: history))
    case .breakpoint:
      let way = ResumableOperation(from: history, toOneOf: history.breakpoints)
      begin(PendingWork(.breakpoint, way, in: history))
    }
  }

  private mutating func goBack(to place: JumpWindowItem) {
    switch place {
    case .stop: previousStop()
    case .landmark(let landmark): performTimeCommand(.previous(landmark))
    case .breakpoint(let condition): begin(PendingWork(.backUntil(condition), in: history))
    }
  }
}
