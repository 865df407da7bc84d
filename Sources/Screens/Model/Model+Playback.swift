internal import Language
internal import Simulation

extension Model {
  /// Whether playback is running, in either direction.
  package internal(set) var isRunning: Bool {
    get { playback.direction != nil }
    set { playback.direction = newValue ? .forwards : nil }
  }

  /// Starts forward playback, or pauses it if it is already running.
  mutating func runOrPause() {
    if playback.direction == .forwards {
      playback.direction = nil
    } else if history.step == history.end, world.next == nil {
      playback.direction = nil
      showRefusal(nothingMore)
    } else {
      playback.direction = .forwards
    }
  }

  /// Starts backward playback, or pauses it if it is already running.
  mutating func runBackOrPause() {
    if playback.direction == .backwards {
      playback.direction = nil
      return
    }
    guard history.step > 0 else {
      playback.direction = nil
      return showRefusal("already at the first step")
    }
    playback.direction = .backwards
  }

  mutating func tick() {
    switch playback.direction {
    case nil: continueStepAnimation()
    case .forwards: tickForwards()
    case .backwards: tickBackwards()
    }
  }

  private mutating func tickForwards() {
    for _ in 0..<takeFrame() {
      let step = history.step
      guard advance() else { return }
      let reached = moment(history.step)
      playback.motion?.reached = reached
      keepNote(leaving: step, for: history.step)
      if history.stoppedAt != nil {
        (playback.direction, playback.motion) = (nil, nil)
        reportBreakpoint()
      }
      // Pause at an invariant violation, so that the user sees it before any further event.
      if history.marks(of: history.step).contains(.violation) {
        playback.direction = nil
        tellViolation()
      }
      if lesson != nil, isAtStop { playback.direction = nil }
      if playback.direction == nil { return }
    }
  }

  private mutating func tellViolation() {
    guard let gravest = world.gravestViolation else { return }
    showRefusal("paused: \(gravest.invariant.name) is violated")
  }

  /// Shows the last note that playback passed as a notice, so that it stays readable until the next
  /// key.
  private mutating func keepNote(leaving step: Int, for next: Int) {
    let notes = history.notes(along: history.line(of: history.branch))
    let passed =
      next > step
      ? notes.last { step..<next ~= $0.step } : notes.first { (next + 1)..<(step + 1) ~= $0.step }
    if let passed { notice = Notice("step \(passed.step): \"\(passed.text)\"") }
  }

  private mutating func tickBackwards() {
    let step = history.step
    let least = max(0, step - preferences.speed.stepsPerTick)
    let violated = (max(least, 1)..<max(step, 1)).last {
      history.marks(of: $0).contains(.violation)
    }
    let stop = history.latestMoment(
      becoming: history.breakpoints, before: step, from: violated ?? least)
    history.seek(stop?.step ?? violated ?? least)
    keepNote(leaving: step, for: history.step)
    if let stop {
      playback.direction = nil
      notice = Notice("stopped at a breakpoint: \(stop.condition.text)")
    } else if violated != nil {
      playback.direction = nil
      tellViolation()
    } else if history.step == 0 {
      playback.direction = nil
      notice = Notice("reached the first step")
    }
  }
}
