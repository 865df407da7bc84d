import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Language
@testable import Scenarios

/// Tests loading a session after the simulator's behaviour has changed.
///
/// To imitate a changed simulator, the tests run with one set of settings and write another to the
/// session file.
@Suite struct `Replaying a session after the simulator has changed` {
  private func play(_ scenario: String) throws -> History {
    var player = ScenarioPlayer(try Scenario(parsing: scenario))
    try player.play()
    return player.history
  }

  /// Returns a session file for `history` that looks as if an older simulator had saved it.
  ///
  /// The file declares the given `settings`, so replaying it can give a different run. Its
  /// checksums are valid.
  private func sessionText(_ history: History, settings: String) throws -> String {
    let scenario = try Scenario(parsing: "world \(settings)\nstop\n")
    var checksum = TextChecksum()
    return SessionWriter.fileContents(scenario, history, program: "0.1")
      .replacing("engine \(engineRevision)", with: "engine 0").split(separator: "\n").map { line in
        if line.hasPrefix("checksum") { return "checksum \(checksum.finishBlock())\n" }
        checksum.add(String(line))
        return line + "\n"
      }.joined()
  }

  @Test func `a replay reports where it diverges from the saved run and which commands it skipped`()
    throws
  {
    let history = try play(
      "request alice get x\nrun 1s\ncut R1<>R2\nheal\ndrop STATUS R1>R2\nnote \"lost\"\nstep\n")
    let session = try SessionReader.read(sessionText(history, settings: "without=reconnect"))
    #expect(
      session.report.lines.prefix(2) == [
        "branch main differs from the saved run, starting at step \(history.step - 2)",
        "the engine has changed from revision 0 to \(engineRevision), and the file is intact",
      ])
    #expect(session.report.skippedCommands.map(\.line.entry.text) == ["drop STATUS R1>R2", "step"])
    #expect(
      session.report.lines.contains {
        $0.hasPrefix("line 10: `drop STATUS R1>R2` no longer applies: ")
      })
    #expect(session.history.note(at: history.step - 1) == "lost")
    #expect(
      SessionWriter.fileContents(session.scenario, session.history, program: "0.1").contains(
        "\nskipped drop STATUS R1>R2\n"))
  }

  @Test func `a question stays with its commands when the replay has more steps`() throws {
    var history = try play("world without=reconnect\ncut R1<>R2\nheal\nrun 1s\ncrash R1\n")
    history.store(
      AskedQuestion([QuestionPart("\"down\" # é", .clause)], after: 3, upTo: 4, at: ReplicaID(1)))
    let loaded = try SessionReader.read(sessionText(history, settings: "")).history
    #expect(
      loaded.currentQuestion
        == AskedQuestion(
          [QuestionPart("\"down\" # é", .clause)], after: 5, upTo: 6, at: ReplicaID(1)))
  }

  @Test
  func `a user's note stays with its event when the replay has more steps than the saved run`()
    throws
  {
    let history = try play(
      "world without=reconnect\ncut R1<>R2\nheal\nrun 1s\ncrash R1\nnote \"down\"\nrestart R1\ngoto 4\ncrash R2\n"
    )
    let session = try SessionReader.read(sessionText(history, settings: ""))
    // In the replay, two extra STATUS messages arrive during `run 1s`, so the later steps shift by
    // two.
    #expect(
      session.history.branches.map(\.forkStep) == [0, 6] && session.history.note(at: 6) == "down")
    #expect(
      session.report.differences.map(\.steps) == [2...2] && session.report.skippedCommands.isEmpty)
  }

  @Test
  func `a replay matches the saved run if the events are equal, even if internal state differs`()
    throws
  {
    let history = try play("request alice get x\nrun 1s\n")
    let session = try SessionReader.read(sessionText(history, settings: "L=20"))
    #expect(
      session.history.world.stateHash != history.world.stateHash && session.report.lines == [])
  }

  @Test
  func `a replay that differs from the saved run still keeps the user's commands and notes`()
    throws
  {
    func commands(_ history: History) -> [[Command]] {
      history.branches.enumerated().map { index, branch in
        history.recordedActions(of: index, after: branch.forkStep, upTo: branch.end).compactMap {
          switch $0 {
          case .steps, .wait, .skipped(.step), .skipped(.run): nil
          case .command(let command), .skipped(let command): command
          }
        }
      }
    }
    var divergedReplayCount = 0
    for seed in Seeds.sweep(1...60) {
      var user = try RandomUser(seed: seed)
      for _ in 0..<80 { user.performRandomAction() }
      let savedHistory = user.history
      let text = try sessionText(
        savedHistory, settings: "clients=12 scheme=ideal latency=1ms..90ms T=700ms")
      let session = try SessionReader.read(text)
      let branches = session.history.branches
      #expect(branches.map(\.name) == savedHistory.branches.map(\.name), "PBFT_SEED=\(seed)")
      #expect(branches.map(\.parent) == savedHistory.branches.map(\.parent), "PBFT_SEED=\(seed)")
      #expect(
        branches.map { $0.notes.map(\.text) } == savedHistory.branches.map { $0.notes.map(\.text) },
        "PBFT_SEED=\(seed)")
      #expect(commands(session.history) == commands(savedHistory), "PBFT_SEED=\(seed)")
      let reloadedSession = try SessionReader.read(
        SessionWriter.fileContents(session.scenario, session.history, program: "0.1"))
      #expect(
        reloadedSession.report.lines == []
          && reloadedSession.history.world == session.history.world,
        "PBFT_SEED=\(seed)"
      )
      var player = ScenarioPlayer(try Scenario(parsing: text))
      try player.play()
      #expect(
        player.report.lines == session.report.lines
          && player.passed == session.report.matchesSavedRun,
        "PBFT_SEED=\(seed)")
      if !session.report.matchesSavedRun { divergedReplayCount += 1 }
    }
    #expect(divergedReplayCount > Sweep.threshold(20) || Seeds.fromEnvironment != nil)
  }

  @Test
  func `loading a session reports whether the file was edited, the simulator changed, or both`()
    throws
  {
    let history = try play("request alice get x\nstep 5\nnote \"calm\"\n")
    let text = SessionWriter.fileContents(Scenario(lines: []), history, program: "0.1")
    func report(_ text: String) throws -> [String] { try SessionReader.read(text).report.lines }
    #expect(try report("\u{FEFF}# mine\n\n" + text.replacing("\n", with: " \r\n")) == [])
    #expect(
      try report(text.replacing("calm", with: "palm")) == [
        "the file was edited or damaged in lines 4 to 8"
      ])
    let truncatedText = text.split(separator: "\n").dropLast(2).joined(separator: "\n") + "\n"
    #expect(
      try report(truncatedText) == ["the file was edited or truncated: no checksum follows line 4"])
    let problem = #expect(throws: SessionProblem.self) {
      try report(text.replacing("get x", with: "get y"))
    }
    #expect(
      problem?.description.contains("at step 1; the file was edited or damaged in lines 4 to 8")
        == true)
    let reportWithBothChanges = try report(
      sessionText(history, settings: "seed=2").replacing("calm", with: "palm"))
    #expect(
      reportWithBothChanges.contains {
        $0.contains("engine has changed") && $0.contains("edited or damaged")
      })
  }
}
