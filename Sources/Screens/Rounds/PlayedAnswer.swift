internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The answer to a question as stops: the question, its rounds, and the outcome.
struct PlayedAnswer: Sendable {
  /// The most stops, counting the question and the outcome; further rounds are folded into others.
  static let maxStopCount: Int = 14

  /// The question, such as "What if the primary crashes?".
  let title: String
  let outcome: ShownOutcome
  var stops: [ShownRound]
  /// The index of the lesson's stop that plays this answer; nil for the user's own question.
  var lessonStop: Int?
  /// The listed part that follows this answer, if the user has chosen it by its number.
  var nextPartID: Int?
  /// The index of the stop that was visited last.
  var index: Int = 0
  let branchID: Int

  /// Finds the stops for the outcome that the model has reached.
  init(_ outcome: ShownOutcome, from start: Int, in model: Model) {
    let history: History = model.history

    let all: [Round] = history.rounds(since: max(start - 1, 0))
    let rounds: [Round] = all.filter { $0.lastStep > start }.folded(
      to: Self.maxStopCount - 2, under: history.world.configuration)
    let lastByHand: ShownRound? = all.first { $0.lastStep == start }.map {
      ShownRound($0, in: history)
    }
    let setUp: [String] = lastByHand?.sentences ?? []
    let words: String = model.currentQuestion.map(history.phrase) ?? ""
    let title: String = words.isEmpty ? "What happens next?" : "What if \(words)?"
    let question: [String] =
      setUp.map { words.isEmpty ? "\($0) \(title)" : "\(title) \($0)" } + [title]
    stops =
      [ShownRound(step: start, sentences: question, newView: lastByHand?.newView)]
      + ShownRound.series(rounds, in: history)
      + [model.shownRound ?? ShownRound(step: history.step, sentences: [outcome.sentences[0]])]
    self.title = title
    (self.outcome, branchID) = (outcome, history.branches[history.branch].id)
  }

  var isAtEnd: Bool { index == stops.count - 1 }

  /// Whether the outcome is reached, and no lesson or list goes on after it.
  var isOver: Bool { isAtEnd && lessonStop == nil && nextPartID == nil }

  var progressLabel: String { "\(index + 1)/\(stops.count)" }

  /// Whether the user is still between the question and its outcome.
  func includesPosition(of history: History) -> Bool {
    branchID == history.branches[history.branch].id
      && (stops[0].step...stops[stops.count - 1].step).contains(history.step)
  }

  /// Returns the index of the next (1) or previous (-1) stop, also from a step between two stops.
  func neighbour(_ direction: Int, of step: Int) -> Int? {
    if stops[index].step == step {
      return stops.indices.contains(index + direction) ? index + direction : nil
    }
    return direction > 0
      ? stops.firstIndex { $0.step > step } ?? stops.count - 1
      : stops.lastIndex { $0.step < step } ?? 0
  }
}
