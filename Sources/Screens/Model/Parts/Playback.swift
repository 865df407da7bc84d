internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// The state of playback, stepping and scrubbing through the history.
package struct Playback: Sendable {
  /// The branch and step that were current when the user opened the simulation.
  ///
  /// `branch` is the branch's ID, not its index.
  let initialPosition: (branch: Int, step: Int)
  /// The direction of playback; nil while paused.
  package internal(set) var direction: PlaybackDirection?
  /// Whether a menu has paused the run, which goes on when the menu closes.
  var isSuspended: Bool = false
  /// The bold line while a run without traffic goes forwards.
  @CopyOnWrite var headline: RunHeadline?
  /// What the screen says while the run goes forwards.
  @CopyOnWrite var text: RunText?
  /// The animation that shows simulated time passing between two events.
  ///
  /// Pausing playback does not reset it.
  var animation: PlaybackAnimation?
  /// The short animation after a manual step.
  var stepAnimation: StepAnimation?
  /// The number of routine events, such as STATUS messages, that the last key press skipped.
  var skippedEventCount: Int = 0
  /// Whether the mouse button is held on the timeline bar.
  var isScrubbing: Bool = false
  /// Whether the program still holds the session that a question or a new start has replaced.
  var hasEarlierSession: Bool = false
  /// Whether the user has done more than move through the run since it was opened.
  package internal(set) var hasOwnWork: Bool = false

  var skippedEventsText: String { "\(pluralised(skippedEventCount, "routine event")) skipped" }
}

/// The direction of automatic playback.
package enum PlaybackDirection: Hashable, Sendable {
  case forwards
  /// Plays in reverse until it reaches a breakpoint, an invariant violation or the first step.
  case backwards
}

/// The playback speed.
package enum Speed: Int, Hashable, Sendable, CaseIterable {
  case slowest, slow, normal, fast, faster, fastest

  /// The minimum real time between two playback ticks, each of which runs `stepsPerTick` events.
  var interval: Duration {
    switch self {
    case .slowest: .milliseconds(1_500)
    case .slow: .milliseconds(700)
    case .normal: .milliseconds(300)
    case .fast: .milliseconds(120)
    case .faster: .milliseconds(50)
    case .fastest: .milliseconds(40)
    }
  }

  /// The number of events that run on each playback tick.
  var stepsPerTick: Int { self == .fastest ? 10 : 1 }

  /// The speed as shown on screen, such as `x2` for about twice the normal speed.
  var label: String {
    switch self {
    case .slowest: "x1/5"
    case .slow: "x1/2"
    case .normal: "x1"
    case .fast: "x2"
    case .faster: "x6"
    case .fastest: "x75"
    }
  }

  var next: Speed? { Speed(rawValue: rawValue + 1) }
  var previous: Speed? { Speed(rawValue: rawValue - 1) }

  /// A description of the speed for the user.
  var explanation: String {
    switch self {
    case .slowest: "one event every 1.5 s, with time to explain each"
    case .slow: "one event every 0.7 s"
    case .normal: "one event every 0.3 s (the default)"
    case .fast: "eight events per second"
    case .faster: "twenty events per second"
    case .fastest: "ten events per frame, to skip ahead"
    }
  }
}
