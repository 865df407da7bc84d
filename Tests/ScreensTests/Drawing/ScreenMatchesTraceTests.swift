import Cells
import Evidence
import Explanations
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Compares the screen with the replicas' state and the event trace during runs with random faults.
@Suite struct `The screen agrees with the replicas and the trace` {
  static let clusterSettings = [
    "", "K=2 L=4", "n=5", "n=7", "n=16", "spare=1 K=2 L=4", "protocol=vr", "protocol=paxos n=5",
  ]

  /// Runs random commands, such as crashes and rewinds.
  ///
  /// After each command, it advances a random number of steps, resizes the screen randomly and
  /// calls `check`.
  private func checkRandomRun(
    _ cluster: String, on tab: String, _ check: (ScreenDriver, String) throws -> Void
  )
    throws
  {
    let seed = Seeds.fromEnvironment ?? UInt64(cluster.count)
    var randomSource = SeededRandom(seed: seed)
    var driver = try ScreenDriver(cluster, "load 400ms")
    if cluster.hasPrefix("spare") { driver.command("request admin members 0: +R4") }
    driver.type(tab)
    let replicaCount = driver.model.totalReplicaCount
    for _ in 0..<Sweep.count(80, atLeast: 16) {
      let (replica, peer) = (
        randomSource.integer(below: replicaCount), randomSource.integer(below: replicaCount)
      )
      let id = driver.model.world.inFlight.last?.id ?? 1
      driver.command(
        randomSource.pick([
          "crash R\(replica / 2)", "restart R\(replica / 2)", "equivocate R0",
          "delay R\(replica)>* 300ms",
          "cut R\(replica)>R\(peer)",
          "lose R\(replica)<>* 30%", "partition R0 | R1", "heal", "heal", "hold #\(id)",
          "drop #\(id)",
          "duplicate #\(id)",
          "back 9", "run 700ms", "fire R\(replica) view-change",
        ]))
      if !driver.model.tabTakesKeys { driver.press(.escape) }
      driver.press(.step, times: randomSource.integer(below: 4 * replicaCount))
      driver.press(.tab, times: randomSource.integer(below: 3))
      driver.resize(80 + randomSource.integer(below: 100), 24 + randomSource.integer(below: 30))
      let context = "seed \(seed), step \(driver.model.history.step)"
      try check(driver, context)
      expectDisjoint(parts(of: driver.model, driver.size), driver.size, context)
    }
  }

  @Test(arguments: clusterSettings)
  func `the phase shown for each replica matches its state`(_ cluster: String) throws {
    var phasesSeen: Set<String> = []
    try checkRandomRun(cluster, on: "") { driver, context in
      // Only the lanes of the diagram name a phase outside the logs.
      guard !driver.lines(of: "diagram").isEmpty else { return }
      let (world, n) = (driver.model.world, driver.scene.focusedSequence)
      let (screen, panes) = (draw(driver.model, driver.size), parts(of: driver.model, driver.size))
      let phases = Milestone.all(in: world.settings.protocol)
      for id in world.machines where !world.isFaulty(id) && world.lastSequence > .zero {
        var rows = screen.lines(of: try #require(panes.first { $0.name == "\(id)" }).region)
        rows = rows.map { $0.replacing("*", with: "") }
        // The label may name a more pressing state than the phase.
        let isAbsent = world.isCrashed(id) || !world.members.contains(id)
        let isCatchingUp = world.pbftReplica(id)?.transfer != nil
        if isAbsent || isCatchingUp || !world.summary(of: id).isActive { continue }
        let words = rows.joined(separator: " ").replacing("was prepared", with: "").replacing(
          "pre-prep.", with: "pre-prepared"
        ).split(separator: " ").map(String.init)
        let expectedPhaseNames =
          phases.last { world.hasReached($0, n, at: id) }.map { [$0.name] } ?? []
        #expect(
          words.filter(phases.map(\.name).contains) == expectedPhaseNames,
          "\(context), \(id)\n\(screen.text)"
        )
        phasesSeen.formUnion(expectedPhaseNames)
      }
    }
    #expect(!phasesSeen.isEmpty)
  }

