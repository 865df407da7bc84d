internal import Cells
internal import Language
internal import Scenarios

/// Draws a lesson's question.
extension LessonDrawing {
  /// Returns the lines shown below a question.
  ///
  /// Before the answer is revealed they hold the choices or an input prompt; afterwards, the
  /// solution and its reasons.
  func questionLines(_ activeQuiz: ActiveQuiz, width: Int) -> [[Span]] {
    let response = activeQuiz.response
    guard let solution = response.solution else {
      return activeQuiz.question.choices.isEmpty
        ? answerPrompt(activeQuiz).wrapped(width: width)
        : choiceLines(activeQuiz, width: width)
    }
    var lines = response.votesPerChoice.isEmpty ? [] : choiceLines(activeQuiz, width: width)
    var answerSpans = [
      Span(
        "\(text(glyphs.done)) Answer: \(activeQuiz.question.correctAnswerText(solution))",
        Style(.success, .bold))
    ]
    if let guess = response.guess, !solution.isCorrect(guess) {
      let feedbackSuffix = solution.feedback(on: guess).map { ": \($0)" } ?? ""
      let mark: String = display.isPlainMode ? "Your answer is wrong:" : text(glyphs.rejected)
      answerSpans.append(
        Span(
          "  \(mark) \(activeQuiz.question.text(of: guess))\(feedbackSuffix)",
          .fault))
    } else if response.guess != nil, display.isPlainMode {
      answerSpans.append(Span("  Your answer is right."))
    }
    lines += answerSpans.wrapped(width: width)
    lines += [Span(solution.explanationTexts.joined(separator: "; "))].wrapped(width: width)
    return lines
  }

  private func answerPrompt(_ activeQuiz: ActiveQuiz) -> [Span] {
    let kind = activeQuiz.question.answerKind ?? .word
    if display.isPlainMode, activeQuiz.response.guess == nil {
      return [Span("type `answer` followed by \(kind.expectedInputText)")]
    }
    guard let guess = activeQuiz.response.guess else {
      return [Span("type \(kind.expectedInputText)", .label)]
    }
    return [Span("your answer: ", .label), Span(activeQuiz.question.text(of: guess))]
  }

  /// Lays out a question's choices in one row if they fit, otherwise one per row.
  ///
  /// If the teacher has entered how many students chose each answer, the choices become a bar
  /// chart.
  private func choiceLines(_ activeQuiz: ActiveQuiz, width: Int) -> [[Span]] {
    let (question, response) = (activeQuiz.question, activeQuiz.response)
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
