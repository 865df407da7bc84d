internal import PBFT
internal import Explanations
internal import Language
internal import Simulation

extension Model {
  /// Whether playback is running, in either direction.
  package internal(set) var isRunning: Bool {
    get { playback.direction != nil }
    set {
      playback.direction = newValue ? .forwards : nil
      playback.isSuspended = false
    }
  }

  /// Pauses the run while a menu is open, because its entries are worked out for one state.
  mutating func suspendRun() {
    playback.isSuspended = playback.isSuspended || playback.direction == .forwards
    playback.direction = nil
  }

  mutating func resumeRunAfterMenu() {
    if playback.isSuspended, tabTakesKeys, !isWorking { isRunning = true }
  }

  /// Pauses the run if the steps after `start` have violated an invariant or reached a breakpoint.
  mutating func pauseIfCommandsStopRun(after start: Int) {
    guard isRunning || playback.isSuspended, start < history.step else { return }
    let marks: StepMarks = history.eventFlags(
      in: (start + 1)...history.step, along: history.path(of: history.branch))
    if marks.contains(.violation) {
      isRunning = false
      reportViolation()
    } else if history.stoppedAt != nil || playback.direction == .backwards {
      isRunning = false
    }
  }

  /// Starts forward playback, or pauses it if it is already running.
  ///
  /// Throws if there is nothing left to play.
  mutating func runOrPause() throws(InputRefusal) {
    if playback.direction == .forwards {
      playback.direction = nil
    } else if history.step == history.end, world.nextEvent == nil {
      playback.direction = nil
      throw InputRefusal(noPendingEventsMessage)
    } else {
      playback.direction = .forwards
    }
  }

  /// Starts backward playback, or pauses it if it is already running.
  ///
  /// Throws if there is no earlier step to go back to.
  mutating func runBackOrPause() throws(InputRefusal) {
    if playback.direction == .backwards {
      playback.direction = nil
      return
    }
    guard history.step > 0 else {
      playback.direction = nil
      throw InputRefusal("already at the first step")
    }
    playback.direction = .backwards
  }

  mutating func tick() {
    let elapsed = playbackTickInterval
    if isRunning { ageNotice(by: elapsed) }
    playback.text?.age(by: elapsed)
    switch playback.direction {
    case nil: continueStepAnimation()
    case .forwards: tickForwards(after: elapsed)
    case .backwards: tickBackwards()
    }
  }

  private mutating func tickForwards(after elapsed: Duration) {
    for _ in 0..<advanceFrame(by: elapsed) {
      let step = history.step
      guard step < history.end || world.nextEvent != nil else { return isRunning = false }
      do throws(InputRefusal) { try advance() } catch {
        isRunning = false
        return showError(error.reason)
      }
      advanceHeadline()
      let historyPosition = positionInHistory(ofStep: history.step)
      playback.animation?.historyPosition = historyPosition
      showNoteBetweenSteps(from: step, to: history.step)
      if history.stoppedAt != nil {
        (playback.direction, playback.animation) = (nil, nil)
        reportBreakpoint()
      }
      // Pause at an invariant violation, so that the user sees it before any further event.
      if history.eventFlags(of: history.step).contains(.violation) {
        playback.direction = nil
        reportViolation()
      }
      if lesson != nil, isAtLessonStop { playback.direction = nil }
      if playback.direction == nil { return }
    }
  }

  private mutating func reportViolation() {
    guard let violation = world.gravestViolation else { return }
    showError("paused: \(formatterForScreen.name(of: violation.invariant)) is violated")
  }

  /// Shows the note attached to a step that playback has just passed.
  ///
  /// If playback passed several notes, the one nearest to `nextStep` is shown. The note stays on
  /// screen while playback continues.
  private mutating func showNoteBetweenSteps(from step: Int, to nextStep: Int) {
    let notes = history.notes(along: history.path(of: history.branch))
    let noteToShow =
      nextStep > step
      ? notes.last { step..<nextStep ~= $0.step }
      : notes.first { (nextStep + 1)..<(step + 1) ~= $0.step }
    if let noteToShow {
      notice = Notice("step \(noteToShow.step): \"\(noteToShow.text)\"", .lasting)
    }
  }

  private mutating func tickBackwards() {
    let step = history.step
    let earliestStep = max(0, step - preferences.speed.stepsPerTick)
    let violationStep = (max(earliestStep, 1)..<max(step, 1)).last {
      history.eventFlags(of: $0).contains(.violation)
    }
    let breakpointHit = history.latestMoment(
      becoming: history.breakpoints, before: step, from: violationStep ?? earliestStep)
    history.seek(breakpointHit?.step ?? violationStep ?? earliestStep)
    showNoteBetweenSteps(from: step, to: history.step)
    if let breakpointHit {
      playback.direction = nil
      notice = Notice("stopped at a breakpoint: \(breakpointHit.condition.text)")
    } else if violationStep != nil {
      playback.direction = nil
      reportViolation()
    } else if history.step == 0 {
      playback.direction = nil
      notice = Notice("reached the first step")
    }
  }
}
