internal import Explanations
package import Language
package import Simulation

/// The questions of a page.
extension Script {
  /// A question, from the line that asks it to the one that reveals the answer.
  package struct Asked: Hashable, Sendable {
    package let question: Question
    /// The places of both lines in the script; without the second nobody learns the answer.
    package let ask: Int
    package let reveal: Int?
    let choices: [LessonLine.Choice]
    let answer: Expression?
    let causes: [LessonLine.Cause]
  }

  /// All questions in order.
  package var questions: [Asked] {
    lines.indices.compactMap { question(askedAt: $0) }
  }

  /// The question that a line asks.
  package func question(askedAt ask: Int) -> Asked? {
    guard case .lesson(.ask(let text)) = lines[ask].statement else { return nil }
    var choices: [LessonLine.Choice] = []
    var answer: Expression?
    var causes: [LessonLine.Cause] = []
    var reveal: Int?
    search: for place in lines.indices where place > ask {
      switch lines[place].statement {
      case .lesson(.choice(let choice)): choices.append(choice)
      case .lesson(.answer(let expression)): answer = expression
      case .lesson(.because(let cause)): causes.append(cause)
      case .lesson(.reveal):
        reveal = place
        break search
      case .lesson(.ask): break search
      default: break
      }
    }
    let kind = choices.isEmpty ? answer?.kind : nil
    return Asked(
      question: Question(text, choices: choices.map(\.text), kind: kind), ask: ask, reveal: reveal,
      choices: choices, answer: answer, causes: causes)
  }

  /// The question whose answer a line reveals.
  package func question(revealedAt reveal: Int) -> Asked? {
    guard case .lesson(.reveal) = lines[reveal].statement else { return nil }
    let ask = lines[..<reveal].lastIndex {
      if case .lesson(.ask) = $0.statement { true } else { false }
    }
    guard let ask, let asked = question(askedAt: ask), asked.reveal == reveal else { return nil }
    return asked
  }
}

extension Script.Asked {
  /// What is right at this moment.
  ///
  /// - Throws: `Refusal` where the cluster contradicts the page, or where neither says what is right.
  package func solution(in world: World) throws(Refusal) -> Solution {
    let fact = try answer?.value(in: world)
    var right: [Int] = []
    for (place, choice) in choices.enumerated() {
      if try isRight(choice, fact, in: world) { right.append(place) }
    }
    if !choices.isEmpty, right.isEmpty {
      throw Refusal(
        fact.map { "the simulation gives the answer \($0.text), but no choice matches it" }
          ?? "no choice is correct", help: "mark one with `choice \"…\" right`")
    }
    guard fact != nil || !right.isEmpty else {
      throw Refusal("this question has no answer", help: "add a line such as `answer R1 view`")
    }
    return Solution(
      right: right, fact: fact, remarks: choices.map(\.remark),
      because: causes.flatMap { cause in
        switch cause {
        case .text(let text): [text]
        case .query(let query): world.speaker.reasons(query, in: world)
        }
      })
  }

  private func isRight(
    _ choice: LessonLine.Choice, _ fact: Fact?, in world: World
  ) throws(Refusal) -> Bool {
    if case .given(let condition) = choice.mark {
      try world.resolve(condition)
      return world.holds(condition)
    }
    let isMarked = choice.mark != nil
    guard let fact else { return isMarked }
    let said = try? Fact(
      parsing: choice.text, as: fact.kind, in: Vocabulary(world.configuration))
    if isMarked, said != fact {
      throw Refusal(
        "the scenario marks \(choice.text) as correct, but the simulation gives \(fact.text)")
    }
    return said == fact
  }
}
