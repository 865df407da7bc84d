internal import Explanations
internal import PBFT
internal import Simulation

/// The bold line of a run, which changes seldom enough to be read.
///
/// It changes at the end of each round or, under traffic, at each major event.
struct RunHeadline: Sendable {
  /// An event worth a new line, without the replica, because the others soon do the same.
  private enum MajorEvent: Hashable {
    case violation
    case newView(View)
    case viewChange(View)
    case transfer(step: Int)
    case checkpoint(SequenceNumber)
    case rejection
  }

  /// The versions of the sentence, longest first.
  private(set) var sentences: [String]
  /// The place in the history that the run has reached; any other means that the user has acted.
  private(set) var position: Moment
  private var nextRound: Round?
  /// The step up to which no further round ends, if there is no `nextRound`.
  private var searchedStep: Int = -1
  private var shownEvents: Set<MajorEvent> = []

  init(_ sentences: [String], in history: History) {
    self.sentences = sentences
    position = history.moment
  }

  /// Takes account of the step that the run has just taken.
  mutating func advance(in history: History, byRounds: Bool) {
    position = history.moment
    if byRounds { followRounds(in: history) } else { followMajorEvents(in: history) }
  }

  private mutating func followRounds(in history: History) {
    if history.step > nextRound?.lastStep ?? searchedStep {
      nextRound = history.round(after: history.step - 1)
      searchedStep = history.step + TimeCommand.forwardSearchLimit
    }
    guard let round = nextRound, round.lastStep == history.step else { return }
    sentences = RoundFormatter(round, in: history).sentences
  }

  private mutating func followMajorEvents(in history: History) {
    let events: [TraceEvent] = history.traceEvents(of: history.step)
    let isCommand: Bool = history.eventFlags(of: history.step).contains(.fault)
    let isNew: Bool =
      Self.majorEvent(among: events, in: history).map { shownEvents.insert($0).inserted } ?? false
    guard isCommand || isNew else { return }
    sentences = history.world.sentences(datedFor: events)
  }

  private static func majorEvent(among events: [TraceEvent], in history: History) -> MajorEvent? {
    let marks: StepMarks = history.eventFlags(of: history.step)
    if marks.contains(.violation) { return .violation }
    if marks.contains(.transfer) { return .transfer(step: history.step) }
    for event in events {
      switch event.kind {
      case .observed(_, .view(let view, let isActive, _)):
        return isActive ? .newView(view) : .viewChange(view)
      case .observed(_, .stable(let proof, _, _)): return .checkpoint(proof.sequence)
      default: continue
      }
    }
    return marks.contains(.refusal) ? .rejection : nil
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
