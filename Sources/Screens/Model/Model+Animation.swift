internal import PBFT
internal import Simulation

/// The animation that shows simulated time passing between events during playback.
struct PlaybackAnimation: Hashable, Sendable {
  /// The duration of one frame, at 30 frames per second.
  static let frameDuration: Duration = .milliseconds(33)

  let firstStep: Int
  let start: Instant
  /// The simulated time of each event that this animation spans.
  ///
  /// Without traffic, all but the last are background activity, such as periodic STATUS messages.
  let eventTimes: [Instant]
  /// Whether the last event concerns a message, usually its delivery, rather than a timer or a
  /// command.
  let endsWithDelivery: Bool
  /// How many times as fast as usual simulated time passes.
  let acceleration: Int
  /// The history position that playback has reached.
  ///
  /// The animation is discarded if the user moves to another position.
  var historyPosition: Moment
  /// The completed fraction of the animation, from 0 to 1.
  var progress: Double = 0
  /// The real time that the text on the screen still needs.
  var leastMicroseconds: Int = 0

  var end: Instant { eventTimes.last ?? start }

  /// Whether it passes over a long wait, in no more wall time than a short one takes.
  var skipsTime: Bool { end > start + .milliseconds(2_500) }

  var currentTime: Instant { start.interpolated(to: end, by: progress) }

  /// Returns the animation's length in microseconds of real time.
  ///
  /// The length is proportional to the simulated time that passes, within limits. The upper limit
  /// is higher for a message delivery, so that a slow message still looks slow.
  func lengthInMicroseconds(at speed: Speed) -> Double {
    // One playback interval (`speed.interval`) shows 20 ms of simulated time.
    let playbackIntervalCount: Double =
      Double(end.microseconds - start.microseconds) / Double(20_000 * acceleration)
    let length: Double =
      min(max(playbackIntervalCount, 1), endsWithDelivery ? 10 : 4)
      * Double(speed.interval.microseconds)
    return max(length, Double(leastMicroseconds))
  }
}

/// The short animation that moves messages to their new positions after a manual step.
///
/// The replicas show their new state at once.
struct StepAnimation: Hashable, Sendable {
  private(set) var frameCount: Int = 6

  let start: Instant
  /// The messages that were in flight before the step.
  let inFlight: [Envelope]
  var frameNumber: Int = 1

  /// Creates an animation that starts at the simulated time currently on the screen.
  init(from model: Model) {
    (start, inFlight) = (model.shownInstant ?? model.world.now, model.world.inFlight)
  }

  /// Creates the longer animation of a round, which skips any wait before `earliest`.
  init(overRoundFrom world: World, notBefore earliest: Instant) {
    (start, inFlight, frameCount) = (max(world.now, earliest), world.inFlight, 20)
  }
}

extension Instant {
  fileprivate func interpolated(to end: Instant, by fraction: Double) -> Instant {
    self + Duration(microseconds: Int(Double(end.microseconds - microseconds) * fraction))
  }
}

extension Model {
  private static let trafficAcceleration: Int = 4

  /// The significant events that one tick plays.
  ///
  /// Under traffic they grow with the messages of a request, so that requests finish at one rate.
  /// A view change is not sped up, because it would be over before its text can be read.
  private var eventsPerTick: Int {
    guard world.loadInterval != nil, !isBeforeLessonStop else { return 1 }
    let count = max(Self.trafficAcceleration, cluster.replicaCount * cluster.replicaCount / 4)
    return isInViewChange ? count / Self.trafficAcceleration : count
  }

  private var isInViewChange: Bool { world.clusterView.isChanging }

  /// The real time until the next playback tick.
  var playbackTickInterval: Duration {
    guard let currentAnimation = playback.animation else { return preferences.speed.interval }
    let remainingTime: Duration = Duration(
      microseconds: Int(
        (currentAnimation.lengthInMicroseconds(at: preferences.speed)
          * (1 - currentAnimation.progress)).rounded(.up))
    )
    let interval = isAnimated ? min(remainingTime, PlaybackAnimation.frameDuration) : remainingTime
    return min(interval, notice?.remainingTime ?? interval)
  }

  /// Advances playback by one tick, and returns the number of simulation steps that are now due.
  mutating func advanceFrame(by elapsed: Duration) -> Int {
    guard var animation = playback.animation else {
      return preferences.speed.stepsPerTick * eventsPerTick
    }
    animation.progress +=
      Double(elapsed.microseconds)
      / animation.lengthInMicroseconds(at: preferences.speed)
    let isOver: Bool = animation.progress > 0.9999
    playback.animation = isOver ? nil : animation
    let dueEventCount: Int =
      isOver
      ? animation.eventTimes.count
      : animation.eventTimes.dropLast().count { $0 <= animation.currentTime }
    return animation.firstStep + dueEventCount - history.step
  }

  /// Keeps the playback animation up to date after each input.
  ///
  /// An outdated animation is discarded, and a new animation is created if playback needs one.
  mutating func refreshPlaybackAnimation() {
    if playback.animation?.historyPosition != positionInHistory(ofStep: history.step)
      || playback.direction == .backwards
      || preferences.speed.stepsPerTick > 1
    {
      playback.animation = nil
    }
    guard playback.direction == .forwards, playback.animation == nil,
      preferences.speed.stepsPerTick == 1
    else { return }
    var lookaheadModel: Model = self
    var eventTimes: [Instant] = []
    for _ in 0..<eventsPerTick where lookaheadModel.isInViewChange == isInViewChange {
      // If the run cannot go on, playback says so when it gets there.
      try? lookaheadModel.advancePastRoutineEvents { eventTimes.append($0) }
    }
    guard !eventTimes.isEmpty else { return }
    playback.animation = PlaybackAnimation(
      firstStep: history.step, start: world.now, eventTimes: eventTimes,
      endsWithDelivery: lookaheadModel.history.recentEvents.last?.first?.kind.messageWithID != nil,
      acceleration: isInViewChange ? 1 : min(eventsPerTick, Self.trafficAcceleration),
      historyPosition: positionInHistory(ofStep: history.step))
  }

  mutating func animate(_ animation: StepAnimation) {
    let showsMessages: Bool =
      tab == .network || tab == .diagram
      || tab == .cluster && ClusterDrawing(scene: Scene(self)).offersDiagram
    guard preferences.showsAnimations, showsMessages, !display.isPlainMode,
      animation.start != world.now
    else { return }
    playback.stepAnimation = animation
  }

  mutating func continueStepAnimation() {
    playback.stepAnimation?.frameNumber += 1
    if playback.stepAnimation?.frameNumber == playback.stepAnimation?.frameCount {
      playback.stepAnimation = nil
    }
  }
}

extension SharedState {
  /// The simulated time that the current animation frame shows; nil if no animation is visible.
  var shownInstant: Instant? {
    if let stepAnimation = playback.stepAnimation {
      return stepAnimation.start.interpolated(
        to: world.now, by: Double(stepAnimation.frameNumber) / Double(stepAnimation.frameCount))
    }
    return isAnimated ? playback.animation?.currentTime : nil
  }

  fileprivate var isAnimated: Bool {
    preferences.showsAnimations && [.cluster, .network, .diagram, .ladder].contains(tab)
  }
}
