internal import Evidence
internal import Scenarios
internal import Simulation

/// What is presented beside the picture: a round, an outcome, an answer or a lesson's stop.
///
/// It stores what the user has reached. ``StopMove`` decides where a key leads from there.
package struct Presentation: Sendable {
  private enum Mode: Sendable {
    /// The run itself: its last event, a round, or the lesson's stop at this step.
    case run
    /// An outcome is open, and its answer is not being played.
    case outcome
    case answer(AnswerSource)
    /// An answer has reached its last stop, at which its outcome is open.
    case outcomeOfAnswer(AnswerSource)
  }

  private enum AnswerSource: Sendable {
    indirect case user(PlayedAnswer)
    /// The answer in `lessonAnswer`, which outlasts the mode.
    case lesson
  }

  private var mode: Mode = .run
  private var swapsQuorums: Bool = false
  @CopyOnWrite private var latestRound: (round: ShownRound, position: HistoryPosition)?
  /// The outcome that was asked for at the current step, whether it is open or not.
  @CopyOnWrite private(set) var outcome: ShownOutcome?
  /// The answer of the lesson's stop that was visited last, to which a digression returns.
  @CopyOnWrite private(set) var lessonAnswer: PlayedAnswer?
  /// The index of the note that the user last went to, among those of its step.
  private var latestNote: (index: Int, position: HistoryPosition)?
  @CopyOnWrite var restoredScreen: RestoredScreen?
  /// The index of the lesson's stop that was visited last; several stops may share a step.
  private(set) var visitedStop: Int?
  /// The page that is shown of a stop that is too long for its panel, from 0.
  private(set) var page: Int = 0
  /// Whether the user has changed the run, the tab or the selection since a stop was last shown.
  private(set) var hasLeftScript: Bool = false
  /// How often a stop has been shown, which tells the script's own changes from the user's.
  private(set) var arrivalCount: Int = 0

  /// Forgets the round, the outcome and the answer if the user has moved away from them.
  mutating func follow(_ history: History) {
    if round(in: history) == nil { hideRound() }
    if let restoredScreen, restoredScreen.position != history.position { self.restoredScreen = nil }
    if visitedNote(in: history) == nil { latestNote = nil }
    if let outcome, !outcome.isCurrent(in: history) { forgetOutcome() }
    if let answer, !answer.includesPosition(of: history) { mode = isOutcomeOpen ? .outcome : .run }
  }

  // MARK: A round

  /// Returns the round that the user has just moved to.
  func round(in history: History) -> ShownRound? {
    guard let latestRound, latestRound.position == history.position else { return nil }
    return latestRound.round
  }

  mutating func show(_ round: ShownRound, in history: History) {
    latestRound = (round, HistoryPosition(branchID: history.position.branchID, step: round.step))
  }

  mutating func hideRound() { latestRound = nil }

  // MARK: A note

  func visitedNote(in history: History) -> Int? {
    latestNote.flatMap { $0.position == history.position ? $0.index : nil }
  }

  mutating func visitNote(at index: Int, in history: History) {
    latestNote = (index, history.position)
  }

  // MARK: An outcome

  var isOutcomeOpen: Bool {
    switch mode {
    case .outcome, .outcomeOfAnswer: true
    case .run, .answer: false
    }
  }

  var openOutcome: OpenOutcome? {
    guard isOutcomeOpen, let outcome else { return nil }
    return OpenOutcome(shown: outcome, isSwapped: swapsQuorums)
  }

  /// Opens an outcome that has just been reached, in place of any round or answer.
  mutating func open(_ reached: ShownOutcome) {
    mode = .outcome
    outcome = reached
    swapsQuorums = false
    restoredScreen = nil
    hideRound()
  }

  /// Opens the outcome of the current step again, if there is one.
  mutating func reopenOutcome() {
    uncoverOutcome()
    swapsQuorums = false
  }

  /// Opens the outcome as it was before the prompt closed it.
  mutating func uncoverOutcome() {
    guard outcome != nil else { return }
    mode = answerSource.map(Mode.outcomeOfAnswer) ?? .outcome
  }

  mutating func addCauses(_ causes: OutcomeCauses) { outcome?.add(causes) }

  mutating func stopWaitingForCauses() { outcome?.isSearching = false }

  /// Swaps the two quorums with the tab's picture, or back.
  mutating func swapQuorums() { swapsQuorums.toggle() }

  /// Closes the outcome for a window or the prompt; a session that is saved now opens with it.
  mutating func closeOutcome() { mode = answerSource.map(Mode.answer) ?? .run }

  /// Closes the outcome because the user is done with it.
  mutating func dismissOutcome() {
    closeOutcome()
    outcome?.isDismissed = true
  }

  private mutating func forgetOutcome() {
    closeOutcome()
    outcome = nil
  }

  // MARK: An answer

  /// The answer that is being played.
  var answer: PlayedAnswer? {
    switch answerSource {
    case .user(let answer): answer
    case .lesson: lessonAnswer
    case nil: nil
    }
  }

  var isPlayingLessonAnswer: Bool { if case .lesson = answerSource { true } else { false } }

  private var answerSource: AnswerSource? {
    switch mode {
    case .answer(let source), .outcomeOfAnswer(let source): source
    case .run, .outcome: nil
    }
  }

  /// Presents the current stop of an answer, at whose step the history must be.
  mutating func play(_ answer: PlayedAnswer, in history: History) {
    let belongsToLesson = answer.lessonStop != nil
    let source: AnswerSource = belongsToLesson ? .lesson : .user(answer)
    if belongsToLesson { lessonAnswer = answer }
    if answer.isAtEnd { open(answer.outcome) }
    mode = answer.isAtEnd ? .outcomeOfAnswer(source) : .answer(source)
    show(answer.stops[answer.index], in: history)
    page = 0
    returnToScript()
  }

  /// Stops playing any answer, and closes any outcome.
  mutating func returnToRun() { mode = .run }

  // MARK: A lesson's stop

  mutating func visitStop(_ index: Int) {
    visitedStop = index
    page = 0
    returnToScript()
  }

  mutating func returnToScript() {
    hasLeftScript = false
    arrivalCount += 1
  }

  mutating func leaveScript() { hasLeftScript = true }

  mutating func turn(toPage index: Int) { page = index }

  /// Forgets the lesson's answer, if it has one, with its round and its outcome.
  mutating func leaveLessonAnswer() {
    guard lessonAnswer != nil else { return }
    returnToRun()
    lessonAnswer = nil
    forgetOutcome()
    hideRound()
  }
}
