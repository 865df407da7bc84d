internal import Explanations
internal import PBFT
internal import Simulation

/// The bold line of a run without traffic, which changes at the end of each round.
struct RunHeadline: Sendable {
  /// The versions of the sentence, longest first.
  private(set) var sentences: [String]
  /// The sequence number that the sentence is about, if any.
  private(set) var sequence: SequenceNumber?
  /// The place in the history that the run has reached; any other means that the user has acted.
  private(set) var position: Moment
  private var nextRound: Round?
  /// The step up to which no further round ends, if there is no `nextRound`.
  private var searchedStep: Int = -1

  init(_ sentences: [String], in history: History) {
    self.sentences = sentences
    position = history.moment
    findNextRound(in: history)
  }

  var endOfNextRound: Int? { nextRound?.lastStep }

  /// Takes account of the step that the run has just taken.
  mutating func advance(in history: History) {
    position = history.moment
    if let round = nextRound, round.lastStep == history.step {
      sentences = RoundFormatter(round, in: history).sentences
      sequence = round.sequence
    }
    if history.step >= endOfNextRound ?? searchedStep { findNextRound(in: history) }
  }

  private mutating func findNextRound(in history: History) {
    nextRound = history.round(after: history.step)
    searchedStep = history.step + TimeCommand.forwardSearchLimit
  }
}

extension World {
  /// Returns the versions of a sentence about an earlier step, which begin with its time.
  func sentences(datedFor events: [TraceEvent]) -> [String] {
    let time: Instant = events.first?.time ?? now
    return Narrator(self).clauses(events).map {
      asSentence("at \(time.roundedSecondsText) s: \($0)")
    }
  }
}
