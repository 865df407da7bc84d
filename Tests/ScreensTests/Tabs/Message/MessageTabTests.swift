import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

/// Tests of the Message tab.
@Suite struct MessageTabTests {
  static let sizes = [(64, 20), (80, 24), (100, 28), (160, 45)]

  private func expectGoldenScreens(_ driver: ScreenDriver, _ name: String) throws {
    for (columns, rows) in Self.sizes.dropLast() {
      try expectGolden(driver.render(columns, rows), "\(name)-\(columns)x\(rows)")
    }
  }

  /// Returns a driver that shows an equivocating primary's PRE-PREPARE on the Message tab.
  static func driverShowingEquivocation() throws -> ScreenDriver {
    var driver = try ScreenDriver(request: false)
    driver.command("equivocate R0")
    driver.command("request alice append x a")
    driver.command("request bob append x b")
    driver.press(.right, .right)
    try driver.openFirstMessage(.prePrepare)
    return driver
  }

  /// Returns a driver that shows the NEW-VIEW for view 1 on the Message tab.
  static func driverShowingNewView() throws -> ScreenDriver {
    var driver = try ScreenshotState.changing.driver()
    try driver.step { $0.inFlight.contains { $0.message.kind == .newView } }
    try driver.openFirstMessage(.newView)
    return driver
  }

  /// Returns a driver that shows an in-flight COMMIT that R3 forged in R2's name.
  static func driverShowingForgedCommit() throws -> ScreenDriver {
    var driver = try ScreenshotState.request.driver()
    driver.command("forge R3>R1 as R2 COMMIT v0 n1 a")
    try driver.openMessage(driver.model.world.copiesSent)
    return driver
  }

  @Test func `the Message tab shows both versions of an equivocating primary's PRE-PREPARE`() throws
  {
    var driver = try Self.driverShowingEquivocation()
    #expect(driver.shows("2 versions") && driver.shows("digest A") && driver.shows("digest B"))
    try expectGoldenScreens(driver, "message-equivocation")
    driver.press(.character("i"))
    let asciiScreen = driver.render(80, 24)
    #expect(asciiScreen.isASCII)
    try expectGolden(asciiScreen, "message-equivocation-80x24-ascii")
    // Select the conflicting PRE-PREPARE. The tab lists each field in which it differs from the
    // other version.
    driver.press(.character("i"), .down, .down)
    let text = driver.render(160, 45).text
    #expect(text.contains("≠ d digest: B here, but A for R1, R2"), "\(text)")
  }

  @Test func `the Message tab expands a NEW-VIEW's sets V and O, and scrolls through them`() throws
  {
    var driver = try Self.driverShowingNewView()
    let text = driver.render(160, 60).text
    #expect(text.contains("NEW-VIEW, v+1=1") && text.contains(#/V (R\d) +\1's VIEW-CHANGE/#))
    #expect(text.contains("PRE-PREPARE from R0, PREPAREs from"), "\(text)")
    try expectGoldenScreens(driver, "message-new-view")
    driver.resize(80, 24)
    driver.press(.tab)
    let screenAtTop = driver.text
    driver.press(.down, times: 300)
    #expect(driver.text != screenAtTop)
    let screenAtBottom = driver.text
    driver.press(.down)
    #expect(driver.text == screenAtBottom)
    driver.press(.up)
    #expect(driver.text != screenAtBottom, "one up from the end is seen")
  }

