internal import ArgumentParser
internal import Export
internal import Language
internal import PBFT
internal import Platform
internal import Simulation

/// `pbftscope run FILE…`: plays pages without a screen.
struct Run: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Play pages without a screen, one after the other.",
    discussion: """
      Exit code 0 when every `expect` held, 1 when one did not, 2 for a mistake in a file. Each file is \
      played, whatever becomes of those before it.
      """)

  @Argument(
    help: "Pages of the language, or demos by their names.", completion: .page,
    transform: placeOfPage)
  var files: [String]

  @Flag(help: "Print one line per happening, in stable columns.")
  var plain = false

  @Option(help: "Write the trace, JSON Lines, to this file.", completion: .file())
  var trace: String?

  @Option(
    help: "The protocol of a `beside` scenario to trace: pbft, vr or paxos. Default: the first.",
    completion: .list(ReplicationProtocol.allCases.map(\.rawValue)))
  var traceProtocol: String?

  @Flag(help: "Play the control: every rule on, and `control` lines in place of `expect` lines.")
  var withRules = false

  @Option(help: "Rules to switch off from the start: join,back-off.", completion: .rule)
  var without: [String] = []

  @Option(
    help:
      "The most steps that all branches may have; a page that never goes back in time keeps none."
  )
  var historyLimit = History.ordinaryLimit

  func run() throws {
    let limit = try checkedLimit(historyLimit)
    guard trace == nil || files.count == 1 else {
      throw fail("--trace: a trace is of one page; expected one file, not \(files.count)")
    }
    guard trace != nil || traceProtocol == nil else {
      throw fail("--trace-protocol: no trace is being written; add --trace FILE")
    }
    var worst = ExitCode.success
    for file in files {
      do { try play(file, limit) } catch let code as ExitCode {
        if code.rawValue > worst.rawValue { worst = code }
      }
    }
    if worst != .success { throw worst }
  }

  private func play(_ file: String, _ limit: Int) throws {
    var script = try readScript(file)
    try script.configuration.takeAway(without)
    let tracedProtocol: ReplicationProtocol = try protocolToTrace(in: script, file)
    let traceFile = try trace.map { try NewFile($0, sparing: [file]) }
    // A trace that goes to stdout is alone there.
    var output = LineWriter(traceFile?.isStandardOutput == true ? STDERR_FILENO : STDOUT_FILENO)
    var player = Player(script, withRules: withRules, limit: limit, keepingPast: false)
    let configuration = player.history.world.configuration
    traceFile?.write(
      Trace.header(configuration.playing(tracedProtocol), program: PBFTScope.version) + "\n")
    // A trace is one line of time: of a page that goes back, the one on which it ends.
    let tracesAtOnce = !script.needsPast
    var letters = Letterer(configuration)
    var commented = 0
    let result = Result {
      try player.play { line, happenings in
        if plain, line.number != commented, let text = Self.comment(line.statement) {
          output.write("# \(text)")
        }
        commented = line.number
        for happening in happenings {
          if tracesAtOnce { traceFile?.write(Trace.line(happening) + "\n") }
          guard plain else { continue }
          letters.note(happening)
          output.write(letters.speaker.plain(happening))
        }
      }
    }
    // Of a page with a mistake there is no trace; of all others what is expected is told, whatever becomes of it.
    let traced = Result {
      guard let traceFile, case .success = result else { return }
      if !tracesAtOnce {
        var retelling = Retelling(try history(of: tracedProtocol, beside: player.history))
        while let happening = retelling.next() { traceFile.write(Trace.line(happening) + "\n") }
      }
      try traceFile.finishTelling()
    }
    for skipped in player.skipped {
      output.write(
        Standard.readable(
          "\(file): line \(skipped.line): `\(skipped.text)` skipped: \(skipped.failure ?? "")"))
    }
    for outcome in player.outcomes where !outcome.held {
      output.write(
        Standard.readable(
          "\(file): line \(outcome.line): `\(outcome.text)` failed: \(outcome.failure ?? "")"))
      for reason in outcome.reasons { output.write("  " + Standard.readable(reason)) }
    }
    for line in player.report.lines { output.write(Standard.readable("\(file): \(line)")) }
    if !player.held || (try? result.get()) == nil {
      for line in player.upgradeAdvice() { output.write(Standard.readable("\(file): \(line)")) }
    }
    if case .success = result {
      let held = player.outcomes.count(where: \.held)
      if withRules, player.outcomes.isEmpty {
        output.write("\(file): no `control` line expects anything")
      }
      output.write(
        "\(script.title ?? file)\(withRules ? ", with every rule" : ""): \(held) of \(player.outcomes.count) expectations held, "
          + "\(player.history.step) steps, \(Speaker.seconds(player.history.world.now))")
    }
    try output.finish()
    if case .failure(let error) = result { throw fail("\(file): \(error)") }
    try traced.get()
    guard player.held else { throw ExitCode(1) }
  }

  private func protocolToTrace(in script: Script, _ file: String) throws -> ReplicationProtocol {
    let all: [ReplicationProtocol] = [script.configuration.settings.protocol] + script.beside
    let names: String = all.map(\.rawValue).joined(separator: ", ")
    guard let traceProtocol else {
      if trace != nil, all.count > 1 {
        Standard.tell(
          "pbftscope: tracing \(all[0].rawValue); --trace-protocol selects one of \(names)")
      }
      return all[0]
    }
    guard let chosen = all.first(where: { $0.rawValue == traceProtocol.lowercased() }) else {
      throw fail("--trace-protocol \(traceProtocol): \(file) runs only \(names)")
    }
    return chosen
  }

  /// The run of a protocol that receives the same commands at the same times as `main`.
  private func history(of traced: ReplicationProtocol, beside main: History) throws -> History {
    guard traced != main.world.settings.protocol else { return main }
    var main: History = main
    main.seek(main.end)
    var mirror: Companion = Companion(of: traced, beside: main.world.configuration)
    mirror.follow(main)
    guard mirror.history.stepCount < mirror.history.limit else {
      throw fail(
        "--trace-protocol: \(traced.name) exceeds \(mirror.history.limit) steps; "
          + "run it alone, with `world protocol=\(traced.rawValue)`")
    }
    for skipped in mirror.foreign {
      Standard.tell(
        "pbftscope: \(traced.name) skips `\(skipped.command.text)`: \(skipped.refusal.reason)")
    }
    return mirror.history
  }

  /// What a line says besides what happens in it: its narration, or where in time it goes.
  private static func comment(_ statement: Script.Statement) -> String? {
    switch statement {
    case .say(let text): text
    case .time: statement.text
    case .lesson(.ask(let text)), .lesson(.free(let text)), .lesson(.task(let text)),
      .lesson(.reveal(let text?)):
      text
    case .command, .expect, .control, .stop, .lesson: nil
    }
  }
}
