import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `A session reopens as it was left` {
  static let situations = [
    "\\2gg%g", "cO", "cO   ", "cO   l", "cO0rO:play-answer 1\n  ", "2c3cO", "b7\nO ", "lll↓↓",
    "llllll2Q/", "lllN/", "lll↓M",
    "cOD", "lllllL", "lR↓↓", "cO␛", "cU2cT", ":open 2\n    ", ":open 30\n  ", "cOU3cOJ\n   ",
    "cOJ\n   2cO",
  ]

  private func screen(of model: Model) -> String {
    var copy = model
    copy.notice = nil
    copy.finishHistoryScans()
    // The footer also offers to return to other sessions, which are not saved.
    return draw(copy, HeadlessProgram.size).text.split(separator: "\n").dropLast().joined(
      separator: "\n")
  }

  @Test(arguments: situations) func `after save and after resume`(keys: String) throws {
    let folder = try LectureFolder()
    let program = try JournalledProgram()
    program.type(keys)
    let before = try #require(program.loop?.model)
    try program.stopAndResume()
    let resumed = try #require(program.loop?.model)
    program.type(folder.keys("save", "saved.pbft"))
    // A saved session is no part of a list, so its screen has the hints that a lecture leaves out.
    var outsideList = before
    outsideList.teachingAids.shownEntry = nil
    for (model, original) in [
      (resumed, before), (try folder.open("saved.pbft").model, outsideList),
    ] {
      #expect(screen(of: model) == screen(of: original))
      #expect(model.selection == before.selection)
    }
  }

  @Test func `resume restores the edited list, and the place that a digression returns to`() throws
  {
    let folder = try LectureFolder()
    let program = try JournalledProgram()
    program.type(
      ":open 3\n \"A note\"\n:open 4\n®cO" + folder.keys("open", "week9.pbft")
        + "   J↓x↓rMine\n<␛b7\nO")
    let before = try #require(program.loop?.model.parts)
    try program.stopAndResume()
    try program.stopAndResume()
    #expect(program.loop?.model.parts.lectureTitle == "Week 9")
    #expect(before.entries.count == 6 && before.bookmark?.inLesson.stopsReached == 3)
    #expect(program.loop?.model.parts.bookmark == before.bookmark)
  }

  @Test(arguments: Tab.allCases.map(\.stableName) + ["unknown"])
  func `numbers that do not fit leave the run as it is`(tab: String) throws {
    for number in [0, 1, 999, Int.max] {
      var program = try HeadlessProgram()
      program.type("\\2gg%g")
      var saved = ShownScreen(tab: tab, replica: ReplicaID(3))
      for detail in ShownScreen.Detail.allCases { saved.details[detail] = number }
      let before = program.model.history
      program.model.restore(saved)
      #expect(
        program.model.history.stepCount == before.stepCount
          && program.model.history.step == before.step)
      #expect(program.screen.text.contains("step"))
    }
  }
}