  @Test func `the Message tab explains why a forged COMMIT is rejected`() throws {
    var driver = try Self.driverShowingForgedCommit()
    #expect(driver.shows("R1 would reject it now"))
    #expect(driver.shows("posing as R2"))
    driver.press(.character("g"))
    #expect(driver.shows("rejected by rule authentic"))
    let text = driver.render(300, 60).text
    #expect(
      text.contains("R1 rejects it")
        && text.contains("not signed with the named sender's key"))
    #expect(text.contains("The message claims to come from R2, but it is signed with R3's key"))
    try expectGoldenScreens(driver, "message-forged")
  }

  @Test func `the Message tab updates as soon as the user alters the message`() throws {
    var driver = try ScreenDriver()
    driver.press(.right)
    try driver.openFirstMessage(.prePrepare)
    let id = try #require(driver.model.messageTab.messageID)
    driver.press(.enter, .enter)
    #expect(
      driver.shows("Alter #\(id), in flight to R")
        && driver.shows("R0 is correct, so its messages cannot be altered"))
    // The only alteration allowed for a correct replica's message is `corrupt`, so the prompt
    // suggests it.
    #expect(driver.shows(": alter #\(id) corrupt"))
    driver.press(.escape)
    driver.command("misbehave R0 by-hand")
    driver.press(.enter, .enter)
    for words in ["view 1", "n 2", "digest bogus", "sender R1", "drop", "repeat 500ms", "stale"] {
      #expect(driver.render(80, 40).text.contains(" \(words) "), "\(words)")
    }
    driver.press(.down)
    #expect(driver.shows(": alter #\(id) n 2"))
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys)
    #expect(
      driver.model.world.inFlight.first { $0.id == id }?.message.sequence == SequenceNumber(2))
    #expect(driver.shows("seq 2") && driver.shows("altered") && driver.shows("2 versions"))
    #expect(driver.shows("This copy was altered by hand (n 2)"))
    // Edit the suggested command to use another value.
    driver.press(.enter, .enter, .character(":"))
    #expect(driver.shows(": alter #\(id) view 1_"))
    driver.press(.backspace)
    driver.type("3")
    driver.press(.enter)
    #expect(driver.model.world.inFlight.first { $0.id == id }?.message.view == View(3))
    #expect(driver.model.tab == .message)
  }

  @Test
  func `the displayed message can be held, dropped or delivered only while it is in flight`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.right)
    try driver.openFirstMessage(.prePrepare)
    driver.press(.down)
    let id = try #require(driver.model.messageTab.messageID)
    driver.press(.character("w"))
    #expect(driver.model.world.inFlight.first { $0.id == id }?.isHeld == true)
    #expect(driver.shows("held back until released"))
    driver.press(.character("w"), .character("x"))
    #expect(!driver.model.world.inFlight.contains { $0.id == id })
    #expect(driver.shows("lost") && driver.text.containsWords("a command dropped it"))
    for key in ["x", "g", "w"] {
      let step = driver.model.history.step
      driver.press(.character(Character(key)))
      #expect(driver.shows("#\(id) was lost at"))
      #expect(driver.model.history.step == step)
    }
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys && driver.shows("#\(id) was lost at"))
  }

  @Test
  func `the Up and Down keys move through all messages in the order they were sent`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("M"))
    driver.press(.up, times: 200)
    #expect(
      driver.model.messageTab.messageID == 1 && driver.shows("no message was sent before this one"))
    var ids = [1]
    while driver.model.notice == nil || ids.count == 1 {
      driver.press(.down)
      if let id = driver.model.messageTab.messageID, id != ids.last { ids.append(id) }
    }
    #expect(ids == Array(1...driver.model.world.copiesSent))
    #expect(driver.shows("no message has been sent after this one"))
  }

  @Test
  func `after rewinding, the user can jump to the step at which the displayed message is sent`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.down, .character("M"))
    let id = try #require(driver.model.messageTab.messageID)
    driver.press(.home)
    #expect(driver.shows("#\(id) has not been sent yet."))
    #expect(driver.shows("The message is sent at step"))
    driver.press(.enter, .enter)
    #expect(driver.shows("#\(id) to R"))
    driver.press(.left)
    #expect(driver.shows("#\(id) has not been sent yet."))
  }

  @Test
  func `the M key opens the Message tab, and Esc returns to the previous tab`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    for tabLetter in ["R", "T", "C"] {
      driver.press(.character(Character(tabLetter)))
      let previousTab = driver.model.tab
      driver.press(.character("M"))
      #expect(driver.model.tab == .message)
      driver.press(.escape)
      #expect(driver.model.tab == previousTab)
    }
    driver.press(.down, .down)
    let selectedID = driver.model.cursor.selectedMessageID
    driver.press(.character("M"))
    #expect(driver.model.messageTab.messageID == selectedID)
    while !driver.model.world.inFlight.isEmpty { driver.press(.right) }
    driver.press(.escape, .character("M"))
    #expect(driver.shows("arrived") && driver.model.messageTab.messageID != nil)
    var driverWithoutMessages = try ScreenDriver(request: false)
    driverWithoutMessages.press(.character("M"))
    #expect(driverWithoutMessages.shows("No message has been sent yet"))
    driverWithoutMessages.press(.enter, .down, .tab)
    driverWithoutMessages.press(.character("n"))
    #expect(driverWithoutMessages.shows("t=1, c=alice"))
  }

  @Test
  func `a message can be selected and altered with mouse clicks`() throws {
    for (columns, rows) in Self.sizes {
      var driver = try ScreenDriver()
      driver.resize(columns, rows)
      driver.press(.right)
      try driver.openFirstMessage(.prePrepare)
      let firstID = try #require(driver.model.messageTab.messageID)
      for id in [firstID + 2, firstID + 1, firstID] {
        driver.click(try #require(driver.firstPosition(of: "#\(id) ", below: 2)))
        #expect(driver.model.messageTab.messageID == id, "\(columns)x\(rows)")
      }
      guard columns == 160 else { continue }
      driver.click(try #require(driver.firstPosition(of: "Enter corrupts this copy", below: 2)))
      #expect(driver.shows("Alter #\(firstID)"))
      driver.click(try #require(driver.firstPosition(of: "view 1", below: 2)))
      #expect(driver.render(160, 45).text.contains(": alter #\(firstID) view 1"))
      driver.click(try #require(driver.firstPosition(of: "corrupt ", below: 2)))
      driver.click(try #require(driver.firstPosition(of: "corrupt ", below: 2)))
      #expect(
        driver.model.world.inFlight.first { $0.id == firstID }?.message.isFromClaimedSender == false
      )
    }
  }
}

fileprivate extension ScreenDriver {
  /// Opens the Message tab on the message with the given ID.
  mutating func openMessage(_ id: Int) throws {
    press(.character("M"))
    for _ in 0..<600 {
      guard let currentID = model.messageTab.messageID, currentID != id else { break }
      press(currentID < id ? .down : .up)
    }
    try #require(model.messageTab.messageID == id)
  }

  /// Opens the Message tab on the oldest in-flight message of the given kind.
  mutating func openFirstMessage(_ kind: Message.Kind) throws {
    let ids = model.world.inFlight.filter { $0.message.kind == kind }.map(\.id)
    try openMessage(try #require(ids.min()))
  }

  /// Steps forward until the condition holds.
  mutating func step(until condition: (World) -> Bool) throws {
    for _ in 0..<400 where !condition(model.world) { press(.right) }
    try #require(condition(model.world))
  }

  @discardableResult
  mutating func click(_ position: Position) -> UpdateEffect {
    model.update(.mouse(MouseEvent(.left, at: position)))
  }

  /// Returns the position of the first occurrence of `text` below the given row.
  func firstPosition(of text: String, below: Int) -> Position? {
    let rows = draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false)
    for (y, line) in rows.enumerated() where y > below {
      let start = line.indices.first { line[$0...].hasPrefix(text) }
      if let start { return Position(x: line.distance(from: line.startIndex, to: start), y: y) }
    }
    return nil
  }
}
