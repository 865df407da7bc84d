import Cells
import Language
import PBFT
import Scenarios
import Testing

@testable import Screens

@Suite struct `Answering questions in a lesson` {
  private func driver(_ lines: String) throws -> ScreenDriver {
    var driver = try ScreenDriver(
      lesson: Lesson(
        Scenario(parsing: "request alice append x a\n" + lines.replacing(";", with: "\n"))))
    driver.type(" ")
    return driver
  }

  @Test(arguments: ["", "run 1s"])
  func `typing "3" picks the choice whose text is "3", not the third choice`(
    _ commandBeforeAnswer: String
  )
    throws
  {
    var driver = try driver(
      #"ask "Quorum?";choice "3";choice "4";choice "5";\#(commandBeforeAnswer);answer quorum;reveal"#
    )
    driver.type("3")
    #expect(
      driver.model.activeQuiz?.response.guess == .choice(0)
        && driver.model.activeQuiz?.isRevealed == true)
  }

  @Test(arguments: [
    (["R0", "R1", "R2"], "1", 1), (["1", "12", "2"], "12\n", 1), (["1", "12", "2"], "1\n", 0),
    (["ab", "abb"], "abb\n", 1), (["1 PREPARE", "1 COMMIT"], "2", 1), (["2", "none"], "no\n", 1),
    (["Yes", "No, R1 waits"], "2", 1), (["n = 2", "n = 1"], "1", 1),
  ])
  func `a student can answer a multiple-choice question by typing a choice's text or number`(
    _ choices: [String], _ keys: String, _ expectedIndex: Int
  )
    throws
  {
    var driver = try driver(
      #"ask "Which?";"# + choices.map { "choice \"\($0)\" right;" }.joined() + "reveal")
    for key in keys { driver.press(key == "\n" ? .enter : .character(key)) }
    #expect(driver.model.activeQuiz?.response.guess == .choice(expectedIndex))
  }

  @Test func `an answer can be typed without opening the prompt first`() throws {
    var driver = try driver(#"ask "Who?";answer primary 1;reveal"#)
    driver.type("R1")
    driver.press(.enter)
    #expect(driver.model.activeQuiz?.response.guess == .value(.replica(ReplicaID(1))))
    #expect(driver.shows("✓ Answer: R1") && driver.model.tab == .cluster)
  }

  @Test(arguments: [
    "O = {1: A, 2: null}", "{n1 A, n2 null}", "1:A 2:null", "n = 1: a, n = 2: null", "1A 2 null",
  ])
  func `a student can write the set O of a NEW-VIEW in several notations`(
    _ text: String
  ) throws {
    let question = QuizQuestion("O?", answerKind: .proposals)
    #expect(
      question.text(of: try question.studentAnswer(parsing: text, in: Vocabulary())) == "1:A 2:null"
    )
    #expect(try question.studentAnswer(parsing: "{}", in: Vocabulary()) == .value(.proposals([])))
  }

  @Test func `the Space key starts and pauses playback in an exercise`() throws {
    var driver = try driver(#"task "Wait.";goal alice/1 accepted;solution run 1s"#)
    // The first press replaces the task with the goals.
    driver.type("   ")
    #expect(!driver.model.isRunning)
    driver.type(" ")
    _ = driver.measurePlaybackSeconds { _ in false }
    #expect(driver.model.hasSolvedTask)
  }

  @Test func `a list of sequence numbers can be chosen by its position or typed`() throws {
    let question = QuizQuestion(
      "?", choices: ["seq 1, seq 2", "seq 1, seq 2, seq 3, seq 4, seq 5", "seq 5", "nothing"])
    func answer(_ text: String) throws -> StudentAnswer {
      try question.studentAnswer(parsing: text, in: Vocabulary())
    }
    #expect(question.listedChoices[2] == "3) seq 5")
    for text in ["2", "1-5", "1 2 3 4 5", "seq 1 to 5", "{5, 1..4}"] {
      #expect(try answer(text) == .choice(1), "\(text)")
    }
    #expect(
      try ["1 and 2", "5", "seq 5", "nothing"].map(answer)
        == [0, 2, 2, 3].map(StudentAnswer.choice))
    #expect(try !Solution(correctChoices: [0, 1, 2, 3]).isCorrect(answer("1 2 3")))
    for text in ["1-", "-1", "5-1", "1-99999999999", "all"] {
      #expect(throws: LanguageError.self) { try answer(text) }
    }
  }
}
