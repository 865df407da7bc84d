package import Language

/// What is asked, without what is right.
package struct Question: Hashable, Sendable {
  package let text: String
  /// What can be chosen; nothing where the answer is typed.
  package let choices: [String]
  /// What is to be typed, where something is.
  package let kind: AnswerValue.Kind?

  package init(_ text: String, choices: [String] = [], kind: AnswerValue.Kind? = nil) {
    (self.text, self.choices, self.kind) = (text, choices, kind)
  }
}

/// What is right, and why.
package struct Solution: Hashable, Sendable {
  /// The places of the right choices, counted from zero.
  package let right: [Int]
  /// What the cluster answers, where it was asked.
  package let fact: AnswerValue?
  /// What is to be said of each choice.
  package let remarks: [String?]
  package let reasons: [String]

  package init(
    right: [Int] = [], fact: AnswerValue? = nil, remarks: [String?] = [],
    because reasons: [String] = []
  ) {
    (self.right, self.fact, self.remarks, self.reasons) = (right, fact, remarks, reasons)
  }
}

/// A student's answer to a question: one of its choices, or a typed value.
package enum StudentAnswer: Hashable, Sendable {
  /// The place of a choice, counted from zero.
  case choice(Int)
  case fact(AnswerValue)
}

extension Question {
  /// How an answer is told.
  package func text(of guess: StudentAnswer) -> String {
    switch guess {
    case .choice(let place): choices.indices.contains(place) ? choices[place] : "?"
    case .fact(let fact): fact.text
    }
  }

  /// The right answer in words.
  package func answer(_ solution: Solution) -> String {
    solution.right.isEmpty
      ? solution.fact?.text ?? "" : solution.right.map { choices[$0] }.joined(separator: "; ")
  }
}

extension Solution {
  package func isRight(_ guess: StudentAnswer) -> Bool {
    switch guess {
    case .choice(let place): right.contains(place)
    // Words are right however they are written.
    case .fact(let given): given == fact || given.text.lowercased() == fact?.text.lowercased()
    }
  }

  /// What is to be said of an answer alone.
  package func remark(on guess: StudentAnswer) -> String? {
    guard case .choice(let place) = guess, remarks.indices.contains(place) else { return nil }
    return remarks[place]
  }
}
