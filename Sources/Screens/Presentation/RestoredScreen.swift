internal import Evidence
internal import PBFT
internal import Scenarios
internal import Simulation

/// The parts of a stored screen that no selection holds; they last as long as the step does.
struct RestoredScreen: Sendable {
  private(set) var screen: ShownScreen
  let position: HistoryPosition
  /// Whether the tab has yet to find its selection, for which it may have to scan the history.
  var awaitsSelection: Bool = true

  init(_ screen: ShownScreen, in history: History) {
    self.screen = screen
    position = history.position
  }

  var followedSequence: SequenceNumber? { screen.sequenceNumber(.followedSequence) }
  /// The sequence number whose two quorums stand in the place of the tab's picture.
  var sequenceOfQuorums: SequenceNumber? { screen.sequenceNumber(.quorums) }
  /// The step from which on the diagram needs the messages.
  var keptStep: Int? { screen.details[.followedAge].map { max(position.step - $0, 1) } }

  mutating func hideQuorums() {
    screen.details[.quorums] = nil
    screen.flags.remove(.proposals)
  }

  /// Copies the followed request and the two quorums.
  func addSubject(to other: inout ShownScreen) {
    other.followedRequest = screen.followedRequest
    for detail in [.followedSequence, .followedAge, .quorums] as [ShownScreen.Detail] {
      other.details[detail] = screen.details[detail]
    }
    other.flags.formUnion(screen.flags.intersection([.proposals]))
  }
}

extension SharedState {
  var restoredScreen: RestoredScreen? {
    presentation.restoredScreen.flatMap { $0.position == history.position ? $0 : nil }
  }
}

extension ShownScreen {
  /// Returns nil if the number, which may have been edited, is no sequence number.
  func sequenceNumber(_ detail: Detail) -> SequenceNumber? {
    details[detail].flatMap {
      (1...TabQuery.maxNumericArgument).contains($0) ? SequenceNumber($0) : nil
    }
  }
}
