package import Simulation

/// One stop of the answer to a question of the session, for a web page.
package struct AnswerStopSummary: Sendable {
  /// The title of a question of the session; nil in a lesson's answer.
  package let title: String?
  /// The index of the lesson's stop that plays the answer.
  package let lessonStop: Int?
  /// The stop's index within its answer, and the number of stops there.
  package let place: (index: Int, count: Int)
  package let moment: Moment
  package let text: String
  /// The picture of two quorums at the outcome, or the View change tab where a view starts.
  package let panel: TabSummary?
  let round: ShownRound
}
