package import PBFT

/// What the screen shows at a step: the lesson's stop, the tab, the selection, the followed request
/// and the picture.
///
/// A note, a saved session and a lesson's `screen` line all hold this value. It describes a run
/// without changing it, so a detail that no longer applies is ignored.
///
/// A new picture needs a case of `Flag` or `Detail`, and code in `Model.shownScreen` and
/// `Model.show(_:)`. The file formats follow from the cases.
package struct ShownScreen: Hashable, Sendable {
  /// A part of the screen that a number describes.
  package enum Detail: String, CaseIterable, Sendable {
    /// The selected column of the logs.
    case sequence = "seq"
    /// The sequence number that the screen follows, although it is not selected.
    case followedSequence = "follow-seq"
    /// The number of steps since the followed request was sent, if that is long ago.
    case followedAge = "age"
    /// The sequence number whose two quorums stand in the place of the tab's picture.
    case quorums
    /// What is selected on the tab; each tab gives these its own meaning.
    case subject, row, column
    /// The number of events since the Ladder tab's selected row.
    case eventsBack = "back"
    /// The most rows for the View change tab's sentences, which compete with a message's tuple.
    case sentenceRows = "sentences"
    /// The lesson's stop, the page of its text, and the round of its answer.
    case stop, page
    case roundOfStop = "stop-round"
    /// The steps at which the outcome was asked for and reached, and the round of its answer.
    case asked, outcome, round
  }

  /// A part of the screen that is either there or not.
  package enum Flag: String, CaseIterable, Sendable {
    /// The closer look: the selected replica's facts on the Cluster tab, or a larger tab.
    case zoom
    case diagram, details, values
    case tallLogs = "tall-logs"
    case timeAxis = "time-axis"
    case noValues = "no-values"
    /// Each STATUS message has a row of its own.
    case allStatus = "all-status"
    /// The two quorums are those of two proposals in one view, and not those of a view change.
    case proposals
    /// The tab has the layout that it has in a lesson, at a round of an answer, or at an outcome.
    case inLesson = "in-lesson"
    case atRound = "at-round"
    case atOutcome = "at-outcome"
    /// The View change tab lacks its own sentences, or the Quorums tab the paper's predicates.
    case noSentences = "no-sentences"
    /// The user has changed what the lesson's stop shows.
    case leftScript = "left-script"
    /// The user has closed the outcome.
    case closed
  }

  /// The screen of a new session.
  package static let initial: ShownScreen = ShownScreen(tab: "cluster", replica: ReplicaID(0))

  /// The tab's stable name.
  package var tab: String
  package var replica: ReplicaID
  package var client: ClientID?
  /// The Message tab's message, or on another tab the selected message in flight.
  package var message: MessageReference?
  package var rule: Rule?
  /// The view of the View change tab, or of the Ladder tab's filter.
  package var view: View?
  /// The names of the kinds of row and of the nodes that the Ladder tab's filter lets through.
  package var filter: [String] = []
  /// The request that the screen follows, if the state alone would choose another.
  package var followedRequest: RequestName?
  package var details: [Detail: Int] = [:]
  package var flags: Set<Flag> = []

  package init(tab: String, replica: ReplicaID) {
    self.tab = tab
    self.replica = replica
  }

  /// Whether this is a lesson's stop as the lesson shows it.
  package var isScripted: Bool { details[.stop] != nil && !flags.contains(.leftScript) }

  /// The screen without how the user got to it; at one step, each such screen has its own note.
  package var withoutRoute: ShownScreen {
    removing(
      [.followedAge, .sentenceRows, .page, .asked, .outcome, .round],
      [.closed, .inLesson, .atRound, .atOutcome, .noSentences])
  }

  /// What a lesson's stop needs in order to show the screen, at whichever step it is.
  package var picture: ShownScreen {
    removing([.stop, .page, .roundOfStop, .asked, .outcome, .round], [.leftScript, .closed])
  }

  private func removing(_ oldDetails: [Detail], _ oldFlags: Set<Flag>) -> ShownScreen {
    var screen: ShownScreen = self
    for detail in oldDetails { screen.details[detail] = nil }
    screen.flags.subtract(oldFlags)
    return screen
  }
}
