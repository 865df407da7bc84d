internal import Cells
internal import Language
internal import PBFT
package import Scenarios
internal import Simulation

/// What somebody has answered to a question, and what is right once that is told.
package struct Answered: Hashable, Sendable {
  package internal(set) var guess: Guess?
  /// How many hands have gone up for each choice.
  var hands: [Int] = []
  /// What is right; nil until it is revealed.
  package internal(set) var solution: Solution?
}

/// The question that stands on the screen.
package struct Posed: Hashable, Sendable {
  package let question: Question
  package let answered: Answered

  package var isRevealed: Bool { answered.solution != nil }
}

extension Lesson {
  /// The line of the script at which a stop waits; nil at the end of the page.
  func line(of stop: Int) -> Int? { stops.indices.contains(stop) ? stops[stop] : nil }

  /// The question that a stop asks, or whose answer it tells.
  func asked(at stop: Int) -> Script.Asked? {
    line(of: stop).flatMap { script.question(askedAt: $0) ?? script.question(revealedAt: $0) }
  }

  fileprivate func posed(at stop: Int) -> Posed? {
    guard let asked = asked(at: stop) else { return nil }
    var answered = answers[asked.ask] ?? Answered()
    // One who has turned back does not see again what is right.
    if line(of: stop) == asked.ask { answered.solution = nil }
    return Posed(question: asked.question, answered: answered)
  }
}

extension Model {
  /// The question on the screen, if there is one.
  package var posed: Posed? {
    if let quizzing { return quizzing.posed }
    guard let lesson, let stop = lesson.lastPassed(in: history) else { return nil }
    return lesson.posed(at: stop)
  }

  /// Takes an answer, and goes on to reveal what is right.
  mutating func answer(_ guess: Guess) {
    if quizzing != nil {
      quizzing?.take(guess)
      return
    }
    guard let posed, let lesson, let stop = lesson.lastPassed(in: history),
      let asked = lesson.asked(at: stop)
    else {
      notice = Notice(refusal: "there is no question to answer here")
      return
    }
    guard !posed.isRevealed else {
      notice = Notice(refusal: "the answer has already been shown; \(hint(.nextStop))")
      return
    }
    self.lesson?.answers[asked.ask, default: Answered()].guess = guess
    nextStop()
  }

  /// Takes a key that picks a choice or starts a typed answer; false if it has its usual meaning.
  mutating func beginAnswer(with key: Key) -> Bool {
    guard case .character(let character) = key, let posed, !posed.isRevealed,
      keys.action(for: key, on: page) != .quit
    else { return false }
    if let choice = posed.question.choice(for: character) {
      answer(.choice(choice))
    } else if posed.question.canBegin(with: character, letters: world.letters.count) {
      open("answer \(character)")
    } else {
      return false
    }
    return true
  }

  mutating func carryOut(_ command: ClassCommand) throws(LanguageError) -> Response {
    switch command {
    case .ask: askOrAnswer()
    case .answer(let text):
      guard let posed else {
        notice = Notice(refusal: "there is no question to answer here")
        return .none
      }
      answer(try posed.question.guess(parsing: text, in: Vocabulary(world.configuration)))
    case .hands(let hands): raise(hands)
    case .hint: giveHint()
    case .solution: tellSolution()
    case .reset: return resetExercise()
    case .goOn: return perform(.advance)
    }
    return .none
  }

  private mutating func raise(_ hands: [Int]) {
    guard let posed, !posed.question.choices.isEmpty, let lesson,
      let stop = lesson.lastPassed(in: history), let asked = lesson.asked(at: stop)
    else {
      notice = Notice(refusal: "there is no multiple-choice question here")
      return
    }
    guard hands.count <= posed.question.choices.count else {
      notice = Notice(refusal: "the question has only \(posed.question.choices.count) choices")
      return
    }
    self.lesson?.answers[asked.ask, default: Answered()].hands = hands
  }
}
