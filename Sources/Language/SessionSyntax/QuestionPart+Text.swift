internal import PBFT
package import Simulation

extension QuestionPart {
  package init(_ command: Command) { self.init(command.text, .command(command)) }

  /// Creates the part that asks about some of a cluster's settings.
  package init(_ settings: [Setting], of configuration: Configuration) {
    let text = configuration.text(of: settings)
    let size: Kind = .replicaCount(configuration.settings.cluster.replicaCount)
    self.init(text, settings == [.replicas] ? size : .settings(text))
  }

  /// Reads a question of which there is only the text, because it was saved or typed.
  package static func parts(reading words: String, in vocabulary: Vocabulary) -> [QuestionPart] {
    words.split(separator: separator).map(String.init).map {
      QuestionPart($0, kind(reading: $0, in: vocabulary))
    }
  }

  /// Released sessions contain these wordings, so none may be removed.
  private static func kind(reading text: String, in vocabulary: Vocabulary) -> Kind {
    if let command = try? Command(parsing: text, in: vocabulary) { return .command(command) }
    let size = text.wholeMatch(of: #/(\d+) replicas/#) ?? text.wholeMatch(of: #/n=(\d+)/#)
    if let size, let count = Int(size.1) { return .replicaCount(count) }
    if let match = text.prefixMatch(of: #/[\w-]+=[^:]+/#) { return .settings(String(match.output)) }
    if text.hasPrefix("without ") { return .missingRule }
    return text.starts(with: #/(lose|delay|hold|duplicate|repair) /#) ? .imperative : .clause
  }
}
