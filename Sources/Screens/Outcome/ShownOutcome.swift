internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The latest outcome with its texts.
struct ShownOutcome: Sendable {
  @CopyOnWrite private(set) var outcome: Outcome
  let questionStep: Int
  /// The steps from the one at which it was asked for to the one at which it is shown.
  let steps: ClosedRange<Int>
  private let branchID: Int

  /// Whether its causes are yet to come.
  var isSearching: Bool = true
  /// Whether the user has closed it, other than on the way to saving or quitting.
  var isDismissed: Bool = false
  /// Whether the open exercise is solved, which is said before the outcome.
  var taskVerdict: String?
  private(set) var sentences: [String]
  private(set) var turningPoints: [OutcomeFormatter.TurningPoint]
  private(set) var evidence: [OutcomeFormatter.Section] = []
  private(set) var overlap: QuorumOverlap?

  init(_ outcome: Outcome, askedAt questionStep: Int, from startStep: Int, in history: History) {
    let words: OutcomeFormatter = OutcomeFormatter(outcome)
    self.outcome = outcome
    self.questionStep = questionStep
    steps = min(startStep, history.step)...history.step
    branchID = history.branches[history.branch].id
    sentences = words.sentences
    turningPoints = words.turningPoints
  }

  var sentencesWithTask: [String] { [taskVerdict].compactMap(\.self) + sentences }

  var remedy: [Command] { outcome.remedy?.commands ?? [] }

  /// The sequence number that the Why window is about, if nothing is left waiting.
  var explainedSequence: SequenceNumber? {
    let last: SequenceNumber = outcome.subject?.sequence ?? outcome.progress.lastSequence
    return outcome.waits.isEmpty && last > .zero ? overlap?.sequence ?? last : nil
  }

  func isCurrent(in history: History) -> Bool {
    (steps.upperBound, branchID) == (history.step, history.branches[history.branch].id)
  }

  mutating func add(_ causes: OutcomeCauses) {
    let words: OutcomeFormatter = OutcomeFormatter(outcome, causes)
    sentences = words.sentences
    turningPoints = words.turningPoints
    evidence = words.evidence
    overlap = causes.overlap
    isSearching = false
    // The sentences name the disabled rules that the replays have shown to matter.
    overlap?.disabledRules = []
  }

  func plainModeLines(_ formatter: EventFormatter) -> [String] {
    resultLines(formatter) + TurningPointsWindow(self).plainModeLines
  }

  /// Returns the result, the reason and the quorums in words.
  func resultLines(_ formatter: EventFormatter) -> [String] {
    [taskVerdict].compactMap(\.self) + ["Outcome: " + sentences.joined(separator: " ")]
      + [overlap].compactMap { $0.map { OverlapFormatter($0, formatter).paragraph } }
  }
}
