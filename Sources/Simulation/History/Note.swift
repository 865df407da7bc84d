package import PBFT

/// A text annotation attached to a step of a history.
public struct Note: Hashable, Sendable {
  /// The maximum length of a note, in UTF-8 bytes.
  public static let maxTextLength = 4_000

  /// What the user was looking at while writing a note.
  package struct Screen: Hashable, Sendable {
    package let tab: TabSelection
    package let replica: ReplicaID
    /// If the note is on an outcome, the step at which that was asked for.
    package let askedStep: Int?

    package init(tab: TabSelection, replica: ReplicaID, askedStep: Int?) {
      self.tab = tab
      self.replica = replica
      self.askedStep = askedStep
    }
  }

  public let step: Int
  public let text: String
  /// Nil if a script wrote the note, or if it is from a session before format 6.
  package var screen: Screen?

  public init(step: Int, text: String) {
    self.step = step
    self.text = text
  }
}

/// The tab that a note was written on or that a lesson shows, and what is selected in it.
///
/// A new case also needs an entry in `table`, and one in `Model.shownTab`; without the latter, a
/// note that is written on that tab shows the Cluster tab.
package enum TabSelection: Hashable, Sendable {
  /// The tabs that take no argument, as in `show network`.
  case cluster, network, diagram, ladder, timeline, compare
  /// The Quorums tab, optionally for one sequence number, as in `show quorums 2`.
  case quorums(SequenceNumber?)
  /// The tab for view changes, optionally for one view, as in `show view-change 1`.
  case viewChange(View?)
  /// The Message tab, optionally for one in-flight message, as in `show message PREPARE R2>R3`.
  case message(MessageReference?)
  /// The Rules tab, optionally with one rule selected, as in `show rules within-watermarks`.
  case rules(Rule?)
}
