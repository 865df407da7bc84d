import ArgumentParser
import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

/// The program's event loop and journals, without a terminal.
final class JournalledProgram {
  let home = NSTemporaryDirectory() + "pbftscope-" + UUID().uuidString
  let folder: StateFolder
  var loop: EventLoop?

  init() throws {
    folder = try #require(StateFolder(["XDG_STATE_HOME": home]))
    try startAfresh()
  }

  /// Starts the program without a file, and with the journals of its earlier runs.
  func startAfresh() throws {
    let run = try SessionFile.makeInitialRun(Configuration(scheme: .ideal), History.defaultLimit)
    let model = Model(history: run.history)
    start(
      EventLoop(
        model, on: run.scenario, journal: Journal(of: model, from: run, in: folder),
        maxSteps: History.defaultLimit))
  }

  deinit { try? FileManager.default.removeItem(atPath: home) }

  private func start(_ newLoop: EventLoop) {
    loop = newLoop
    loop?.loadDemoList()
    loop?.model.preferences.showsAnimations = false
    _ = loop?.model.update(.resize(HeadlessProgram.size))
  }

  func type(_ keys: String) {
    for (key, textGoesOn) in HeadlessProgram.keys(for: keys) {
      if textGoesOn, let echo = loop?.model.echoing(.key(key)) {
        loop?.model = echo
        continue
      }
      let effect = loop?.model.update(.key(key)) ?? UpdateEffect.none
      loop?.perform(effect)
      loop?.writeJournal()
    }
  }

  func quit() {
    loop?.autosaveBeforeExit()
    loop = nil
  }

  func resume(_ arguments: String...) throws {
    loop = nil
    let command = try Resume.parse(["--plain"] + arguments)
    start(
      try command.makeEventLoop(folder, History.defaultLimit, command.displayOptions.preferences()))
  }

  /// Stops without a last write, as SIGKILL does, and checks the session that `resume` opens.
  @discardableResult
  func stopAndResume() throws -> String {
    func text() throws -> String {
      try #require(loop.map { SessionFile.text(of: $0.model, on: $0.scenario) })
    }
    let (before, questions) = (try text(), loop?.model.history.branches.map(\.questions))
    let parts = loop?.model.parts.entries.map(\.part.scenario.text)
    try resume()
    #expect(try text() == before && loop?.model.history.branches.map(\.questions) == questions)
    #expect(loop?.model.parts.entries.map(\.part.scenario.text) == parts)
    return before
  }

  /// Puts a file in place of the journals' folder while `body` runs, which also stops the superuser.
  func withUnwritableJournals(_ body: () throws -> Void) throws {
    let files = FileManager.default
    try folder.create()
    try files.moveItem(atPath: folder.path, toPath: folder.path + "-aside")
    try "".write(toFile: folder.path, atomically: true, encoding: .utf8)
    try body()
    try files.removeItem(atPath: folder.path)
    try files.moveItem(atPath: folder.path + "-aside", toPath: folder.path)
  }

  func savedNotes() throws -> Set<String> {
    Set(
      try folder.journals.flatMap {
        try SessionFile.loadOrExit($0.path).history.branches.flatMap(\.notes).map(\.text)
      })
  }
}
