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

@Suite(.serialized) struct `Lectures from random use` {
  static let questions = [
    "0c", "2c", "0e", "3d", "1u", "0r", "2c3c", "0cllll", "ll↓x", ":heal\n", "blose new\n",
    "bquor\n", "bold timest\n",
    "b5\n", "bbatch\n", "b3 rep\n", "bone-vote\n", "bmiddle\n", "bfalls behind\n",
    "bR1 crashes and R2 is slow\n",
    ":set auth=macs\n", ":set protocol=vr\n", "\\2gg%", "\\2gg%g↓g", "\\GGG%g", "\\1x2gg%",
    "3cll2chhh",
  ]
  static let otherActions = [
    "U", "U", "U", "®", "®", "n", "lll", "1cU", ":open 3\n    ", ":open 7\n   ",
    ":open exercises/9\n ", "J↑x", "J↓xU",
    "J↓<", "J↑↑>>", "JrA \"title\" #1\n", "J↑\n   ", "\"note\"\n",
  ]

  @Test(arguments: Seeds.sweep(1...60, keeping: [146, 165, 197]))
  func `the export passes check, and repeats each outcome in any order`(seed: UInt64) throws {
    var random = SplitMix64(seed)
    let folder = try LectureFolder()
    var program = try HeadlessProgram()
    var captions: [Int: String] = [:]
    var versions: [Int: StateHash] = [:]
    var typed = ""
    for index in 0..<12 {
      let asks = index.isMultiple(of: 2) || Int.random(in: 0..<4, using: &random) == 0
      let keys = try #require(
        (asks ? Self.questions : Self.otherActions).randomElement(using: &random))
      // A recording becomes the part of the question that follows it.
      let known = program.model.parts.entries.filter { !$0.isRecording }.map(\.id)
      program.type(keys)
      program.model.returnToTab()
      if asks { program.type("O") }
      typed += keys + (asks ? "O|" : "|")
      for new in program.model.parts.entries
      where asks && !known.contains(new.id) && !new.isRecording {
        captions[new.id] = program.caption
        versions[new.id] = new.part.scenario.key
      }
      program.model.returnToTab()
      program.model.isRunning = false
      program.model.cursor = ScreenSelection()
    }
    let context: Comment = "seed \(seed), keys \(typed.debugDescription)"
    let entries = program.model.parts.entries
    let output = program.enter("export \"\(folder.path)/new.pbft\"")
    let blocks = try folder.text(of: "new.pbft").split(separator: "\n\n").filter {
      $0.hasPrefix("part ")
    }
    try #require(blocks.count == entries.count, "\(output) \(context)")
    #expect(try folder.run("check new.pbft").contains("exit 0"), context)

    let shuffled = Array(zip(blocks, entries)).shuffled(using: &random)
    try folder.write("shuffled.pbft", shuffled.map(\.0).joined(separator: "\n"))
    var presenter = try folder.open("shuffled.pbft")
    #expect(presenter.titles == shuffled.map(\.1.part.title))
    var presented: [Int: String] = [:]
    presenter.present { presented[$0.place[0] - 1] = $0.caption ?? presented[$0.place[0] - 1] }
    for (index, (block, entry)) in shuffled.enumerated() {
      let hasNotes = entry.part.scenario.stopsAtNotes
      // A later note may have moved the moment at which the outcome is asked for.
      if hasNotes, versions[entry.id] != entry.part.scenario.key { continue }
      let isRuleDemo = entry.verdict == nil && !hasNotes && captions[entry.id] != nil
      let alsoPlaysDeletedQuestion = program.model.parts.partToPlay(entry) != entry.part
      // The one has its own narration, and the other the outcome of both questions.
      if isRuleDemo || alsoPlaysDeletedQuestion { continue }
      #expect(presented[index] == captions[entry.id], "\(block) \(context)")
    }
  }
}
