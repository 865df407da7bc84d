import Foundation
import Scenarios
import Simulation
import SoakTest
import Teaching
import Testing

#if canImport(FoundationXML)
  import FoundationXML
#endif

@Suite struct `Exporting quizzes as printable sheets and question banks` {
  private static let items: [QuizItem] = {
    var items: [QuizItem] = []
    for seed in UInt64(1)...20 {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: 20)
      var quiz = Quiz(seed: seed)
      if let item = quiz.next(about: walk.world) { items.append(item) }
    }
    return items
  }()

  private func sheet(hasAnswerKey: Bool = true) -> QuizSheet {
    QuizSheet(title: "A <sheet> & \"more\"", items: Self.items, hasAnswerKey: hasAnswerKey)
  }

  @Test func `a quiz exported in Moodle's GIFT format marks only the correct answers as right`()
    throws
  {
    let text = sheet().files(.gift)[0].text
    // Moodle's GIFT syntax is `::title:: question { =right#feedback ~wrong#feedback }`.
    let pattern = #/::(?<name>[^\n]*?):: (?<question>[^\n]*) \{\n(?<answers>(?:  [=~][^\n]*\n)+)\}/#
    let questions = text.matches(of: pattern)
    #expect(questions.count == Self.items.count && questions.count > 15)
    for (match, item) in zip(questions, Self.items) {
      let answers = match.output.answers.split(separator: "\n").map { $0.dropFirst(2) }
      let correctAnswers = answers.filter { $0.hasPrefix("=") }
      #expect(correctAnswers.count == 1 && answers.count == item.question.choices.count)
      let answerText = correctAnswers[0].firstMatch(of: #/^=((?:\\.|[^#\\])*)#/#)?.output.1 ?? ""
      #expect(answerText.replacing(#/\\(.)/#) { $0.output.1 } == "[plain]" + item.answer)
    }
  }

  @Test(arguments: [QuizSheet.Format.moodle, .qti])
  func `the Moodle XML and QTI exports mark the right answer to each question`(
    format: QuizSheet.Format
  ) throws {
    let files = sheet().files(format)
    for file in files {
      let document = try XMLDocument(data: Data(file.text.utf8))
      #expect(document.rootElement() != nil)
    }
    if format == .qti {
      #expect(files.count == Self.items.count + 2)
      for (file, item) in zip(files.dropFirst(2), Self.items) {
        let document = try XMLDocument(data: Data(file.text.utf8))
        let correctChoiceLetter = try document.nodes(forXPath: "//*[local-name()='value']")[0]
          .stringValue
        let choice = try document.nodes(
          forXPath: "//*[@identifier='\(correctChoiceLetter ?? "")']")[0]
          .stringValue
        #expect(choice == item.answer)
      }
    } else {
      let document = try XMLDocument(data: Data(files[0].text.utf8))
      let correctAnswers = try document.nodes(forXPath: "//answer[@fraction='100']/text").map {
        $0.stringValue ?? ""
      }
      #expect(correctAnswers == Self.items.map(\.answer))
    }
  }

  @Test func `a quiz in QTI format gives a point for the right choice and feedback on wrong ones`()
    throws
  {
    for (file, item) in zip(sheet().files(.qti).dropFirst(2), Self.items) {
      let document = try XMLDocument(data: Data(file.text.utf8))
      func values(_ path: String) throws -> [String] {
        let path = path.replacing(#/\/(\w+)/#) { "/*[local-name()='\($0.output.1)']" }
        return try document.nodes(forXPath: path).map { $0.stringValue ?? "" }
      }
      for (index, letter) in zip(item.question.choices.indices, "abcd") {
        let outcomeXPath = "//responseIf[./match/baseValue='\(letter)']/setOutcomeValue"
        let score = try values("\(outcomeXPath)[@identifier='SCORE']")
        #expect(score == (index == item.correctIndex ? ["1"] : []))
        let feedback = try values("\(outcomeXPath)[@identifier='FEEDBACK']").flatMap {
          try values("//modalFeedback[@identifier='\($0)']")
        }
        #expect(feedback == [item.solution.choiceFeedback[index]].compactMap { $0 })
      }
      #expect(
        try values("//modalFeedback[@identifier='general']")
          == [item.solution.explanationTexts.joined(separator: "; ")])
    }
  }

  @Test func `a multi-line quiz title becomes a single comment line in Moodle's GIFT format`() {
    let text = QuizSheet(title: "a\n\n::b:: c {=d}", items: [], hasAnswerKey: false).files(.gift)[0]
      .text
    #expect(text == "// a\\n\\n::b:: c {=d}\n")
  }

  @Test(arguments: [QuizSheet.Format.markdown, .html])
  func `a printable sheet can be exported with or without the answer key`(format: QuizSheet.Format)
  {
    let (textWithKey, textWithoutKey) = (
      sheet().files(format)[0].text, sheet(hasAnswerKey: false).files(format)[0].text
    )
    #expect(textWithKey.contains("Key") && !textWithoutKey.contains("Key"))
    #expect(textWithKey.hasPrefix(textWithoutKey.prefix(200)))
    #expect(!textWithKey.contains("<sheet>"))
  }
}
