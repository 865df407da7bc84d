import Foundation
import Language
import PBFT
import Scenarios
import Screens
import Simulation
import Testing

@testable import pbftscope

@Suite struct `Sessions saved by an earlier release` {
  private static let releases = ((try? RepositoryFiles.entryNames(in: "Tests/Released")) ?? [])
    .filter {
      $0.allSatisfy(\.isHexDigit)
    }

  private static func files(_ subfolder: String) -> [String] {
    releases.map { "Tests/Released/\($0)/\(subfolder)" }.flatMap { folder in
      ((try? RepositoryFiles.entryNames(in: folder)) ?? []).map { "\(folder)/\($0)" }
    }
  }

  @Test(arguments: releases)
  func `replaying an old session reproduces the messages and executions of the original run`(
    release: String
  ) throws {
    let folder = "Tests/Released/\(release)"
    let replayResult = try Program.shell(
      "sh Tests/Released/record-events '\(Program.path)' \(folder)/sessions/*.pbft")
    let recordedLines = try RepositoryFiles.text(of: "\(folder)/events.txt").split(separator: "\n")
    #expect(recordedLines.count >= 8)
    #expect(
      Set(replayResult.output.split(separator: "\n")).symmetricDifference(recordedLines) == [])
  }

  @Test(arguments: files("sessions") + files("corrected"))
  func `old sessions load completely and migrate to the current format`(file: String) throws {
    let text = try RepositoryFiles.text(of: file)
    let oldSession = try SessionReader.read(text)
    #expect(
      oldSession.report.matchesSavedRun == file.contains("/sessions/"), "\(oldSession.report.lines)"
    )
    #expect(try oldSession.replayedLineCount == Scenario(parsing: text).session?.lines.count)
    let migratedSession = try SessionReader.read(
      SessionWriter.fileContents(
        oldSession.scenario, oldSession.history, reached: oldSession.reachedLessonStops,
        program: "test"))
    #expect(migratedSession.report.lines == [])
    #expect(
      migratedSession.history.world == oldSession.history.world
        && migratedSession.reachedLessonStops == oldSession.reachedLessonStops)
    #expect(migratedSession.history.branches.map(\.name) == oldSession.history.branches.map(\.name))
    #expect(migratedSession.history.branches.map(\.end) == oldSession.history.branches.map(\.end))
    #expect(
      migratedSession.history.branches.map(\.notes) == oldSession.history.branches.map(\.notes))
  }

  @Test(arguments: files("lectures"))
  func `an old lecture opens with all its parts`(file: String) throws {
    let partCount = try RepositoryFiles.text(of: file).split(separator: "\n").count {
      $0.hasPrefix("part ")
    }
    let path = RepositoryFiles.path(file)
    let check = try Program.shell("'\(Program.path)' check '\(path)'")
    #expect(check.status == 0, "\(check.output)")
    let list = try Program.shell("echo parts | '\(Program.path)' '\(path)' --plain --no-journal")
    #expect(list.output.contains("parts play \(partCount) "), "\(list.output)")
  }

  @Test(arguments: ["04df91ab", "9c0318d3"])
  func `the settings and the solved exercises are read whole`(release: String) throws {
    let folder = "Tests/Released/\(release)"
    let settings = DisplayPreferences(
      parsing: try RepositoryFiles.text(of: "\(folder)/settings/config"))
    #expect(settings.parseErrors == [] && settings.playbackSpeed == .slow)
    let state = StateFolder(path: RepositoryFiles.path("\(folder)/state"))
    #expect(
      SolvedExercisesFile(in: state).solvedExercises.fewestCommands == [
        "02-two-two-partition": 1, "10-prepare-at-one-replica": 2,
      ])
  }

  @Test
  func `an old session containing a network repair is loaded with its history and notes intact`()
    throws
  {
    let history = try read("4009fe6/sessions/heal-then-branch").history
    #expect(
      history.branches.map { "\($0.name) \($0.forkStep) \($0.end)" } == [
        "main 0 64", "no-heal 5 51",
      ])
    #expect(
      history.branches.flatMap(\.notes)
        == [Note(step: 61, text: "before"), Note(step: 51, text: "no link was touched here")])
  }

  // The rule `reconnect` makes replicas exchange STATUS messages when a link recovers. Each case
  // gives a session, and whether it must load with that rule disabled.
  @Test(arguments: [
    ("4009fe6/sessions/partition-heal", true), ("07f9d94/sessions/partition-heal", false),
    ("4009fe6/sessions/primary-restart", false), ("4009fe6/corrected/demo-stable-checkpoint", true),
  ])
  func `catch-up on reconnection is disabled if an old session must be replayed without it`(
    name: String, isOff: Bool
  ) throws {
    #expect(try read(name).history.world.rulesOff.contains(.reconnect) == isOff)
  }

  @Test func `a session of a starved run differs, and is not given an emulation`() throws {
    let session = try read("9f4c38ae/corrected/rotate-lone-replica")
    #expect(session.history.world.settings.emulatedRelease == nil)
    #expect(session.report.lines.contains { $0.contains("starting at step 702") })
    #expect(session.history.note(at: 484) == "R3 comes back")
  }

  @Test func `opening an old session always warns if its replay differs from the saved run`()
    throws
  {
    let scratch = try ScratchDirectory()
    let text = try RepositoryFiles.text(
      of: "Tests/Released/4009fe6/corrected/demo-stable-checkpoint.pbft")
    let path = try scratch.file(text)
    for (input, arguments, status) in [
      ("", "\(path) --plain", 0), ("request bob get x", "resume \(path) --plain", 0),
      ("load \"\(path)\"", "--plain", 0), ("", "run \(path)", 1), ("", "shot \(path)", 0),
    ] {
      let result = try Program.shell("(printf '\(input)' | '\(Program.path)' \(arguments))")
      #expect(result.status == status, "\(arguments)")
      #expect(result.output.contains("starting at a step between 1 and 500"), "\(arguments)")
      #expect(result.output.contains("format 1 does not record which"), "\(arguments)")
    }
    #expect(try scratch.text(of: "page.pbft") == text)
  }

  @Test(arguments: [
    "4009fe6/sessions/cut-heal", "4009fe6/sessions/cut", "07f9d94/sessions/vr-branches",
    "c716de72/sessions/client-fault", "c716de72/sessions/retried-transfer",
  ])
  func `resuming an old session changes its file only by appending to it`(
    name: String
  )
    throws
  {
    let scratch = try ScratchDirectory()
    let text = try RepositoryFiles.text(of: "Tests/Released/\(name).pbft")
    let path = try scratch.file(text)
    func fileTextAfterResuming(_ input: String) throws -> String {
      #expect(
        try Program.shell("(printf '\(input)' | '\(Program.path)' resume \(path) --plain)").status
          == 0)
      return try scratch.text(of: "page.pbft")
    }
    #expect(try fileTextAfterResuming("") == text)
    #expect(try fileTextAfterResuming("heal\nrun 1s\n").hasPrefix(text + "session 7 "))
    let session = try SessionReader.read(fileTextAfterResuming("crash R1\n"))
    #expect(session.report.matchesSavedRun && !session.report.lines.joined().contains("edited"))
    #expect(session.history.world.isCrashed(ReplicaID(1)))
  }

  @Test
  func `notes and history branches survive even if the replay differs from the saved run`()
    throws
  {
    // Changing the cluster size imitates a protocol fix that alters the replay.
    let text = try RepositoryFiles.text(of: "Tests/Released/07f9d94/sessions/vr-branches.pbft")
    let session = try SessionReader.read(text.replacing("n=5", with: "n=7"))
    #expect(session.history.branches.map(\.name) == ["main", "split"])
    #expect(session.history.note(at: session.history.end) == "healed")
    #expect(session.report.differences.first?.branchName == "main")
  }

  private func read(_ name: String) throws -> SessionReader.LoadedSession {
    try SessionReader.read(RepositoryFiles.text(of: "Tests/Released/\(name).pbft"))
  }
}
