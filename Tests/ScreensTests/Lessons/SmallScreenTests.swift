import Cells
import GoldenSupport
import Language
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Lessons on a small screen` {
  private static let sizes = [(80, 24), (70, 20), (60, 18), (44, 16)]

  private static func paths() throws -> [String] {
    try ["demos", "demos/exercises"].flatMap { folder in
      try Checkout.fileNames(in: folder).filter { $0.hasSuffix(".pbft") }.map { "\(folder)/\($0)" }
    }
  }

  /// Returns the panel's text without its bar, its counter, its arrow and any spaces.
  private func panelText(_ driver: ScreenDriver) -> String {
    let counter = driver.scene.narration?.progressLabel ?? ""
    let text = driver.lines(of: "lesson").map { $0.dropFirst().replacing(#/▼$/#, with: "") }
      .joined()
    return String(text.filter { $0 != " " }.trimmingPrefix(counter))
  }

  /// Presses Space through the pages of the current stop, and checks that they hold all its text.
  private func readStop(_ driver: inout ScreenDriver, _ context: String) throws -> Int {
    driver.model.notice = nil
    let scene = driver.scene
    let drawing = LessonDrawing(scene: scene)
    let details = drawing.questionOrAssignmentLines(width: 10_000).map(\.text).joined().filter {
      $0 != " "
    }
    let text = try #require(scene.narration).text.filter { $0 != " " }
    let isAnswered = scene.activeQuiz?.isRevealed ?? false
    let choices = isAnswered ? [] : scene.activeQuiz?.question.choices ?? []
    var (read, pageCount) = ("", 0)
    while true {
      let page = panelText(driver)
      #expect(choices.allSatisfy { page.contains($0.filter { $0 != " " }) }, "\(context): \(page)")
      #expect(isAnswered || page.hasSuffix(details), "\(context): \(page)")
      read += isAnswered ? page : String(page.dropLast(details.count))
      pageCount += 1
      guard case .move(.page) = driver.model.spaceJob else { break }
      #expect(driver.words(of: "footer").contains("space more"), "\(context)")
      driver.type(" ")
    }
    #expect(read == text + (isAnswered ? details : ""), "\(context)")
    return pageCount
  }

  @Test(arguments: sizes)
  func `all text and every choice of every stop can be reached`(columns: Int, rows: Int) throws {
    var (stopCount, pageCount) = (0, 0)
    // The introduction has the most stops, and only lesson 32 has one that takes two pages at 70x20.
    let kept = ["demos/0-introduction.pbft", "demos/32-byzantine-fault-compared.pbft"]
    let others = try Self.paths().filter { !kept.contains($0) }
    for path in kept + Sweep.sample(others, offset: rows) {
      var driver = try ScreenDriver.demo(path)
      driver.resize(columns, rows)
      let lesson = try #require(driver.model.lesson)
      for stop in 0..<(lesson.taskStopIndex.map { $0 + 1 } ?? lesson.stopCount) {
        driver.type(" ")
        try #require(
          driver.model.lesson?.reachedStops.count == stop + 1, "\(path) stop \(stop + 1)")
        pageCount += try readStop(&driver, "\(path) stop \(stop + 1)")
        stopCount += 1
      }
    }
    #expect(stopCount > Sweep.threshold(450))
    #expect((pageCount > stopCount) == (columns < 80))
  }

  @Test func `the smallest screen shows all three choices of a long question`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    driver.resize(44, 16)
    #expect(driver.model.playLesson(to: 10) == nil)
    driver.expect(
      "1) R1 could not", "2) alice would not have retransmitted C", "3) All replicas had prepared C"
    )
  }

  @Test func `Backspace and the keys of a presenter turn the pages too`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    driver.resize(44, 16)
    #expect(driver.model.playLesson(to: 5) == nil)
    let (step, firstPage) = (driver.model.history.step, driver.words(of: "lesson"))
    driver.press(.pageDown)
    #expect(
      driver.model.history.step == step && driver.words(of: "lesson").hasSuffix("C to all. ▌ ▌"))
    driver.press(.backspace)
    #expect(driver.model.history.step == step && driver.words(of: "lesson") == firstPage)
    driver.press(.backspace)
    #expect(driver.model.history.step < step)
  }

  @Test func `choices that are taller than the screen are divided, and reported`() throws {
    let choices = (1...8).map {
      "choice \"Choice \($0) is so long that it needs a second row here\""
    }
    let text = (["ask \"Which?\""] + choices + ["choice \"None\" right", "reveal"])
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: text.joined(separator: "\n"))))
    driver.resize(44, 16)
    var checked = driver.model
    #expect(
      checked.dryRunLesson().problems.map(\.text) == [
        "the choices or goals of this stop do not fit at 44x16; shorten them"
      ])
    driver.type("  ")
    driver.expect("9) None")
  }
}
