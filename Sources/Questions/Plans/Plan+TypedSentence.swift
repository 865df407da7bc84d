internal import Language
package import Simulation

/// Keeps the words with which the user has found an entry, so that they can name the question.
extension MenuItem.Plan {
  /// Returns the plan with the typed text, if that is a sentence.
  package func keeping(typedText: String, in world: World) -> Self {
    let text: String = typedText.trimmed
    guard Self.isSentence(text, in: world) else { return self }
    func named(_ question: PlannedQuestion) -> PlannedQuestion {
      var copy: PlannedQuestion = question
      copy.typedSentence = text
      return copy
    }
    var plan: Self = self
    plan.question = named(question)
    switch destination {
    case .newSession(.cluster(let configuration, let question)):
      plan.destination = .newSession(.cluster(configuration, named(question)))
    case .newSession(.demo(let path, let question)):
      plan.destination = .newSession(.demo(path: path, named(question)))
    case .newSession(.moreClients), .file, .thisSession: break
    }
    return plan
  }

  /// A sentence has at least three words, and is not a command.
  private static func isSentence(_ text: String, in world: World) -> Bool {
    let wordCount: Int = text.split(separator: " ").count
    guard wordCount >= 3, text.utf8.count <= AskedQuestion.maxTextLength else { return false }
    let hasSyntax: Bool = text.contains(where: "=<>|*;#".contains)
    return !hasSyntax && (try? Command(parsing: text, in: Vocabulary(world.configuration))) == nil
  }
}
