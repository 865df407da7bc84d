package import PBFT
package import Scenarios
internal import Search

/// A question that the cluster has made about one of its moments, with its answer.
package struct QuizItem: Hashable, Sendable {
  package let kind: QuizKind
  package let question: Question
  package let solution: Solution
  /// What it is about, so that the answer can be found in another way.
  package let subject: QuizSubject

  /// The choice that is right, counted from zero.
  package var right: Int { solution.right.first ?? 0 }
  package var answer: String { question.choices[right] }
}

/// What a quiz question is about; which properties are set depends on its kind.
package struct QuizSubject: Hashable, Sendable {
  package var replica: ReplicaID?
  package var sequence: SequenceNumber?
  package var view: View?
  package var client: ClientID?
  /// A number of replicas in a cluster.
  package var size: Int?
  /// Other replicas that play a part, in order.
  package var others: [ReplicaID] = []
  /// The copies of messages that can be chosen, by their numbers, in the order of the choices.
  package var messages: [Int] = []
  package var message: Message.Kind?
}

/// A quiz question under construction.
struct QuestionDraft {
  var subject = QuizSubject()
  /// What one must know to answer without seeing the screen.
  var given = ""
  var text = ""
  var right = ""
  /// Wrong answers, each with what is wrong about it; those that say what the right one says are left out.
  var wrong: [(text: String, remark: String)] = []
  var reasons: [String] = []

  mutating func add(_ text: String, _ misconception: Misconception) {
    wrong.append((text, misconception.remark))
  }

  mutating func add(_ text: String, _ remark: String) { wrong.append((text, remark)) }

  /// The question with its choices in random order; nil if no wrong answer is left.
  func item(_ kind: QuizKind, _ randomSource: inout RandomSource) -> QuizItem? {
    var choices: [(text: String, remark: String?, message: Int?)] = []
    for (place, wrong) in wrong.enumerated()
    where wrong.text != right && !choices.contains(where: { $0.text == wrong.text }) {
      let message = subject.messages.indices.contains(place + 1) ? subject.messages[place + 1] : nil
      choices.append((wrong.text, wrong.remark, message))
    }
    guard !choices.isEmpty else { return nil }
    choices = Array(choices.prefix(3))
    choices.insert((right, nil, subject.messages.first), at: randomSource.below(choices.count + 1))
    var subject = subject
    subject.messages = choices.compactMap(\.message)
    let place = choices.firstIndex { $0.remark == nil } ?? 0
    return QuizItem(
      kind: kind,
      question: Question(
        given.isEmpty ? text : "\(given) \(text)", choices: choices.map(\.text)),
      solution: Solution(
        right: [place], remarks: choices.map(\.remark), because: reasons),
      subject: subject)
  }
}
