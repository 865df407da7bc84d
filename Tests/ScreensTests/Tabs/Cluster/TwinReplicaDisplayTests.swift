import Cells
import Evidence
import Explanations
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Display of a twin (a replica that runs as two copies)` {
  private static let scenarios: [[String]] = [
    ["twin R3 R1 alice | R0 R2 bob", "request bob append x b", "run 3s"],
    ["twin R0 R1 alice | R2 R3 bob", "request bob append x b", "run 5s"],
    ["run 130ms", "twin R2", "run 200ms", "crash R0", "run 3s"],
  ]

  @Test(arguments: 0..<3)
  func `when a replica runs as two copies, the Quorums tab has a column for each`(_ index: Int)
    throws
  {
    var driver = try ScreenDriver()
    for line in Self.scenarios[index] { driver.command(line) }
    var stepsWhereCopiesDiffer = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      let world = driver.model.world
      let events = Array(driver.model.history.traceEvents(in: 1...step).joined())
      let table = QuorumTable(SequenceNumber(1), in: world, strays: events)
      let twins = world.replicas.compactMap { world.twin(of: $0.id) }
      #expect(table.columns.count == world.replicas.count + twins.count)
      for (twinIndex, twin) in twins.enumerated() {
        let column = table.columns[world.replicas.count + twinIndex]
        let slot = twin.log[SequenceNumber(1)]
        #expect(column.isTwin && column.replica == twin.id && column.view == twin.enteredView)
        #expect(column.acceptedDigest == slot?.prePrepare?.digest)
        #expect(column.prepares.have == slot?.matchingPrepareCount(in: world.settings) ?? 0)
        #expect(column.commits.have == slot?.matchingCommitCount() ?? 0)
        let countedCommits = table.commits.rows.count {
          $0.statuses[world.replicas.count + twinIndex].state.isCounted
        }
        #expect(countedCommits == column.commits.have, "step \(step)")
        if table.columns[twin.id.index].acceptedDigest != column.acceptedDigest {
          stepsWhereCopiesDiffer += 1
        }
      }
    }
    #expect(index == 2 || stepsWhereCopiesDiffer > 0)
  }

  @Test
  func `the status line says so when a request is in the twin's log but not in the primary's`()
    throws
  {
    var secondCopyMentionCount = 0
    for scenario in [
      ["twin R0 R1 alice | R2 R3 bob"], ["twin R0 alice | bob"], ["twin R0 R2 | alice"],
    ] {
      var driver = try ScreenDriver()
      for line in scenario + ["request bob append x b", "run 3s"] { driver.command(line) }
      for step in 1...driver.model.history.end {
        driver.model.goTo(step: step)
        let (scene, world) = (Scene(driver.model), driver.model.world)
        guard let twin = world.twin(of: ReplicaID(0)) else { continue }
        for request in world.clients.compactMap(\.outstandingRequest) {
          func containsRequest(_ log: Log) -> Bool {
            log.slots.contains { $0.batch?.requests.contains(request) == true }
          }
          let isOnlyInSecondCopy =
            containsRequest(twin.log) && !containsRequest(world.replicas[0].log)
          if isOnlyInSecondCopy, world.waitingRequests().first?.request == request {
            #expect(CommentaryDrawing(scene: scene).waitReasonTexts[0].contains("R0' has "))
          }
          let reasons = DiagnosisFormatter(scene.overview, in: world, scene.formatter).report
          if isOnlyInSecondCopy {
            let reasonsPerRequest = reasons.split(separator: #/(^|; )(?=(alice|bob)\/\d+: )/#)
            for part in reasonsPerRequest where part.hasPrefix("\(request): ") {
              guard
                part.contains(
                  #/R0(, the primary of view \d+,)? has not (received|proposed)/#)
              else { continue }
              secondCopyMentionCount += 1
              #expect(part.contains("R0' has "), "step \(step): \(reasons)")
            }
          }
          let mentionsSecondCopy = reasons.contains("R0' has ")
          if mentionsSecondCopy { secondCopyMentionCount += 1 }
        }
      }
    }
    #expect(secondCopyMentionCount > 10)
  }

  @Test
  func `the Quorums tab explains that a missing vote went to the other copy of its recipient`()
    throws
  {
    var driver = try ScreenDriver()
    for line in ["twin R3 R1 alice | R0 R2 bob", "run 400ms"] { driver.command(line) }
    var reasonsSeen: Set<String> = []
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      driver.press(.character("Q"), .character("3"))
      let explanation = driver.model.quorumsTabDrawing.missingVotesText(
        driver.model.quorumsTabDrawing.quorumsContent
      ).text
      #expect(!explanation.contains("not stored here"), "step \(step): \(explanation)")
      for words in ["R0 (connected to R3' only)", "R1 (connected to R3 only)"]
      where explanation.contains(words) {
        reasonsSeen.insert(words)
      }
      guard let envelopeToTwin = driver.model.world.inFlight.first(where: \.toTwin) else {
        continue
      }
      driver.model.showMessage(envelopeToTwin.id)
      driver.press(.control("l"))
      #expect(driver.shows("#\(envelopeToTwin.id) to R3' "), "step \(step): \(driver.text)")
    }
    #expect(reasonsSeen.count == 2)
  }

  /// Matches `R3'`, the name of the second running copy of R3, but not the possessive `R3's`.
  private static var secondCopyNamePattern: Regex<Substring> { #/R3'[ :]/# }

  @Test(arguments: [(80, 24), (120, 36)])
  func `when a replica stops running as two copies, the second copy disappears from the tabs`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try ScreenDriver()
    driver.command("twin R3 R1 alice | R0 R2 bob")
    driver.command("run 200ms")
    #expect(driver.viewChangeDetails.contains(Self.secondCopyNamePattern))
    #expect(driver.facts(ofReplica: 3).contains(#/R3' \w pre/#))
    driver.type("Q")
    #expect(driver.render(columns, rows).text.contains(Self.secondCopyNamePattern))
    driver.command("honest R3")
    #expect(!driver.facts(ofReplica: 3).contains(#/R3' \w pre/#))
    for tabLetter in ["C", "Q", "V"] {
      driver.press(.character(Character(tabLetter)))
      #expect(
        !driver.render(columns, rows).text.contains(Self.secondCopyNamePattern), "\(tabLetter)")
    }
  }

  @Test(arguments: ["omit-in-new-view", "thin-new-view"])
  func
    `the View change tab lists every replica that has rejected an invalid NEW-VIEW`(
      _ fault: String
    ) throws
  {
    var driver = try ScreenDriver()
    for line in [
      "run 190ms", "misbehave R1 \(fault)", "fire R2 view-change", "fire R3 view-change",
      "fire R0 view-change", "run 12s",
    ] { driver.command(line) }
    var rejectingReplicas: Set<ReplicaID> = []
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      for case .receive(_, .newView(let newView), _, .replica(let to), let result) in driver.model
        .history.recentEvents.last?.map(\.kind) ?? []
      where newView.view == View(1) && result.deliveryCategory == .rejected {
        rejectingReplicas.insert(to)
      }
      guard !rejectingReplicas.isEmpty else { continue }
      driver.press(.character("V"))
      driver.model.tabs[ViewChangeTab.self].view = View(1)
      let names = rejectingReplicas.sorted().joinedAsList()
      #expect(driver.viewChangeDetails.contains("rejected by \(names)"), "step \(step)")
    }
    #expect(rejectingReplicas.count == 3)
  }
}