  @Test(arguments: clusterSettings)
  func `each in-flight message is either drawn or counted as not drawn`(
    _ cluster: String
  ) throws {
    var uncrowdedCount = 0
    try checkRandomRun(cluster, on: "N") { driver, context in
      let (network, screen, world) = (
        driver.network, draw(driver.model, driver.size), driver.model.world
      )
      let ids = network.labels.compactMap(\.message).map(\.id)
      let hiddenCount =
        screen.text.firstMatch(of: #/(\d+) not drawn/#).flatMap { Int($0.1) } ?? 0
      #expect(
        Set(ids).count == ids.count && Set(ids).isSubset(of: world.inFlight.map(\.id)), "\(context)"
      )
      #expect(ids.count + hiddenCount == world.inFlight.count, "\(context)")
      let regions = network.labels.map(\.region) + network.layout.nodes.map(\.region)
      for (index, region) in regions.enumerated() {
        #expect(
          regions[..<index].allSatisfy { $0.intersection(region).isEmpty },
          "\(context)\n\(screen.text)")
      }
      for label in network.labels {
        guard let first = label.message else { continue }
        let text = screen.lines(of: label.region)[0]
        if first.id == driver.model.selection.copies.first?.id, text.contains("[") {
          #expect(text.contains(first.message.kind.rawValue), "\(context)")
          #expect(text.contains("held") == first.isHeld, "\(context): \(text)")
        } else {
          #expect(text.contains(first.message.kind.abbreviation.lowercased()), "\(context)")
          #expect(text.contains("■") == first.isHeld, "\(context)")
        }
        guard let due = first.due, due > first.sent else { continue }
        let link = try #require(network.layout.links.first { $0.pair == label.pair }).segment
        let (start, end) = first.from < first.to ? (link.start, link.end) : (link.end, link.start)
        let (elapsed, latency) = (
          world.now.microseconds - first.sent.microseconds,
          due.microseconds - first.sent.microseconds
        )
        // A label shows how far its message has travelled, unless it must avoid something there.
        let x = start.x + (end.x - start.x) * elapsed / latency
        let y = start.y + (end.y - start.y) * elapsed / latency
        let reach = label.region.columns + 1
        let surroundings = Region(x: x - reach, y: y - 1, columns: 2 * reach + 1, rows: 3)
        let isCrowded = regions.contains {
          $0 != label.region && !$0.intersection(surroundings).isEmpty
        }
        guard !isCrowded else { continue }
        #expect(
          (label.region.x - 1...label.region.endX).contains(x) && abs(label.region.y - y) <= 1,
          "\(context): #\(first.id) belongs at \(x), \(y)\n\(screen.text)")
        uncrowdedCount += 1
      }
    }
    #expect(uncrowdedCount > Sweep.threshold(10))
  }

  @Test(arguments: clusterSettings)
  func `every arrow in the sequence diagram matches a message in the trace`(
    _ cluster: String
  )
    throws
  {
    var arrowCount = 0
    try checkRandomRun(cluster, on: "D") { driver, context in
      let (history, diagram) = (driver.model.history, driver.model.shownDiagram)
      #expect(diagram.arrows == Model(history: history).shownDiagram.arrows, "\(context)")
      guard let start = diagram.arrows.first?.sendTime else { return }
      var eventsByMessageID: [Int: [TraceEvent]] = [:]
      history.visit(0...history.step) { stepEvents in
        guard let time = stepEvents.first?.time, time >= start else { return }
        for traceEvent in stepEvents {
          if let id = traceEvent.kind.messageWithID?.id {
            eventsByMessageID[id, default: []].append(traceEvent)
          }
        }
      }
      for arrow in diagram.arrows {
        let events = try #require(eventsByMessageID[arrow.id], "\(context)")
        switch events[0].kind {
        case .send(_, arrow.message, arrow.from, arrow.to, _),
          .duplicate(_, _, arrow.message, arrow.from, arrow.to, _):
          #expect(events[0].time == arrow.sendTime)
        default: Issue.record("\(context): #\(arrow.id) was not sent so")
        }
        switch events.last?.kind {
        case .receive(_, _, _, _, let result):
          #expect(arrow.status == .judged(result) && arrow.arrivalTime == events.last?.time)
        case .drop(_, _, _, _, let lossReason): #expect(arrow.status == .lost(lossReason))
        default: #expect(arrow.status.isPending)
        }
        arrowCount += 1
      }
    }
    #expect(arrowCount > Sweep.threshold(40))
  }

  @Test(arguments: clusterSettings.filter { $0 != "n=16" })
  func `the events that are skipped when the user steps forward change no protocol state`(
    _ cluster: String
  )
    throws
  {
    var skippableStepCount = 0
    try checkRandomRun(cluster, on: "") { driver, context in
      var history = driver.model.history
      for _ in 0..<20 where history.world.nextEvent != nil {
        let worldBefore = history.world
        try history.advance()
        guard history.isCurrentStepHousekeeping else { continue }
        skippableStepCount += 1
        let isStateUnchanged =
          worldBefore.summaries == history.world.summaries
          && zip(worldBefore.replicas, history.world.replicas).allSatisfy {
            $0.log == $1.log && $0.viewChanges == $1.viewChanges && $0.checkpoints == $1.checkpoints
              && $0.waitingRequests.map(\.request) == $1.waitingRequests.map(\.request)
          } && worldBefore.clients.map(\.replies) == history.world.clients.map(\.replies)
        #expect(
          isStateUnchanged,
          "\(context): \(history.recentEvents.last?.map(worldBefore.formatter.traceLine) ?? [])")
      }
    }
    #expect(skippableStepCount > Sweep.threshold(10))
  }
}
