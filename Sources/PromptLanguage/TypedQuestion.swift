package import Language
package import Simulation

/// The faults, the repairs or the cluster that the prompt reads in a line.
package struct TypedQuestion: Hashable, Sendable {
  /// The cluster to start before the commands are given; nil for the current one.
  package private(set) var configuration: Configuration?
  package private(set) var commands: [Command] = []

  /// Reads a line; nil if the prompt does not know it, or reads it as something else.
  ///
  /// - Throws: `LanguageError` if the prompt recognises the wording but rejects it.
  package init?(_ line: String, in context: PromptContext) throws(LanguageError) {
    var all: [PromptCommand] = []
    if ListItem(line, in: context) != nil || PromptCommand.parts(of: line).count > 1 {
      all = try PromptCommand.interpretInformalLine(
        line, rejectedWith: LanguageError(line: 1, column: 1, problem: "this is not a command"),
        in: context)
    } else {
      // This skips the search for corrections, which is too slow to follow every key.
      switch PromptInterpreter(line, in: context)?.outcome {
      case .commands(let commands): all = commands
      case .problem(let problem): throw problem
      case .unknown, nil: return nil
      }
    }
    for (index, command) in all.enumerated() {
      switch command {
      case .file(.world(let cluster)) where index == 0: configuration = cluster
      case .statement(.command(let command)): commands.append(command)
      default: return nil
      }
    }
    guard configuration != nil || all.contains(where: { $0.faultOrRepair != nil }) else {
      return nil
    }
  }
}
