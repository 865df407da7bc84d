internal import Explanations
internal import PBFT
internal import Simulation

/// The sentence that stands in for the last event's after a move by rounds.
struct ShownRound: Sendable {
  let step: Int
  /// The versions of the sentence, longest first.
  let sentences: [String]
  /// The sequence number that the screen follows.
  var sequence: SequenceNumber?
  /// The time from which the round's messages travel.
  var start: Instant?
  /// The view that starts in the round, if one does.
  var newView: View?
  /// Whether the text is a lesson's own, which stands in the lesson's panel.
  var isNarration: Bool = false
}

extension ShownRound {
  init(_ round: Round, in history: History) {
    self.init(round, RoundFormatter(round, in: history), in: history)
  }

  /// Describes the rounds of an answer, each reason in full only the first time.
  static func series(_ rounds: [Round], in history: History) -> [ShownRound] {
    var explained: Set<RoundEvent.Kind> = []
    return rounds.map { round in
      let words: RoundFormatter = RoundFormatter(round, in: history, explainedBefore: explained)
      explained = words.explained
      return ShownRound(round, words, in: history)
    }
  }

  private init(_ round: Round, _ words: RoundFormatter, in history: History) {
    let start: Int =
      round.opening.source.time.microseconds - history.world.configuration.shortestWait.microseconds
    self.init(
      step: round.lastStep, sentences: words.sentences,
      sequence: round.sequence, start: Instant(microseconds: max(start, 0)),
      newView: round.kind == .newView ? round.opening.view : nil)
  }

  /// Describes the last round after `first`, at the end of a run that may have gone on for longer.
  init?(lastSince first: Int, in history: History) {
    guard let round = history.rounds(since: first).last else { return nil }
    let time: Instant = round.events[round.events.count - 1].source.time
    let isRecent: Bool = history.world.now <= time + history.world.configuration.shortestWait
    // The full reason would take a row from the picture that the run has led to.
    let words: RoundFormatter = RoundFormatter(
      round, in: history, explainedBefore: Set(round.events.map(\.kind)))
    self.init(step: history.step, sentences: isRecent ? words.sentences : words.sentences(at: time))
  }
}
