package import Language

/// A question as the student sees it, without its answer.
package struct QuizQuestion: Hashable, Sendable {
  package let text: String
  /// The options of a multiple-choice question; empty if the answer is typed.
  package let choices: [String]
  /// The kind of value to type; nil for a multiple-choice question.
  package let answerKind: AnswerValue.Kind?

  package init(_ text: String, choices: [String] = [], answerKind: AnswerValue.Kind? = nil) {
    (self.text, self.choices, self.answerKind) = (text, choices, answerKind)
  }
}

/// The correct answer to a question, with its explanation.
package struct Solution: Hashable, Sendable {
  /// The zero-based indices of the correct choices.
  package let correctChoices: [Int]
  /// The correct value, computed by the `answer` statement in the lesson file; nil if the question
  /// has no such statement.
  package let value: AnswerValue?
  /// The feedback for each choice, if any.
  package let choiceFeedback: [String?]
  package let explanationTexts: [String]

  package init(
    correctChoices: [Int] = [], value: AnswerValue? = nil, choiceFeedback: [String?] = [],
    because explanationTexts: [String] = []
  ) {
    (self.correctChoices, self.value, self.choiceFeedback, self.explanationTexts) = (
      correctChoices, value, choiceFeedback, explanationTexts
    )
  }
}

/// A student's answer to a question: one of its choices, or a typed value.
package enum StudentAnswer: Hashable, Sendable {
  /// The zero-based index of the selected choice.
  case choice(Int)
  case value(AnswerValue)
}

extension QuizQuestion {
  /// Returns a student's answer as text.
  package func text(of studentAnswer: StudentAnswer) -> String {
    switch studentAnswer {
    case .choice(let index): choices.indices.contains(index) ? choices[index] : "?"
    case .value(let value): value.text
    }
  }

  /// The right answer in words.
  package func correctAnswerText(_ solution: Solution) -> String {
    solution.correctChoices.isEmpty
      ? solution.value?.text ?? ""
      : solution.correctChoices.map { choices[$0] }.joined(separator: "; ")
  }
}

extension Solution {
  package func isCorrect(_ studentAnswer: StudentAnswer) -> Bool {
    switch studentAnswer {
    case .choice(let index): correctChoices.contains(index)
    // Typed answers are compared without regard to case.
    case .value(let typedValue):
      typedValue == value || typedValue.text.lowercased() == value?.text.lowercased()
    }
  }

  /// Returns the feedback for the selected choice, if it has any.
  package func feedback(on studentAnswer: StudentAnswer) -> String? {
    guard case .choice(let index) = studentAnswer, choiceFeedback.indices.contains(index) else {
      return nil
    }
    return choiceFeedback[index]
  }
}
