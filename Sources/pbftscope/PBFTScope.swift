internal import ArgumentParser
internal import FileFormats
internal import Language
internal import Platform

@main
struct PBFTScope: ParsableCommand {
  static let version: String = "0.10"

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
      in flight. Press Right to step, Space to run, ? for help and q to quit.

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
    var status: ExitCode = .success
    do {
      var command: any ParsableCommand = try parseAsRoot()
      // The interactive subcommands show progress in their own way.
      if command is OpenCommand || command is Resume {
        try command.run()
      } else {
        try ProgressLine.showing(.inPlace) { try command.run() }
      }
    } catch { status = report(error) }
    DeferredTermination.finish()
    Platform.exit(status.rawValue)
  }

  /// Prints an error, with a hint if the command line is a common guess, and returns the exit code.
  private static func report(_ error: any Error) -> ExitCode {
    if let fileError = error as? FileError { return fail(fileError.message) }
    let (code, text): (ExitCode, String) = (exitCode(for: error), fullMessage(for: error))
    // ArgumentParser delivers output such as `--help` and `--version` by throwing an error whose
    // exit code is zero. Print that output verbatim, because a shell may read it.
    if code.isSuccess {
      return StandardStreams.writeUnescaped(text + "\n", on: STDOUT_FILENO)
        .map { fail("stdout: the output is incomplete: \($0)") } ?? code
    }
    StandardStreams.writeMessage(text)
    let suggestions: [String] = CommandLineSuggestions.commands(
      for: Array(CommandLine.arguments.dropFirst()))
    if !suggestions.isEmpty {
      StandardStreams.writeMessage(
        "Try " + suggestions.map { "`pbftscope \($0)`" }.joined(separator: " or "))
    }
    return code
  }
}
