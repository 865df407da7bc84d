internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Prints a lesson's stops in plain mode.
extension Model {
  /// Goes to the next or the previous stop, and prints it; without stops, Enter runs one event.
  mutating func moveAndPrint(_ key: StopKey, _ printLine: (String) -> Void) -> UpdateEffect {
    guard let stopMove = stopMove(for: key) else {
      if key == .enter { return runAndPrintSteps(printLine) { $0.performAndRefresh(.forward) } }
      moveInLesson(nil)
      return .none
    }
    func move(_ model: inout Model) -> UpdateEffect {
      let before = model.stateSnapshot
      defer { model.refreshDerivedState(before) }
      return model.move(stopMove)
    }
    if case .otherPart = stopMove { return move(&self) }
    let stopCount = lesson?.reachedStops.count
    if case .stopOfAnswer = stopMove {
      defer { roundLines.forEach(printLine) }
      return move(&self)
    }
    let leavesAnswer = key == .pageUp && presentation.answer != nil
    let effect = leavesAnswer ? move(&self) : moveInLesson(printLine, move)
    if lesson?.reachedStops.count != stopCount || notice == nil { printNarration(printLine) }
    return effect
  }

  /// Prints the explanation and any question for the point that the lesson has reached.
  func printNarration(_ printLine: (String) -> Void) {
    // The job that finds a stop's answer prints it.
    guard !isWorking else { return }
    if presentation.isPlayingLessonAnswer { return roundLines.forEach(printLine) }
    guard let lesson, lesson.isTaught, let lessonStopIndex = latestStopIndex
    else { return }
    let drawing: LessonDrawing = LessonDrawing(scene: Scene(plainModeModel))
    let text: String =
      drawing.textAfterAnswer == nil
      ? drawing.narrationText(at: lessonStopIndex, of: lesson) : "the answer"
    printLine("# stop \(lessonStopIndex + 1) of \(lesson.stopCount): \(text)")
    pointedLines.forEach(printLine)
    printQuestion(printLine)
  }

  /// What takes the place of the picture at a stop: its description, or the commands that list it.
  private var pointedLines: [String] {
    let overlap: [String] = Scene(plainModeModel).pointedOverlap.map { [$0.plainModeText] } ?? []
    if let picture = pictureInPlaceOfSteps { return picture.plainModeLines + overlap }
    guard overlap.isEmpty else { return overlap }
    var commands: [String] = currentLessonDisplay.highlights.compactMap(\.plainModeCommand)
    if case .quorums(let n?) = currentLessonDisplay.tabSelection {
      commands.insert("quorums \(n.number)", at: 0)
    }
    return commands.isEmpty
      ? [] : ["to look, type " + commands.uniqued().map { "`\($0)`" }.joinedAsList(with: "or")]
  }

  /// Prints the current question's choices or solution, or the current assignment's goals.
  func printQuestion(_ printLine: (String) -> Void) {
    if let quizSession = teachingAids.quizSession, !quizSession.activeQuestion.isRevealed {
      printLine("# " + quizSession.activeQuestion.question.text)
    }
    // Screen readers do not need wrapped lines, so use a very large width.
    for line in LessonDrawing(scene: Scene(plainModeModel)).questionOrAssignmentLines(width: 2_000)
    {
      printLine("# " + line.text)
    }
    guard let activeQuestion, !activeQuestion.isRevealed, teachingAids.quizSession == nil else {
      return
    }
    let offersChoice: Bool =
      !activeQuestion.question.choices.isEmpty && activeQuestion.response.guess == nil
    printLine((offersChoice ? "type your choice, or " : "") + "press Enter for the answer")
  }

  /// The picture of the network, if the lesson leaves out parts that the steps would speak of.
  private var pictureInPlaceOfSteps: NetworkSnapshot? {
    let omitsParts: Bool = currentLessonDisplay.omittedParts.contains { $0 != .neededVotes }
    return omitsParts && preferences.printsStepSummaries ? NetworkSnapshot(plainModeModel) : nil
  }

  var lessonOmitsSteps: Bool { pictureInPlaceOfSteps != nil }

  /// Moves in the lesson, and prints the steps on the way unless the stop that it reaches omits them.
  mutating func moveInLesson(_ printLine: (String) -> Void, _ move: (inout Model) -> UpdateEffect)
    -> UpdateEffect
  {
    var lines: [String] = []
    let effect: UpdateEffect = runAndPrintSteps(
      { lines.append($0) }, rewindPrefix: "the lesson goes back to ", move)
    if !lessonOmitsSteps { lines.forEach(printLine) }
    return effect
  }
}
