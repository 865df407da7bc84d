import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing
import TmuxSupport

@testable import Screens
@testable import pbftscope

@Suite struct `Regular view changes on the screen` {
  private func speaksOfFailure(_ text: String) -> Bool {
    text.contains(#/timed out|\d times out[,. ](?!in)|1 time out|[fF]ail|abandon|are tried/#)
  }

  @Test(arguments: ["", "auth=macs"])
  func `no tab, event or round speaks of a failure`(settings: String) throws {
    var program = try HeadlessProgram(world: "rotate=2s " + settings)
    program.type(":run 2s\n")
    var texts: [String] = []
    while program.model.world.now < Instant.start + .milliseconds(2_600) {
      program.type("l")
      for keys in ["", "V", "L", "D", "y"] where program.model.history.step % 3 == 0 {
        var copy = program
        copy.type(keys)
        texts.append(copy.screen.text)
      }
    }
    texts += ["view-change", "outcome", "why", "play-answer"].map { program.enter($0) }
    texts += (0..<12).map { _ in program.enter("") }
    #expect(texts.filter(speaksOfFailure) == [])
    #expect(texts.contains { $0.contains("scheduled") })
    #expect(texts.contains { $0.contains("the regular change to view 1") })
  }

  @Test(arguments: [
    ("crash R3", "and a regular view change then leads to view 1. R3 is down."),
    ("step", "in view 0, and a regular view change then leads to view 1."),
    ("crash R1", "and the cluster then moves to view 2. R1 is down."),
    ("crash R0", "in view 1. The primary R0 crashes before proposing A. alice resends"),
    (
      "end-view",
      "by hand. R1 takes over with 3 VIEW-CHANGEs."
    ),
    ("load 300ms; run 2400ms", "in view 1. At 2.32 s, R0 starts a regular view change.\n"),
  ])
  func `an outcome distinguishes regular changes from failures`(commands: String, text: String)
    throws
  {
    var program = try HeadlessProgram(world: "rotate=2s")
    #expect(program.enter(commands, "outcome").contains(text))
  }

  @Test(arguments: ["rotate", "regular view changes", "the primary rotates", "periodic"])
  func `the menu offers it`(words: String) throws {
    var program = try HeadlessProgram()
    program.type("b\(words)\n")
    #expect(program.model.world.settings.rotationInterval == .seconds(2))
    #expect(program.model.world.rulesOff.isEmpty)
  }

  @Test(arguments: [
    ("world protocol=vr rotate=2s", "VR has no rotate setting"),
    ("world protocol=paxos rotate=2s", "implemented only for PBFT"),
    ("world rotate=0s", "expected 1 ms to 3600 s, or off"),
    ("rotate 2s", "try `world rotate=2s`"),
    ("fire R1 rotate", "R1 has no rotate timer"),
  ])
  func `an impossible use is refused`(line: String, error: String) throws {
    var program = try HeadlessProgram()
    #expect(program.enter(line).contains(error))
  }

  @Test func `a session and a lecture keep the setting`() throws {
    let folder = try LectureFolder()
    var program = try HeadlessProgram(world: "rotate=2s")
    program.type(
      "1cO" + folder.keys("save", "session.pbft") + folder.keys("export", "own-lecture.pbft"))
    #expect(try folder.open("session.pbft").model.world.stateHash == program.model.world.stateHash)
    var lecture = try folder.open("own-lecture.pbft")
    lecture.present()
    #expect(try #require(lecture.caption).contains("then moves to view 2"))
  }

  @Test func `the rotation timer survives an undo`() throws {
    var program = try HeadlessProgram(world: "rotate=2s")
    program.type(":run 1s\ncU")
    #expect(program.enter("run 10s").contains("R0 is due for a regular view change"))
    #expect(program.model.world.replicas.map(\.view) == Array(repeating: View(1), count: 4))
  }
}
