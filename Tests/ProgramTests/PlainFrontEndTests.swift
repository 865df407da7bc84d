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

@Suite struct `Plain mode as a whole front end` {
  @Test func `lesson 0 describes only what its picture shows`() throws {
    var program = try HeadlessProgram()
    _ = program.enter("open 0")
    let text = (0..<4).map { _ in program.enter("") }.joined(separator: "\n")
    #expect(!text.contains(#/PREPARE|COMMIT|R[123]|primary|bob/#))
    #expect(text.contains("R0: x = a\nin flight: REPLY \"a\" from R0 to alice"))
    #expect(!program.enter("previous").contains("step"))
    #expect(program.enter("full", "previous", "").contains("COMMIT"))
  }

  @Test func `an answer obeys omit, and a wrong one is called wrong`() throws {
    var program = try HeadlessProgram()
    let text = program.enter("open 0", "", "", "", "", "", "", "", "", "", "1")
    #expect(text.contains("Your answer is wrong: One") && !text.contains("PREPARE"))
  }

  @Test func `a stop names the command for what it points at`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("open 3", "").contains(#/to look, type .*`network`/#))
  }

  @Test func `steps do not give away the votes that a question asks for`() throws {
    var program = try HeadlessProgram()
    let text = program.enter("open 9", "")
    #expect(text.contains("step 9,") && !text.contains("needed"))
  }

  @Test func `no built-in text names a key`() throws {
    let demos = try HeadlessProgram().model.scenarioLibrary.demos.filter {
      [.lesson, .exercise, .rule].contains($0.kind)
    }
    #expect(demos.count > 150)
    for demo in demos {
      let scenario = try readScenario(demo.path)
      let others: [String] = scenario.statements.compactMap {
        switch $0 {
        case .lesson(.hint(let text)), .lesson(.conditionalText(_, let text)): text
        default: nil
        }
      }
      for text in scenario.narrations(for: .plainMode) + others {
        #expect(!text.contains(#/\b[pP]ress\b|[↑↓►●○]/#), "\(demo.name)")
      }
    }
  }

  @Test(arguments: 0...4)
  func `a lesson can be played to its end with the commands that it prints`(number: Int) throws {
    var program = try HeadlessProgram()
    var text = program.enter("open \(number)")
    for _ in 0..<50 where !text.contains("the lesson is over") {
      text = program.enter("")
      guard let hints = program.model.lesson?.assignmentProgress?.attempt.assignment.hints else {
        continue
      }
      let advice = text + hints.map { _ in program.enter("hint") }.joined()
      for match in advice.matches(of: #/`([^`]+)`/#) { _ = program.enter(String(match.1)) }
      #expect(try #require(program.model.lesson?.assignmentProgress).attempt.isSolved)
    }
    #expect(text.contains("the lesson is over"))
  }

  @Test func `undo-last undoes a repair, and redo brings it back`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("crash R1", "restart R1", "undo-last").hasPrefix("undid `restart R1`"))
    #expect(program.model.world.isCrashed(ReplicaID(1)))
    _ = program.enter("redo")
    #expect(program.commands.last == "restart R1")
  }

  @Test func `play-choice gives a request its other fate`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("play-choice").hasPrefix("no other choice"))
    #expect(program.enter("advance R2 prepared 1", "end-view", "outcome").contains("A keeps seq 1"))
    #expect(program.enter("view-change").contains("\nplay-choice"))
    #expect(program.enter("play-choice 2").hasPrefix("no other choice"))
    #expect(program.enter("play-choice 1").contains("R1 uses the VIEW-CHANGEs of R0, R1 and R3"))
    #expect(program.enter("outcome").contains("A is left out"))
  }

  @Test func `a fault can happen during the last question`() throws {
    var program = try HeadlessProgram()
    let line = "what-if R2 crashes during the last question"
    #expect(program.enter(line).hasPrefix("nothing was applied"))
    #expect(program.enter("crash R1", "outcome", line, "outcome").contains("alice is left waiting"))
  }

  @Test func `reload keeps the place in a lecture`() throws {
    let folder = try LectureFolder()
    var program = try HeadlessProgram()
    _ = program.enter("open \(folder.path)/week9.pbft", "", "")
    try folder.write("own.pbft", LectureFolder.lesson.replacing("Text 2", with: "Edited"))
    #expect(program.enter("reload").contains("stop 2 of 5: Edited."))
  }
}
