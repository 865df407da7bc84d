package import PBFT
package import Scenarios
internal import Simulation

/// A generated question about one state of the cluster, with its answer.
package struct QuizItem: Hashable, Sendable {
  package let kind: QuizKind
  package let question: QuizQuestion
  package let solution: Solution
  /// The replicas, messages and numbers that the question refers to.
  ///
  /// Tests use them to check the answer against the cluster's state.
  package let subject: QuizSubject

  /// The index of the correct choice.
  package var correctIndex: Int { solution.correctChoices.first ?? 0 }
  package var answer: String { question.choices[correctIndex] }
}

/// The replicas, messages and numbers that a quiz question refers to.
///
/// Each kind of question sets only some of the properties.
package struct QuizSubject: Hashable, Sendable {
  package var replica: ReplicaID?
  package var sequence: SequenceNumber?
  package var view: View?
  package var client: ClientID?
  /// The number of replicas in the cluster that the question describes.
  package var clusterSize: Int?
  /// The other replicas that the question mentions, sorted by ID.
  package var otherReplicas: [ReplicaID] = []
  /// The IDs of the in-flight messages that are offered as choices, in the order of the choices.
  ///
  /// In a `QuizDraft`, the correct choice comes first.
  package var messageIDs: [Int] = []
  package var messageKind: Message.Kind?
}

/// A quiz question under construction.
struct QuizDraft {
  var subject = QuizSubject()
  /// The facts that a student needs to answer the question without seeing the screen.
  var premise = ""
  var text = ""
  var correctAnswer = ""
  /// The wrong answers with their feedback.
  ///
  /// The finished question uses at most three. Duplicates, and entries that equal the correct
  /// answer, are dropped.
  var wrongAnswers: [(text: String, remark: String)] = []
  var answerExplanations: [String] = []

  mutating func addWrongAnswer(_ text: String, _ misconception: Misconception) {
    wrongAnswers.append((text, misconception.feedback))
  }

  mutating func addWrongAnswer(_ text: String, _ feedback: String) {
    wrongAnswers.append((text, feedback))
  }

  /// Builds the question with the correct choice at a random position; nil if there is no distinct
  /// wrong answer.
  func makeQuizItem(_ kind: QuizKind, _ randomSource: inout RandomSource) -> QuizItem? {
    var choices: [(text: String, remark: String?, message: Int?)] = []
    for (index, wrongAnswer) in wrongAnswers.enumerated()
    where wrongAnswer.text != correctAnswer
      && !choices.contains(where: { $0.text == wrongAnswer.text })
    {
      let messageID =
        subject.messageIDs.indices.contains(index + 1) ? subject.messageIDs[index + 1] : nil
      choices.append((wrongAnswer.text, wrongAnswer.remark, messageID))
    }
    guard !choices.isEmpty else { return nil }
    choices = Array(choices.prefix(3))
    choices.insert(
      (correctAnswer, nil, subject.messageIDs.first),
      at: randomSource.integerBelow(choices.count + 1))
    var subject = subject
    subject.messageIDs = choices.compactMap(\.message)
    let correctIndex = choices.firstIndex { $0.remark == nil } ?? 0
    return QuizItem(
      kind: kind,
      question: QuizQuestion(
        premise.isEmpty ? text : "\(premise) \(text)", choices: choices.map(\.text)),
      solution: Solution(
        correctChoices: [correctIndex], choiceFeedback: choices.map(\.remark),
        because: answerExplanations),
      subject: subject)
  }
}
