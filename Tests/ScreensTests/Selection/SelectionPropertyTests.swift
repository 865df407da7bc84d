import Cells
import Language
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Keyboard shortcuts act on the highlighted item in random runs` {
  private static let actionKeys: [Key] = "crdeuf&gxwGXW".map(Key.character) + [.control("x")]

  @Test(arguments: Sweep.sample(["", "auth=macs", "n=7 spare=1", "protocol=vr", "protocol=paxos"]))
  func `keyboard shortcuts act on the highlighted item on every tab`(
    _ settings: String
  ) throws {
    var testedSelectionKinds: Set<String> = []
    for seed in Seeds.sweep(1...3, atLeast: 2) {
      let baseDriver = try randomRun(settings, seed)
      for tab in Tab.allCases {
        var tabDriver = baseDriver
        tabDriver.model.start(on: tab)
        tabDriver.dismissNotice()
        for selectionDriver in driversForEachSelection(from: tabDriver) {
          let context = Comment(
            rawValue:
              "PBFT_SEED=\(seed), \(tab), \(selectionDriver.model.selection)\n\(selectionDriver.text)"
          )
          expectHighlight(selectionDriver, context)
          if Self.actionKeys.map({ expectCommands(for: $0, selectionDriver, context) }).contains(
            true)
          {
            testedSelectionKinds.insert(
              "\(tab) \("\(selectionDriver.model.selection)".prefix { $0 != "(" })")
          }
        }
      }
    }
    let expectedSelectionKinds = [
      "cluster replica", "cluster messageCopy", "network link", "network messageCopy",
      "diagram messageCopy",
      "ladder message", "view-change messageCopy", "message messageCopy",
    ]
    if Seeds.fromEnvironment == nil {
      #expect(
        testedSelectionKinds.isSuperset(
          of: expectedSelectionKinds + (settings.isEmpty ? ["quorums messageCopy"] : [])),
        "\(testedSelectionKinds.sorted())"
      )
    }
  }

  /// Returns a driver after random key presses.
  ///
  /// With an even seed, the run ends by starting a view change. With an odd seed, it ends by
  /// sending a request.
  private func randomRun(_ settings: String, _ seed: UInt64) throws -> ScreenDriver {
    var random = SplitMix64(seed)
    var driver = try ScreenDriver("seed=\(seed) " + settings)
    for _ in 0..<12 {
      driver.pressKeys(
        ["l", "l l l", "right", "n", "down w 0", "down down x 0", "2 d 0"][Int(random.next() % 7)])
    }
    driver.pressKeys(seed.isMultiple(of: 2) ? "1 f 2 f l" : "n l l l")
    return driver
  }

  /// Looks for selectable items on the current tab by trying many key presses and clicks.
  ///
  /// For each item found, returns a copy of the driver with that item selected.
  private func driversForEachSelection(from start: ScreenDriver) -> [ScreenDriver] {
    var driversBySelection: [SelectedItem: ScreenDriver] = [start.model.selection: start]
    var discoveryOrder = [start.model.selection]
    func recordIfNew(_ driver: ScreenDriver) {
      guard driver.model.tab == start.model.tab, driver.model.tabTakesKeys,
        driver.model.history.step == start.model.history.step,
        case let selection = driver.model.selection, driversBySelection[selection] == nil
      else { return }
      driversBySelection[selection] = driver
      discoveryOrder.append(selection)
    }
    for key in [Key.down, .up, .tab, .character("/")] {
      var driver = start
      for _ in 0..<24 where driver.model.tabTakesKeys {
        driver.press(key)
        recordIfNew(driver)
      }
    }
    for y in 2..<19 {
      for x in stride(from: y % 9, to: 80, by: 9) {
        var driver = start
        driver.sendMouseEvent(.press, x, y)
        recordIfNew(driver)
      }
    }
    return discoveryOrder.compactMap { driversBySelection[$0] }
  }

  /// Checks that the screen shows which replica, link or message is selected.
  ///
  /// A click on the selected link or message must leave it selected. The click must also open the
  /// actions menu or show a status message.
  private func expectHighlight(_ driver: ScreenDriver, _ context: Comment) {
    let (selection, screen) = (driver.model.selection, driver.render(80, 24))
    let highlightedPositions = (2..<19).flatMap { y in (0..<80).map { Position(x: $0, y: y) } }
      .filter {
        let cell = screen[$0.x, $0.y]
        return cell.style.emphasis.contains(.reverse) || cell.style.role == .focus
      }
    switch selection {
    case .other: return
    case .replica(let id):
      let screenTextIfReplicaFocused = screen.text.contains(#/┏ R\d+/#) ? screen.text : ""
      let highlightedText = String(highlightedPositions.map { Character(screen[$0.x, $0.y].glyph) })
      #expect(
        screenTextIfReplicaFocused.contains("┏ \(id) ") || highlightedText.contains("\(id.index)"),
        context)
    case .client, .link, .messageCopy, .message:
      #expect(!screen.text.contains("┏ R"), context)
      let respondsToClick = highlightedPositions.contains { position in
        var driverCopy = driver
        driverCopy.sendMouseEvent(.press, position.x, position.y)
        return driverCopy.model.selection == selection
          && (driverCopy.model.shownWindow(ActionsMenu.self)?.selectedItemIndex == 0
            || driverCopy.model.notice != nil)
      }
      #expect(respondsToClick, context)
    }
    guard driver.model.tab == .viewChange, case .messageCopy(let selectedMessage) = selection,
      let cell = highlightedPositions.last(where: { screen[$0.x, $0.y].glyph == "[" })
    else { return }
    // The selected table cell must be in the recipient's column and the sender's row. A NEW-VIEW or
    // START-VIEW has its own row.
    let rows = screen.text.split(separator: "\n", omittingEmptySubsequences: false).map(Array.init)
    let heading = rows.last { String($0).contains(#/^ (from|VIEW-CHANGE) .*│ (to )?R/#) } ?? []
    #expect(
      String(heading.dropFirst(cell.x + 1)).replacing("to ", with: "").hasPrefix(
        "\(selectedMessage.to)"),
      context)
    let startsView = selectedMessage.kind == .newView || selectedMessage.kind == .startView
    #expect(
      String(rows[cell.y]).hasPrefix(
        startsView ? " \(selectedMessage.kind.rawValue)" : " \(selectedMessage.from) "),
      context)
  }

  /// Presses a key and returns whether it issued a command.
  ///
  /// The command must act on the selected item. A key that issues no command must show an error,
  /// unless it was typed into a search box.
  private func expectCommands(for key: Key, _ originalDriver: ScreenDriver, _ context: Comment)
    -> Bool
  {
    var driver = originalDriver
    driver.press(key)
    let world = originalDriver.model.world
    let commands = driver.model.history.recordedCommands(upTo: driver.model.history.step).filter {
      $0.step > world.step
    }.map(\.command)
    guard let firstCommand = commands.first else {
      #expect(
        driver.model.notice?.isError == true || driver.model.activeFilter?.isEmpty == false,
        "\(key) \(context)")
      return false
    }
    let selection = originalDriver.model.selection
    let commandWords = firstCommand.text.split { !$0.isLetter && !$0.isNumber }.map(String.init)
    switch selection {
    case .other: Issue.record("\(key) gave \(firstCommand.text): \(context)")
    case .replica(let id):
      #expect(
        commandWords.filter { $0.wholeMatch(of: #/R\d+/#) != nil }.first == "\(id)",
        "\(firstCommand.text) \(context)")
    case .client(let id): #expect(commandWords.contains("\(id)"), "\(firstCommand.text) \(context)")
    case .link(let pair):
      #expect(
        firstCommand.text.contains(" \(pair.first)<>\(pair.second)"),
        "\(firstCommand.text) \(context)")
    case .messageCopy, .message:
      let affectsAllRecipients = !"gxw".map(Key.character).contains(key)
      let selectedEnvelopes = world.inFlight.filter {
        selection.copies.compactMap(\.id).contains($0.id)
      }
      #expect(!selectedEnvelopes.isEmpty, context)
      for envelope in selectedEnvelopes {
        #expect(selection.copies.contains(MessageCopy(envelope)), context)
        let keepsMessageInFlight = key == .character("w") || key == .character("W")
        #expect(
          keepsMessageInFlight || !driver.model.world.inFlight.contains { $0.id == envelope.id },
          "\(key) \(context)")
      }
      let otherEnvelopes = world.inFlight.filter { envelope in
        !selectedEnvelopes.contains(envelope)
          && !(affectsAllRecipients && envelope.from == selectedEnvelopes.first?.from
            && envelope.message.kind == selectedEnvelopes.first?.message.kind)
      }
      #expect(
        otherEnvelopes.allSatisfy(driver.model.world.inFlight.contains),
        "\(firstCommand.text) \(context)")
    }
    return true
  }
}
