import Cells
import Evidence
import Explanations
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Display of a twin (a replica that runs as two copies)` {
  private static let stories: [[String]] = [
    ["twin R3 R1 alice | R0 R2 bob", "request bob append x b", "run 3s"],
    ["twin R0 R1 alice | R2 R3 bob", "request bob append x b", "run 5s"],
    ["run 130ms", "twin R2", "run 200ms", "crash R0", "run 3s"],
  ]

  @Test(arguments: 0..<3)
  func `the Quorums tab has a column for a twin that matches the twin's own log`(_ index: Int)
    throws
  {
    var driver = try ScreenDriver()
    for line in Self.stories[index] { driver.command(line) }
    var differ = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      let world = driver.model.world
      let strays = Array(driver.model.history.traceEvents(in: 1...step).joined())
      let table = QuorumTable(SequenceNumber(1), in: world, strays: strays)
      let twins = world.replicas.compactMap { world.twin(of: $0.id) }
      #expect(table.columns.count == world.replicas.count + twins.count)
      for (place, twin) in twins.enumerated() {
        let column = table.columns[world.replicas.count + place]
        let slot = twin.log[SequenceNumber(1)]
        #expect(column.isTwin && column.replica == twin.id && column.view == twin.enteredView)
        #expect(column.accepted == slot?.prePrepare?.digest)
        #expect(column.prepares.have == slot?.matchingPrepares(in: world.settings) ?? 0)
        #expect(column.commits.have == slot?.matchingCommits() ?? 0)
        let lit = table.commits.rows.count {
          $0.statuses[world.replicas.count + place].state.isCounted
        }
        #expect(lit == column.commits.have, "step \(step)")
        if table.columns[twin.id.index].accepted != column.accepted { differ += 1 }
      }
    }
    #expect(index == 2 || differ > 0)
  }

  @Test
  func `the reason for waiting mentions a twin that has the request when the original lacks it`()
    throws
  {
    var told = 0
    for story in [
      ["twin R0 R1 alice | R2 R3 bob"], ["twin R0 alice | bob"], ["twin R0 R2 | alice"],
    ] {
      var driver = try ScreenDriver()
      for line in story + ["request bob append x b", "run 3s"] { driver.command(line) }
      for step in 1...driver.model.history.end {
        driver.model.goTo(step: step)
        let (scene, world) = (Scene(driver.model), driver.model.world)
        guard let twin = world.twin(of: ReplicaID(0)) else { continue }
        for request in world.clients.compactMap(\.outstanding) {
          func isIn(_ log: Log) -> Bool {
            log.slots.contains { $0.batch?.requests.contains(request) == true }
          }
          let isKnown = isIn(twin.log) && !isIn(world.replicas[0].log)
          if isKnown, world.progress().first?.request == request {
            #expect(CommentaryDrawing(scene: scene).awaited[0].contains("R0' has "))
          }
          let waits = Narrator(world).reasonsForWaiting
          if isKnown {
            let parts = waits.split(separator: #/(^|; )(?=(alice|bob)\/\d+: )/#)
            for part in parts where part.hasPrefix("\(request): ") {
              guard
                part.contains(
                  #/R0(, the primary of view \d+,)? has not (received|proposed)/#)
              else { continue }
              told += 1
              #expect(part.contains("R0' has "), "step \(step): \(waits)")
            }
          }
          let isNamed = waits.contains("R0' has ")
          if isNamed { told += 1 }
        }
      }
    }
    #expect(told > 10)
  }

  @Test
  func `a twin's missing vote is explained by its sender being connected to the other copy`() throws {
    var driver = try ScreenDriver()
    for line in ["twin R3 R1 alice | R0 R2 bob", "run 400ms"] { driver.command(line) }
    var seen: Set<String> = []
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      driver.press(.character("Q"), .character("3"))
      let told = driver.model.quorumsDrawing.lacks(driver.model.quorumsDrawing.quorumsContent).text
      #expect(!told.contains("no longer stored here"), "step \(step): \(told)")
      for words in ["R0 (connected to R3' only)", "R1 (connected to R3 only)"]
      where told.contains(words) {
        seen.insert(words)
      }
      guard let copy = driver.model.world.inFlight.first(where: \.toTwin) else { continue }
      driver.model.showMessage(copy.id)
      driver.press(.control("l"))
      #expect(driver.shows("#\(copy.id) to R3' "), "step \(step): \(driver.text)")
    }
    #expect(seen.count == 2)
  }

  /// Matches the twin's name `R3'`, but not the possessive `R3's`.
  private static var name: Regex<Substring> { #/R3'[ :]/# }

  @Test(arguments: [(80, 24), (120, 36)])
  func `the Cluster, Quorums and View change tabs name a twin only while it exists`(_ columns: Int, _ rows: Int) throws {
    var driver = try ScreenDriver()
    driver.command("twin R3 R1 alice | R0 R2 bob")
    driver.command("run 200ms")
    for page in ["C", "Q", "V"] {
      driver.press(.character(Character(page)))
      #expect(driver.picture(columns, rows).text.contains(Self.name), "\(page)")
    }
    driver.command("honest R3")
    for page in ["C", "Q", "V"] {
      driver.press(.character(Character(page)))
      #expect(!driver.picture(columns, rows).text.contains(Self.name), "\(page)")
    }
  }

  @Test(arguments: ["omit-in-new-view", "thin-new-view"])
  func
    `the View change tab keeps showing a NEW-VIEW as rejected when it is resent`(
      _ word: String
    ) throws
  {
    var driver = try ScreenDriver()
    for line in [
      "run 190ms", "misbehave R1 \(word)", "fire R2 view-change", "fire R3 view-change",
      "fire R0 view-change", "run 12s",
    ] { driver.command(line) }
    var refused: Set<ReplicaID> = []
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      for case .receive(_, .newView(let newView), _, .replica(let to), let finding) in driver.model
        .history.recent.last?.map(\.kind) ?? []
      where newView.view == View(1) && finding.mark == .refused {
        refused.insert(to)
      }
      guard !refused.isEmpty else { continue }
      driver.press(.character("V"))
      driver.model.tabs[ViewChangeTab.self].view = View(1)
      let names = refused.sorted().map(\.description).joined(separator: " ")
      #expect(driver.picture(160, 45).text.contains("rejected by \(names)"), "step \(step)")
    }
    #expect(refused.count == 3)
  }
}
