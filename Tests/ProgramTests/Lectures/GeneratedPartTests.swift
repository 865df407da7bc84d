import Cells
import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `The parts that questions become` {
  let folder: LectureFolder

  init() throws { folder = try LectureFolder() }

  @Test(arguments: [
    ("bthe backups cannot reach each other\nO", "The backups cannot reach each other"),
    (
      "bthe backups cannot reach each other\nObheal the network\nO",
      "The backups cannot reach each other. Then heal the network"
    ),
    ("bthe primary is down\nO0rO", "The primary is down. Then R0 restarts"),
    ("band what if R2 crashes\nO", "And what if R2 crashes?"),
    ("bwhat if R2 crashes\nO", "What if R2 crashes?"),
    ("bMACs replace signatures\nO", "MACs replace signatures"),
    ("bthe cluster has 7 replicas\n\nO", "The cluster has 7 replicas"),
  ])
  func `a typed sentence is the title, also in a saved session`(
    keys: String, title: String
  ) throws {
    var program = try HeadlessProgram()
    program.type(keys + folder.keys("save", "saved.pbft"))
    #expect(program.titles.last == title)
    #expect(try folder.open("saved.pbft").titles.last == title)
    #expect(try folder.export(&program).contains("part \(quoted(title))\n"))
  }

  @Test(arguments: [
    ("bthe primary equiv\nO", "the primary R0 proposes A to R1 R2 and B to R3"),
    ("bdelay R1>R2 500ms\nO", "the link from R1 to R2 is 500 ms slower"),
    (
      ":cut R1<>R2\n:cut R1<>R3\n:cut R2<>R3\nO:heal\nO",
      "3 links are cut, and the links work again"
    ),
    ("1c2d3u0eO", "R1 crashes, messages from R2 are delayed by 500 ms, and 2 more changes follow"),
  ])
  func `any other question has a short title`(keys: String, phrase: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    #expect(program.titles.last == "What if \(phrase)?")
  }

  @Test func `a sentence is not the title once a field has been changed`() throws {
    var program = try HeadlessProgram()
    program.type("bthe backup R2 crashes")
    program.press(.right)
    program.type("\nO")
    #expect(program.titles.count == 1 && program.titles[0].hasPrefix("What if"))
  }

  @Test(arguments: ["cO", "3cO2cO:parts delete 1\n", "bthe primary is down\nO"])
  func `a new title replaces all old words, also in next year's file`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    let original = try folder.export(&program, as: "original.pbft")
    var nextYear = try folder.open("original.pbft")
    program.type(":parts rename 1 \"Other\"\n:parts rename 1 \"Who notices?\"\n")
    nextYear.type(":parts rename 1 \"Who notices?\"\n")
    let renamed = try folder.export(&program, as: "renamed.pbft")
    #expect(renamed.contains("part \"Who notices?\"") && !renamed.contains(#/What if|is down/#))
    #expect(try folder.export(&nextYear, as: "next-year.pbft") == renamed)
    program.type(":parts undo\n:parts undo\n")
    #expect(try folder.export(&program) == original)
  }

  @Test(arguments: [
    ("bmiddle\nO", "run until prepared 1 at all correct\nwhat-if\ncrash R0"),
    ("bR1 crashes after it has prepared\nO", "run until R1 prepared 1\nwhat-if\ncrash R1"),
    (":run until R2 committed 1\ncO", "run until R2 executed 1\ncrash R0"),
    (":run 2s\ncO", "run 2s\ncrash R0"),
  ])
  func `a moment is written as its condition`(keys: String, lines: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    #expect(try folder.export(&program).contains(lines))
  }

  @Test func `a rule's demo is named, and plays with its narration`() throws {
    var program = try HeadlessProgram()
    program.type("bno commit\nO")
    let text = try folder.export(&program, as: "a.pbft")
    #expect(text.hasSuffix("\n\npart rules/committed \"What if there is no commit phase?\"\n"))
    let noted = program.note("Mine")
    try folder.expectStops(of: &program, for: ["Mine": noted], as: "b")
    program = try folder.open("a.pbft")
    program.type(" ")
    #expect(program.titles.count == 1 && program.screen.text.contains("No replica is faulty"))
  }

  @Test(arguments: [false, true])
  func `a follow-up whose question was deleted plays both`(isReopened: Bool) throws {
    var program = try HeadlessProgram()
    program.type("btwo byz\nObrepair\nO")
    if isReopened {
      _ = try folder.export(&program, as: "both.pbft")
      program = try folder.open("both.pbft")
    }
    func isSafeAtFirstStop(ofPart number: Int, in program: HeadlessProgram) -> Bool {
      var copy = program
      copy.type(":parts play \(number)\n ")
      return copy.model.world.gravestViolation == nil
    }
    #expect(!isSafeAtFirstStop(ofPart: 2, in: program))
    program.type(":parts delete 1\n")
    #expect(isSafeAtFirstStop(ofPart: 1, in: program))
    _ = try folder.export(&program)
    #expect(isSafeAtFirstStop(ofPart: 1, in: try folder.open("export.pbft")))
    program.type(":parts undo\n")
    #expect(!isSafeAtFirstStop(ofPart: 2, in: program))
  }

  @Test func `a range of parts is deleted and brought back at once`() throws {
    var program = try HeadlessProgram()
    program.type("0cOU1cOU2cOU3cOU")
    let titles = program.titles
    program.type("J↓↓ ↑")
    #expect(program.screen.text.contains("x deletes parts 2 to 3."))
    program.type("x")
    #expect(program.titles == [titles[0], titles[3]])
    program.type("U␛")
    #expect(program.titles == titles)
    #expect(program.enter("parts delete 3 to 5") == "there is no part 5; expected 1 to 4")
    #expect(program.enter("parts delete 1 to 3").hasPrefix("parts 1 to 3 are deleted"))
  }

  @Test(arguments: [
    ("2-primary-crash", "2-primary-crash.pbft"), ("2", "2.pbft"),
    ("rules/committed", "committed.pbft"),
  ])
  func `an export with the name of one of its lessons opens`(lesson: String, name: String) throws {
    var program = try HeadlessProgram()
    program.type(":open \(lesson)\n")
    _ = try folder.export(&program, as: name)
    #expect(try folder.open(name).titles == program.titles)
  }

  @Test func `a lesson whose file has gone is written in place, even under that file's name`()
    throws
  {
    var program = try folder.open("own.pbft")
    try FileManager.default.removeItem(atPath: folder.path + "/own.pbft")
    _ = try folder.export(&program, as: "own.pbft")
    #expect(try folder.open("own.pbft").titles == ["My lesson"])
  }

  @Test(
    arguments: Sweep.sample(Array(0..<((try? HeadlessProgram())?.model.menuQuestions.count ?? 1))))
  func `each question of the menu is exported, and shows its audience nothing for the operator`(
    index: Int
  ) throws {
    var program = try HeadlessProgram()
    guard program.askMenuQuestion(at: program.model.menuQuestions[index].index) else { return }
    program.type("O")
    guard let title = program.titles.first else { return }
    #expect(title.hasPrefix("What if ") && title.hasSuffix("?"))
    let text = try folder.export(&program)
    #expect(title.count <= 80 && !text.contains(#/\nstep \d/#), "\(text)")
    var presenter = try folder.open("export.pbft")
    presenter.present { $0.expectNothingForOperator() }
  }
}

extension HeadlessProgram {
  /// Checks the screen above the footer.
  func expectNothingForOperator() {
    let text = screen.text.split(separator: "\n").dropLast().joined(separator: "\n")
    #expect(!text.contains(#/type :|[Pp]ress \S+ (to|for)/#), "\(text)")
    for invariant in Invariant.allCases {
      let uses = [
        "VIOLATED \(invariant.name)", "\(invariant.name) is violated", "\(invariant.name) violated",
      ]
      #expect(!uses.contains(where: text.contains), "\(text)")
    }
  }
}
