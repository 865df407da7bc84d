internal import Cells
internal import Language
package import Scenarios
internal import Simulation

/// The user's response to a question, and the solution once it is revealed.
package struct QuestionResponse: Hashable, Sendable {
  package internal(set) var guess: StudentAnswer?
  /// The number of students who raised a hand for each choice.
  var votesPerChoice: [Int] = []
  /// The correct answer; nil until it is revealed.
  package internal(set) var solution: Solution?
}

/// The question that is on the screen, with the user's response so far.
package struct ActiveQuestion: Hashable, Sendable {
  package let question: Question
  package let response: QuestionResponse

  package var isRevealed: Bool { response.solution != nil }
}

extension Lesson {
  /// Returns the index of the scenario line for a lesson stop (a point where the lesson waits).
  ///
  /// The result is nil for the implicit stop at the end of the scenario, which has no line.
  func lineIndex(ofStop lessonStopIndex: Int) -> Int? {
    stopLineIndices.indices.contains(lessonStopIndex) ? stopLineIndices[lessonStopIndex] : nil
  }

  /// Returns the question, if any, that is asked or answered at a lesson stop (a point where the
  /// lesson waits for the user).
  func questionBlock(at lessonStopIndex: Int) -> Scenario.QuestionBlock? {
    lineIndex(ofStop: lessonStopIndex).flatMap {
      scenario.question(askedAt: $0) ?? scenario.question(revealedAt: $0)
    }
  }

  func activeQuestion(at lessonStopIndex: Int) -> ActiveQuestion? {
    guard let questionDefinition = questionBlock(at: lessonStopIndex) else { return nil }
    var response = answers[questionDefinition.questionLineIndex] ?? QuestionResponse()
    // Keep the solution hidden while the question is being asked, even if the user has seen it and
    // then gone back.
    if lineIndex(ofStop: lessonStopIndex) == questionDefinition.questionLineIndex {
      response.solution = nil
    }
    return ActiveQuestion(question: questionDefinition.question, response: response)
  }
}

extension Model {
  /// Records the user's answer to the current quiz or lesson question.
  ///
  /// In a lesson, playback then continues. Shows an error if there is no question, or if the lesson
  /// has already revealed the answer.
  mutating func answer(_ guess: StudentAnswer) throws(InputRefusal) {
    if teachingAids.quizSession != nil {
      teachingAids.quizSession?.recordAnswer(guess)
      return
    }
    guard let activeQuestion, let lesson, let lessonStopIndex = latestStopIndex,
      let questionDefinition = lesson.questionBlock(at: lessonStopIndex)
    else {
      throw InputRefusal("there is no question to answer here")
    }
    guard !activeQuestion.isRevealed else {
      throw InputRefusal("the answer has already been shown; \(hint(.nextLessonStop))")
    }
    self.lesson?.answers[questionDefinition.questionLineIndex, default: QuestionResponse()].guess =
      guess
    try moveInLesson(nextLessonMove)
  }

  /// Handles a key press that picks a choice or starts a typed answer; returns whether the key was
  /// handled.
  mutating func beginAnswer(with key: Key) throws(InputRefusal) -> Bool {
    guard case .character(let character) = key, let activeQuestion, !activeQuestion.isRevealed,
      keys.action(for: key, on: tab) != .quit
    else { return false }
    if let choice = activeQuestion.question.choice(for: character) {
      try answer(.choice(choice))
    } else if activeQuestion.question.answerCanBegin(
      with: character, requestLabelCount: world.requestLabels.count)
    {
      openPrompt("answer \(character)")
    } else {
      return false
    }
    return true
  }

  mutating func execute(_ command: ClassroomCommand) throws(InputRefusal) -> UpdateEffect {
    // An answer that cannot be read stays at the prompt.
    if case .answer = command {} else { returnToTab() }
    switch command {
    case .ask: if !hasOpenQuestion { try askQuestionOrPromptForAnswer() }
    case .answer(let text): try answer(typed: text)
    case .showOfHands(let votesPerChoice): try recordShowOfHands(votesPerChoice)
    case .hint: try giveHint()
    case .solution: try showSolution()
    case .reset: return try resetExercise()
    case .continueLesson: return try perform(.continueOrPause)
    }
    return .none
  }

  private mutating func answer(typed text: String) throws(InputRefusal) {
    let guess: StudentAnswer?
    do throws(LanguageError) {
      guess = try activeQuestion?.question.studentAnswer(
        parsing: text, in: Vocabulary(world.configuration))
    } catch { throw .syntax(error) }
    returnToTab()
    guard let guess else { throw InputRefusal("there is no question to answer here") }
    try answer(guess)
  }

