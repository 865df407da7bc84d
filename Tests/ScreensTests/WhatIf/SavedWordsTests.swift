import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `What a session saves only as text is read back` {
  private func reloaded(_ history: History) throws -> History {
    let scenario = Scenario(configuration: history.world.configuration, lines: [])
    let text = SessionWriter.fileContents(
      scenario, history, reached: [], program: "0.8")
    return try SessionReader.read(text).history
  }

  @Test(arguments: ["", "protocol=vr", "auth=macs", "spare=1"])
  func `each line of the menu keeps its kind`(settings: String) throws {
    let model = try ScreenDriver(settings, "crash R1", "delay R2>* 1s").model
    let items = MenuCatalogue(.init(replica: ReplicaID(0)), in: model.questionContext).items
    #expect(items.count > 50)
    for item in items {
      let parts = item.questionParts(in: model.world)
      #expect(
        QuestionPart.parts(reading: parts.text, in: Vocabulary(model.world.configuration)) == parts)
    }
  }

  @Test func `a setting with a typed value keeps its kind`() throws {
    let context = try ScreenDriver("").model.questionContext
    let catalogue = MenuCatalogue(.init(replica: ReplicaID(0)), in: context)
    for item in Setting.allCases.map({ catalogue.item($0, "3") }) {
      let parts = [QuestionPart(item.title, item.titleKind)]
      #expect(QuestionPart.parts(reading: parts.text, in: Vocabulary()) == parts)
    }
  }

  @Test func `a long question is cut in the same way`() throws {
    var driver = try ScreenDriver("")
    for time in 101...120 { driver.command("delay R1>R2 \(time)ms") }
    let question = try #require(driver.model.history.latestQuestion)
    #expect(question.words.count == 250 && question.words.hasSuffix("..."))
    #expect(try reloaded(driver.model.history).latestQuestion == question)
  }

  @Test func `a branch knows who has named it`() throws {
    let history = try ScreenDriver(
      "", "crash R1", "undo-last", "goto 1", "crash R2", "goto 1", "crash R3", "name no-luck"
    ).model.history
    #expect(history.branches.map(\.name) == ["main", "no-crash-R1", "crash-R2", "no-luck"])
    #expect(history.branches.map(\.hasDefaultName) == [true, true, true, false])
    #expect(try reloaded(history).branches.map(\.hasDefaultName) == [true, true, true, false])
  }
}
