internal import Evidence
internal import PBFT
internal import Simulation

/// The guided tour for new users.
///
/// Each step asks the user to do something, such as crash a replica. The tour checks the result,
/// not which keys were pressed.
package struct Tour: Hashable, Sendable {
  /// The index in `instructionTexts` of the instruction being shown.
  package internal(set) var step = 0
  /// The simulation's step number when the current instruction first appeared.
  var initialStep: Int
  /// Whether the tour must not advance automatically, because the user went back to a tour step
  /// that is already complete.
  var requiresManualAdvance = false

  /// The instruction shown at each tour step.
  static let instructionTexts = [
    "Press b to ask \"what if\". Typing searches the menu; for now, press Enter to crash the primary.",
    "Press Z or Shift-→ for the next round. The diagram draws it, and the bold line sums it up. Press → for one event.",
    "Press O to run to the outcome. Capital and small letters are different keys.",
    "Press space to play the answer, one round at a time. Press y to ask why, here or at any step.",
    "Press U to take the question back.",
  ]
}

extension Model {
  /// Starts the tour, or leaves it if it is already running.
  ///
  /// The tour cannot start while a lesson is open.
  package mutating func toggleTour() {
    guard teachingAids.tour == nil else {
      leaveTour()
      return
    }
    guard lesson == nil else {
      return showError(
        "the tour cannot run while a lesson is open; press S and start a new cluster first"
      )
    }
    (teachingAids.tour, cursor.tab, overlay) = (
      Tour(initialStep: history.step), .cluster, nil
    )
    notice = Notice("new to PBFT? press S, then Enter, for a five-minute introduction (lesson 0)")
  }

  mutating func leaveTour() {
    teachingAids.tour = nil
    notice = Notice("you left the tour; type :tour to restart it, ? for help, S for the demos")
  }

  /// Leaves the tour if the user has changed the cluster in a way that the tour did not ask for.
  mutating func leaveTour(unlessItExpects command: Command) {
    guard let step = teachingAids.tour?.step else { return }
    let isExpected: Bool =
      switch command {
      case .step, .run, .runUntil: true
      case .crash: step == 0
      case .request: step == 2
      default: false
      }
    if !isExpected { teachingAids.tour = nil }
  }

  /// Moves the tour forwards or backwards by `distance` steps, whether or not the current step is
  /// complete.
  ///
  /// Moving past the last step ends the tour.
  mutating func moveTour(by distance: Int) {
    guard let step = teachingAids.tour?.step else { return }
    guard step + distance >= 0 else {
      return showError("this is the first step of the tour; press Esc to leave")
    }
    guard step + distance < Tour.instructionTexts.count else {
      endTour()
      return
    }
    teachingAids.tour = Tour(step: step + distance, initialStep: history.step)
    let isDone = isTourStepDone
    teachingAids.tour?.requiresManualAdvance = distance < 0 && isDone
  }

  private mutating func endTour() {
    teachingAids.tour = nil
    notice = Notice(
      "end of the tour; press b for your own question, S for lessons, ? for help")
  }

  private var isTourStepDone: Bool {
    guard let tour = teachingAids.tour else { return false }
    return switch tour.step {
    case 0: cluster.replicas.contains(where: world.isCrashed)
    case 1: history.step > tour.initialStep
    case 2: window is OutcomeWindow
    case 3:
      teachingAids.answer.map { $0.index == $0.stops.count - 1 } == true || window is WhyWindow
        || window is QueryWindow
        || (window as? OutcomeWindow)?.showsEvidence == true
    default: history.branches.count > 1 && !cluster.replicas.contains(where: world.isCrashed)
    }
  }

  /// Moves to the next tour step once the user has followed the current instruction.
  ///
  /// The tour stays put if the user went back to reread a completed step, or while the program is
  /// busy.
  mutating func advanceTourIfStepDone() {
    // Do not advance while an error is shown, so that the user can read it; Space still advances.
    guard teachingAids.tour != nil, notice?.isError != true, !isWorking else { return }
    guard isTourStepDone else {
      teachingAids.tour?.requiresManualAdvance = false
      return
    }
    guard teachingAids.tour?.requiresManualAdvance == false else { return }
    // Running to the outcome completes both the step about stepping and the next.
    moveTour(by: teachingAids.tour?.step == 1 && window is OutcomeWindow ? 2 : 1)
  }
}
