internal import Language
internal import PBFT
internal import Simulation

/// Reads the notes of the session formats before 7, in which a step has only one.
struct NoteMigration: Sendable {
  /// What each stop of the session's lesson shows.
  private let stopSettings: [LessonDisplaySettings]

  init(for scenario: Scenario) { stopSettings = scenario.displaySettingsByStop }

  /// Prepares for a `note` line, which replaces the step's note on whichever screen that is.
  func prepareForNote(in history: inout History) {
    history.moveNote(at: history.moment, to: nil)
  }

  /// Gives the current step's note what a `noted` line of format 6 says of its screen.
  func addScreen(
    _ tab: TabSelection, _ replica: ReplicaID, askedStep: Int?, in history: inout History
  ) {
    var screen = ShownScreen(tab, replica: replica)
    screen.message = screen.message.flatMap { try? .number(history.world.envelope($0).id) }
    screen.details[.asked] = askedStep
    screen.details[.outcome] = askedStep.map { _ in history.step }
    history.moveNote(at: history.moment, to: screen)
  }

  /// Puts each note at the step of a lesson's stop on the last such stop, where it was exported.
  func assignNotes(to stops: [ReachedLessonStop], in history: inout History) {
    for stop in stops.reversed() {
      let moment: Moment = stop.historyPosition
      let notes: [Note] = history.branches[history.indexOfBranch(storing: moment)].notes
      guard var screen = notes.first(where: { $0.step == moment.step })?.screen,
        screen.details[.stop] == nil
      else { continue }
      let tabOfStop: TabSelection = stopSettings[stop.number - 1].tabSelection ?? .cluster
      if screen.tab == tabOfStop.tabName {
        screen = .initial
      } else {
        screen.flags.insert(.leftScript)
      }
      screen.details[.stop] = stop.number
      history.moveNote(at: moment, to: screen)
    }
  }
}
