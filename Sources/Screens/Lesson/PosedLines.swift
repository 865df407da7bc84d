internal import Cells
internal import Language
internal import Scenarios

/// A question as the lesson shows it.
extension Scene {
  /// What stands below the question: the choices or what is to be typed; then what is right, and why.
  func lines(_ activeQuestion: ActiveQuestion, width: Int) -> [[Span]] {
    let answered = activeQuestion.answered
    guard let solution = answered.solution else {
      return activeQuestion.question.choices.isEmpty
        ? [typing(activeQuestion)] : choices(activeQuestion, width: width)
    }
    var lines = answered.hands.isEmpty ? [] : choices(activeQuestion, width: width)
    var told = [
      Span(
        "\(text(glyphs.done)) Answer: \(activeQuestion.question.answer(solution))",
        Style(.done, .bold))
    ]
    if let guess = answered.guess, !solution.isRight(guess) {
      let remark = solution.remark(on: guess).map { ": \($0)" } ?? ""
      told.append(
        Span(
          "  \(text(glyphs.refused)) \(activeQuestion.question.text(of: guess))\(remark)", .fault))
    }
    lines += told.wrapped(width: width)
    lines += [Span(solution.reasons.joined(separator: "; "))].wrapped(width: width)
    return lines
  }

  private func typing(_ activeQuestion: ActiveQuestion) -> [Span] {
    let kind = activeQuestion.question.kind ?? .word
    if model.isPlainMode, activeQuestion.answered.guess == nil {
      return [Span("type `answer` followed by \(kind.expected)")]
    }
    guard let guess = activeQuestion.answered.guess else {
      return [Span("type \(kind.expected)", .label)]
    }
    return [Span("your answer: ", .label), Span(activeQuestion.question.text(of: guess))]
  }

  /// The choices in one row where they have room, else a row each; with hands, a bar each.
  private func choices(_ activeQuestion: ActiveQuestion, width: Int) -> [[Span]] {
    let (question, answered) = (activeQuestion.question, activeQuestion.answered)
    let spans = question.choices.enumerated().map { place, choice in
      let isTaken = answered.guess == .choice(place)
      let isRight = answered.solution?.right.contains(place) == true
      return [
        Span(question.hasLabels ? "\(place + 1)) " : "[", Style(.key)),
        Span(isRight ? "\(text(glyphs.done)) " : "", .done),
        Span(choice, isTaken ? Style(.plain, [.bold, .underline]) : .plain),
        Span(question.hasLabels ? "" : "]", Style(.key)),
      ]
    }
    guard answered.hands.isEmpty else { return bars(spans, answered.hands, width: width) }
    let row = spans.flatMap { $0 + [Span("   ")] }.dropLast()
    return row.reduce(0) { $0 + $1.columns } <= width
      ? [Array(row)] : spans.flatMap { $0.wrapped(width: width) }
  }

  private func bars(_ choices: [[Span]], _ hands: [Int], width: Int) -> [[Span]] {
    let names = min(choices.map(\.columns).max() ?? 0, width / 2)
    let most = max(hands.max() ?? 0, 1)
    let room = max(width - names - 8, 1)
    return choices.enumerated().map { place, choice in
      let count = hands.indices.contains(place) ? hands[place] : 0
      let bar = String(repeating: text(glyphs.full), count: count * room / most)
      let isCut = choice.columns > names
      let name =
        (choice.wrapped(width: isCut ? names - 1 : names).first ?? [])
        + (isCut ? [Span(text(glyphs.ellipsis))] : [])
      let gap = String(repeating: " ", count: max(names - name.columns, 0) + 2)
      return name + [Span(gap), Span(bar, Style(.lesson)), Span(" \(count)", Style(.plain, .bold))]
    }
  }

  /// The key that does something, in the characters that may be used.
  func key(_ action: Action) -> String {
    ascii(model.keys.entry(action)?.firstLabel ?? "")
  }
}
