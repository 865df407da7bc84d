internal import ArgumentParser
internal import FileFormats
internal import Language
internal import Platform

@main
struct PBFTScope: ParsableCommand {
  static let version: String = "0.4"

  /// The text of `--version`: the program's version and commit, and the versions of its file
  /// formats.
  static let fullVersion =
    "pbftscope \(version)" + (Embedded.commit.isEmpty ? "" : " (\(Embedded.commit))")
    + "; writes traces of version \(Trace.version) and sessions of version \(Session.currentFormatVersion)"

  static let configuration = CommandConfiguration(
    commandName: "pbftscope",
    abstract: "An interactive visualiser of Practical Byzantine Fault Tolerance (PBFT).",
    discussion: """
      Without arguments, pbftscope shows a simulated cluster of four replicas with one client request \
      in flight. Press Right to step, Space to run, ? for all keys and q to quit.

      A scenario is a text file of commands that drive the cluster. Demos are the built-in scenarios, \
      including lessons and exercises. A session is a saved run.

      EXAMPLES:
        pbftscope                        Start with four replicas
        pbftscope 1-normal-case          Open the first lesson
        pbftscope demos                  List all demos by topic
        pbftscope --world "n=7"          Start with seven replicas
        pbftscope run my-scenario.pbft   Check a scenario's expected results
        pbftscope export 2 -o run.html   Export a lesson as a web page
        pbftscope help open              Show the options of a subcommand
      """,
    version: fullVersion,
    groupedSubcommands: [
      CommandGroup(
        name: "Exploring",
        subcommands: [OpenCommand.self, Resume.self, DemosCommand.self, RulesCommand.self]),
      CommandGroup(
        name: "Teaching",
        subcommands: [
          QuizCommand.self, GradeCommand.self, CheckCommand.self, OutlineCommand.self,
          NotesCommand.self, ExportCommand.self,
        ]),
      CommandGroup(
        name: "Scripting",
        subcommands: [Run.self, Shot.self, Diff.self, SearchSubcommand.self, Soak.self]),
      CommandGroup(name: "Diagnostic", subcommands: [Doctor.self, Bench.self]),
    ],
    defaultSubcommand: OpenCommand.self)

  /// Parses the arguments and runs the command.
  ///
  /// On an error, the program exits with the right code even if it cannot print the error message.
  static func main() {
    StandardStreams.setUp()
    do {
      var command = try parseAsRoot()
      try command.run()
    } catch let fileError as FileError {
      Platform.exit(fail(fileError.message).rawValue)
    } catch {
      let code = exitCode(for: error)
      let text = fullMessage(for: error)
      // ArgumentParser delivers output such as `--help` and `--version` by throwing an error whose
      // exit code is zero. Print that output verbatim, because a shell may read it.
      if code.isSuccess,
        let problem = StandardStreams.writeUnescaped(text + "\n", on: STDOUT_FILENO)
      {
        Platform.exit(fail("stdout: the output is incomplete: \(problem)").rawValue)
      }
      if !code.isSuccess { StandardStreams.writeMessage(text) }
      Platform.exit(code.rawValue)
    }
  }
}
