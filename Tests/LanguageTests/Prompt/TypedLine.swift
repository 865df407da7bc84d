import Language
import PromptLanguage
import PBFT
import Simulation
import Testing

/// Returns the history of a cluster in which alice has sent a request and the given commands have
/// run.
func clusterHistory(_ settings: String = "seed=1", after commands: [String] = []) throws -> History
{
  var history = History(try Configuration(parsing: settings, base: Configuration(scheme: .ideal)))
  let vocabulary = Vocabulary(history.world.configuration)
  for line in ["request alice append x a"] + commands {
    try history.perform(try Command(parsing: line, in: vocabulary))
  }
  return history
}

/// Translates a line as the prompt does, and returns the resulting commands in standard syntax,
/// separated by semicolons.
func canonicalCommands(_ line: String, in world: World) throws(LanguageError) -> String {
  do throws(LanguageError) {
    return try PromptCommand(parsing: line, in: Vocabulary(world.configuration)).text
  } catch {
    return try PromptCommand.interpretInformalLine(
      line, rejectedWith: error, in: PromptContext(world)
    )
    .map(\.text).joined(separator: "; ")
  }
}

/// Returns the error that the prompt gives for a line, and fails the test if the line is accepted.
func rejection(of line: String, in world: World) throws -> LanguageError {
  try #require(throws: LanguageError.self, "\(line)") { try canonicalCommands(line, in: world) }
}
