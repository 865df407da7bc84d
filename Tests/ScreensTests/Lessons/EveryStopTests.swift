import Cells
import GoldenSupport
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Every stop of every lesson, also on a small screen` {
  private static let sizes = [(80, 24), (120, 36), (70, 20), (60, 18), (44, 16)]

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

  /// Presses Space through the pages of the current stop, and checks that they hold all its text,
  /// and that the first one shows what the stop points at.
  private func readStop(_ driver: inout ScreenDriver, _ context: String) throws -> Int {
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
      // The words for a small screen take several trial drawings, so all checks share them.
      var shown = driver
      shown.model = driver.model.withPointedWords
      if pageCount == 0 { expectPointedItemsAreVisible(shown, context) }
      let page = panelText(shown)
      #expect(choices.allSatisfy { page.contains($0.filter { $0 != " " }) }, "\(context): \(page)")
      #expect(isAnswered || page.hasSuffix(details), "\(context): \(page)")
      read += isAnswered ? page : String(page.dropLast(details.count))
      pageCount += 1
      guard case .move(.page) = driver.model.spaceJob else { break }
      #expect(shown.words(of: "footer").contains("space more"), "\(context)")
      driver.type(" ")
    }
    #expect(read == text + (isAnswered ? details : ""), "\(context)")
    return pageCount
  }

  private func expectPointedItemsAreVisible(_ driver: ScreenDriver, _ context: String) {
    let model = driver.model
    for target in model.currentLessonDisplay.highlights {
      #expect(
        model.invisibleItem(of: target) == nil, "\(context): \(target.text)\n\(driver.screenText)")
    }
  }

  /// Presses Space, which must lead to the stop with this index, and returns the count of its pages.
  private func goOnAndRead(_ stop: Int, _ driver: inout ScreenDriver, _ context: String) throws
    -> Int
  {
    driver.type(" ")
    driver.model.finishHistoryScans()
    try #require(driver.model.lesson?.reachedStops.count == stop + 1, "\(context)")
    #expect(driver.scene.followsScript, "\(context)")
    return try readStop(&driver, context)
  }

  /// The introduction has the most stops, and goes back in time.
  private static func lessons(offset: Int) throws -> [Scenario] {
    let kept = ["demos/0-introduction.pbft"]
    let others = Sweep.sample(try paths().filter { !kept.contains($0) }, offset: offset)
    return try (kept + others).map { try Scenario(parsing: Checkout.text(of: $0)) }
      + Sweep.sample(ScreenDriver.lectureParts(), offset: offset)
  }

  @Test(arguments: [sizes[0]] + Sweep.sample(sizes.dropFirst(), offset: 3))
  func `each stop shows what it points at, and its whole text, also after a crash and Space`(
    columns: Int, rows: Int
  ) throws {
    var (stopCount, pageCount) = (0, 0)
    for scenario in try Self.lessons(offset: rows) {
      let lesson = Lesson(scenario)
      var driver = try ScreenDriver(lesson: lesson)
      driver.resize(columns, rows)
      // A lesson that leaves out the diagram has a second place for the logs.
      var places: [Bool: Set<[Int]>] = [:]
      let stops = 0..<(lesson.taskStopIndex.map { $0 + 1 } ?? lesson.stopCount)
      let stopsAfterCrash = Sweep.sample(stops, offset: rows)
      for stop in stops {
        let context = "\(scenario.title ?? scenario.narrations(for: .screen)[0]), stop \(stop + 1)"
        if stopsAfterCrash.contains(stop) {
          var digression = driver
          // While a question is open, a letter may begin the answer.
          _ = digression.model.change { try? $0.perform(.crash) }
          digression.model.presentation.leaveScript()
          digression.model.presentation.turn(toPage: .max)
          _ = try goOnAndRead(stop, &digression, context + ", after a crash")
        }
        pageCount += try goOnAndRead(stop, &driver, context)
        stopCount += 1
        if driver.model.tab == .cluster, driver.scene.stopPicture == nil, rows >= 24,
          lesson.preview.value.lastSequence.number <= 5
        {
          let grid = driver.logGrid
          places[driver.scene.omits(.diagram), default: []].insert(
            [grid.columns[0].x, grid.columns[0].width] + grid.rows.map(\.y))
        }
      }
      #expect(
        places.values.allSatisfy { $0.count == 1 },
        "the logs move in \(scenario.title ?? "a part"): \(places)")
    }
    #expect(stopCount > Sweep.threshold(450))
    if columns >= 80 { #expect(pageCount == stopCount) }
    if columns < 60 { #expect(pageCount > stopCount) }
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
      driver.model.history.step == step && driver.words(of: "lesson").hasSuffix("to all."))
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