  private mutating func recordShowOfHands(_ votesPerChoice: [Int]) throws(InputRefusal) {
    guard let activeQuestion, !activeQuestion.question.choices.isEmpty, let lesson,
      let lessonStopIndex = latestStopIndex,
      let questionDefinition = lesson.questionBlock(at: lessonStopIndex)
    else {
      throw InputRefusal("there is no multiple-choice question here")
    }
    guard votesPerChoice.count <= activeQuestion.question.choices.count else {
      throw InputRefusal("the question has only \(activeQuestion.question.choices.count) choices")
    }
    self.lesson?.answers[questionDefinition.questionLineIndex, default: QuestionResponse()]
      .votesPerChoice = votesPerChoice
  }
}

/// Draws a lesson's question.
extension LessonDrawing {
  /// Returns the lines shown below a question.
  ///
  /// Before the answer is revealed they hold the choices or an input prompt; afterwards, the
  /// solution and its reasons.
  func questionLines(_ activeQuestion: ActiveQuestion, width: Int) -> [[Span]] {
    let response = activeQuestion.response
    guard let solution = response.solution else {
      return activeQuestion.question.choices.isEmpty
        ? answerPrompt(activeQuestion).wrapped(width: width)
        : choiceLines(activeQuestion, width: width)
    }
    var lines = response.votesPerChoice.isEmpty ? [] : choiceLines(activeQuestion, width: width)
    var answerSpans = [
      Span(
        "\(text(glyphs.done)) Answer: \(activeQuestion.question.correctAnswerText(solution))",
        Style(.success, .bold))
    ]
    if let guess = response.guess, !solution.isCorrect(guess) {
      let feedbackSuffix = solution.feedback(on: guess).map { ": \($0)" } ?? ""
      let mark: String = display.isPlainMode ? "Your answer is wrong:" : text(glyphs.rejected)
      answerSpans.append(
        Span(
          "  \(mark) \(activeQuestion.question.text(of: guess))\(feedbackSuffix)",
          .fault))
    } else if response.guess != nil, display.isPlainMode {
      answerSpans.append(Span("  Your answer is right."))
    }
    lines += answerSpans.wrapped(width: width)
    lines += [Span(solution.explanationTexts.joined(separator: "; "))].wrapped(width: width)
    return lines
  }

  private func answerPrompt(_ activeQuestion: ActiveQuestion) -> [Span] {
    let kind = activeQuestion.question.answerKind ?? .word
    if display.isPlainMode, activeQuestion.response.guess == nil {
      return [Span("type `answer` followed by \(kind.expectedInputText)")]
    }
    guard let guess = activeQuestion.response.guess else {
      return [Span("type \(kind.expectedInputText)", .label)]
    }
    return [Span("your answer: ", .label), Span(activeQuestion.question.text(of: guess))]
  }

  /// Lays out a question's choices in one row if they fit, otherwise one per row.
  ///
  /// If the teacher has entered how many students chose each answer, the choices become a bar
  /// chart.
  private func choiceLines(_ activeQuestion: ActiveQuestion, width: Int) -> [[Span]] {
    let (question, response) = (activeQuestion.question, activeQuestion.response)
    let choiceLabels = question.choices.enumerated().map { index, choice in
      let isChosen = response.guess == .choice(index)
      let isCorrect = response.solution?.correctChoices.contains(index) == true
      return [
        Span(question.hasNumberedChoices ? "\(index + 1)) " : "[", Style(.key)),
        Span(isCorrect ? "\(text(glyphs.done)) " : "", .success),
        Span(choice, isChosen ? Style(.plain, [.bold, .underline]) : .plain),
        Span(question.hasNumberedChoices ? "" : "]", Style(.key)),
      ]
    }
    guard response.votesPerChoice.isEmpty else {
      return barChartLines(choiceLabels, response.votesPerChoice, width: width)
    }
    let row = choiceLabels.flatMap { $0 + [Span("   ")] }.dropLast()
    return row.reduce(0) { $0 + $1.columns } <= width
      ? [Array(row)] : choiceLabels.flatMap { $0.wrapped(width: width) }
  }

  private func barChartLines(_ choices: [[Span]], _ votesPerChoice: [Int], width: Int) -> [[Span]] {
    let labelWidth = min(choices.map(\.columns).max() ?? 0, width / 2)
    let maxCount = max(votesPerChoice.max() ?? 0, 1)
    let maxBarWidth = max(width - labelWidth - 8, 1)
    return choices.enumerated().map { index, choice in
      let count = votesPerChoice.indices.contains(index) ? votesPerChoice[index] : 0
      let bar = String(repeating: text(glyphs.barFilled), count: count * maxBarWidth / maxCount)
      let isTruncated = choice.columns > labelWidth
      let choiceLabel =
        (choice.wrapped(width: isTruncated ? labelWidth - 1 : labelWidth).first ?? [])
        + (isTruncated ? [Span(text(glyphs.ellipsis))] : [])
      let gap = String(repeating: " ", count: max(labelWidth - choiceLabel.columns, 0) + 2)
      return choiceLabel + [
        Span(gap), Span(bar, Style(.lesson)), Span(" \(count)", Style(.plain, .bold)),
      ]
    }
  }
}
