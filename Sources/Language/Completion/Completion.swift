package import PBFT
package import Simulation

/// A suggested word for the end of a partly typed line, with its explanation.
package struct Completion: Hashable, Sendable {
  /// The complete word, including the part that has already been typed.
  package let text: String
  /// A short description of the word.
  package let explanation: String

  package init(_ text: String, _ explanation: String) {
    self.text = text
    self.explanation = explanation
  }
}

/// The names that completion can offer in the simulation's current state.
package struct CompletionContext: Sendable {
  /// A message in flight to one recipient.
  package struct InFlightMessage: Hashable, Sendable {
    /// The message's ID, which the user writes with a `#` prefix, as in `#31`.
    package let messageID: Int
    /// A summary of the message, such as `PREPARE R2>R3 v0 n1 A`.
    package let description: String

    package init(_ messageID: Int, _ description: String) {
      self.messageID = messageID
      self.description = description
    }
  }

  package var vocabulary: Vocabulary
  package var messages: [InFlightMessage]
  package var requests: [RequestName]
  /// The number of requests that have been given a short label (A, B and so on).
  package var requestLabelCount: Int
  /// The names of the timeline's branches.
  package var branchNames: [String]
  /// The scenarios that can be opened by name, each with its title.
  ///
  /// This is a function because the titles have to be read from files.
  package var scenarios: @Sendable () -> [Completion]
  /// The extra message types that the cluster's settings enable, beyond those of the basic
  /// protocol.
  package var optionalMessageKinds: [Message.Kind]

  package init(
    vocabulary: Vocabulary = Vocabulary(), messages: [InFlightMessage] = [],
    requests: [RequestName] = [], requestLabelCount: Int = 0, branchNames: [String] = [],
    scenarios: @autoclosure @escaping @Sendable () -> [Completion] = [],
    optionalMessageKinds: [Message.Kind] = []
  ) {
    self.vocabulary = vocabulary
    self.messages = messages
    self.requests = requests
    self.requestLabelCount = requestLabelCount
    self.branchNames = branchNames
    self.scenarios = scenarios
    self.optionalMessageKinds = optionalMessageKinds
  }
}

/// Returns every completion for the end of a partly typed line, in display order.
package func completions(for line: String, in context: CompletionContext) -> [Completion] {
  var words = line.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
  let endsWithBlank = line.isEmpty || line.hasSuffix(" ")
  var partialWord = endsWithBlank ? "" : words.popLast() ?? ""
  var openingParentheses = ""
  while partialWord.hasPrefix("(") {
    openingParentheses += "("
    partialWord.removeFirst()
  }
  if !openingParentheses.isEmpty { words.append("(") }
  words = words.flatMap(splittingParentheses)
  let completer = Completer(context: context, words: words, partialWord: partialWord)
  let prefix = partialWord.lowercased()
  return completer.candidates().filter { $0.text.lowercased().hasPrefix(prefix) }
    .map { Completion(openingParentheses + $0.text, $0.explanation) }
}

/// Splits a word's leading and trailing parentheses into words of their own.
private func splittingParentheses(_ word: String) -> [String] {
  var word = Substring(word)
  var leadingParentheses: [String] = []
  var trailingParentheses: [String] = []
  while word.hasPrefix("(") {
    leadingParentheses.append("(")
    word.removeFirst()
  }
  while word.hasSuffix(")") {
    trailingParentheses.append(")")
    word.removeLast()
  }
  return leadingParentheses + (word.isEmpty ? [] : [String(word)]) + trailingParentheses
}
