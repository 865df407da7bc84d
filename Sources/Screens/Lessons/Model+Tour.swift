internal import Evidence
internal import PBFT
internal import Simulation

extension Model {
  /// Starts the tour, or leaves it if it is already running.
  ///
  /// The tour cannot start while a lesson is open.
  mutating func startOrLeaveTour() throws(InputRefusal) {
    guard teachingAids.tour == nil else {
      leaveTour()
      return
    }
    guard lesson?.isTaught != true else {
      throw InputRefusal(
        "the tour cannot run while a lesson is open; press \(keys.name(of: .startOver)) to start over first"
      )
    }
    teachingAids.tour = Tour(.run, in: world)
    cursor.tab = .cluster
    returnToTab()
    notice = Notice(
      "new to PBFT? type \(keys.typing("open 0")) for a five-minute introduction (lesson 0)")
  }

  /// Does the same at launch, where a refusal becomes the first notice.
  package mutating func toggleTour() {
    do throws(InputRefusal) { try startOrLeaveTour() } catch { report(error) }
  }

  mutating func leaveTour() {
    teachingAids.tour = nil
    notice = Notice(
      "you left the tour; type \(keys.typing("tour")) to restart it, "
        + "\(keys.name(of: .help)) for help, \(keys.name(of: .showTab(.start))) for the demos")
  }

  /// Leaves the tour if the user has changed the cluster in a way that the tour did not ask for.
  mutating func leaveTour(unlessItExpects command: Command) {
    guard let step = teachingAids.tour?.step, command.role != .neither else { return }
    if case .crash = command, step == .run || step == .crash { return }
    teachingAids.tour = nil
  }

  private func hasFollowed(_ tour: Tour) -> Bool {
    let hasCrash: Bool = cluster.replicas.contains(where: world.isCrashed)
    let hasRunRequest: Bool = history.step > tour.initialStep && world.isAtRest
    return switch tour.step {
    case .run: hasRunRequest || hasCrash
    case .crash: hasCrash
    case .recover: hasRunRequest || !hasCrash
    case .undo: !hasCrash
    // Starting over ends the tour.
    case .startOver: false
    }
  }

  /// Moves on past each instruction that the user has followed.
  mutating func advanceTourIfStepDone() {
    while !isWorking, let tour = teachingAids.tour, hasFollowed(tour) {
      teachingAids.tour = Tour.Step(rawValue: tour.step.rawValue + 1).map { Tour($0, in: world) }
    }
  }
}
