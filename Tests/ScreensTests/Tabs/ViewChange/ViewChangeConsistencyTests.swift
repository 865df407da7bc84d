import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `The View change tab agrees with the simulation` {
  @Test(arguments: [4, 7])
  func
    `each VIEW-CHANGE's delivery status agrees with the state of the replicas and network`(
      _ replicaCount: Int
    ) throws
  {
    var comparisonCounts = (stored: 0, inFlight: 0, refused: 0, late: 0, lost: 0)
    for seed in Seeds.sweep(1...25) {
      var fuzzer = try ViewChangeFuzzer(seed, replicas: replicaCount)
      for round in 0..<60 {
        try fuzzer.performRandomCommand()
        let context = Comment(rawValue: "seed \(seed), n = \(replicaCount), round \(round)")
        let world = fuzzer.world
        for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
          let record = fuzzer.record(of: view)
          for replica in world.replicas {
            if !world.isCrashed(replica.id) {
              comparisonCounts.stored += checkStoredViewChanges(record, replica, world, context)
            }
            for viewChange in record.viewChanges {
              let deliveryRecord = viewChange.deliveryRecord(at: replica.id)
              let lastEvent = fuzzer.lastEvent(of: viewChange.content, at: replica.id)
              switch deliveryRecord.status {
              case .onItsWay(let arrivalTime):
                let envelope = world.inFlight.first { $0.id == deliveryRecord.id }
                #expect(
                  envelope?.due == arrivalTime && envelope?.to == .replica(replica.id), context)
                #expect(envelope?.message == .viewChange(viewChange.content), context)
                comparisonCounts.inFlight += 1
              case .held:
                #expect(
                  world.inFlight.first { $0.id == deliveryRecord.id }?.isHeld == true, context)
              case .judged(let result) where result.verdict == .refused:
                // The VIEW-CHANGE may have been resent, so look for the rejection among all its
                // deliveries.
                let results = fuzzer.results(for: viewChange.content, at: replica.id)
                #expect(result.verdict == .refused && results.contains(result), context)
                comparisonCounts.refused += 1
              case .judged(let result) where result.deliveryCategory == .notNeeded:
                let results = fuzzer.results(for: viewChange.content, at: replica.id)
                #expect(results.contains { $0.verdict == .nothingNew }, context)
                comparisonCounts.late += 1
              case .lost(let lossReason):
                guard case .drop(_, _, _, _, lossReason)? = lastEvent else {
                  Issue.record(context)
                  continue
                }
                comparisonCounts.lost += 1
              case .unsent, .gone, .judged, .own, .unknown: break
              }
            }
          }
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      comparisonCounts.stored > Sweep.threshold(100)
        && comparisonCounts.inFlight > Sweep.threshold(100), "\(comparisonCounts)")
    #expect(
      comparisonCounts.refused > 0 && comparisonCounts.late > Sweep.threshold(20)
        && comparisonCounts.lost > Sweep.threshold(20),
      "\(comparisonCounts)")
  }

  /// Checks that `record` lists the VIEW-CHANGEs that the replica has collected.
  ///
  /// The check applies only while the replica is changing to the record's view. The replica may
  /// have replaced a listed VIEW-CHANGE with another from the same sender.
  ///
  /// Returns the number of stored VIEW-CHANGEs from other replicas, or 0 if the check does not
  /// apply.
  private func checkStoredViewChanges(
    _ record: ViewChangeRecord, _ replica: Replica, _ world: World, _ comment: Comment
  ) -> Int {
    guard replica.view == record.view, !replica.isActive else { return 0 }
    var storedCount = 0
    for viewChange in record.viewChanges where viewChange.sender != replica.id {
      let isStored = replica.viewChanges.contains(viewChange.content)
      let isReplaced = replica.viewChanges.contains {
        $0.replica == viewChange.sender && $0 != viewChange.content
      }
      let isCounted = viewChange.deliveryRecord(at: replica.id).isReceivedAndAccepted
      #expect(isStored ? isCounted : !isCounted || isReplaced, comment)
      storedCount += isStored ? 1 : 0
    }
    for storedViewChange in replica.viewChanges
    where storedViewChange.view == record.view && storedViewChange.replica == replica.id {
      if let ownMessage = record.viewChanges.first(where: { $0.content == storedViewChange }) {
        #expect(ownMessage.deliveryRecord(at: replica.id).status == .own, comment)
      } else {
        // A Byzantine backup is listed with the VIEW-CHANGE that it sent instead.
        #expect(world.isFaulty(replica.id) && !replica.isPrimary, comment)
        #expect(record.viewChanges.contains { $0.sender == replica.id && !$0.isWithheld }, comment)
      }
    }
    return storedCount
  }

  @Test(arguments: [4, 7])
  func `the re-proposals shown for a NEW-VIEW match those of a reference implementation`(
    _ replicaCount: Int
  ) throws {
    var (correctCount, wrongCount, previewCount) = (0, 0, 0)
    for seed in Seeds.sweep(101...140, atLeast: 12) {
      var fuzzer = try ViewChangeFuzzer(seed, replicas: replicaCount)
      for _ in 0..<60 { try fuzzer.performRandomCommand() }
      let context = Comment(rawValue: "seed \(seed), n = \(replicaCount)")
      let world = fuzzer.world
      for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
        let record = fuzzer.record(of: view)
        for newView in record.newViews {
          let derivation = NewViewDerivation(
            from: newView.content.viewChanges, newView, rulesOff: world.rulesOff,
            under: world.settings)
          // Recompute the NEW-VIEW's PRE-PREPAREs independently. Each sequence number gets the
          // digest that prepared in the highest view, or the null request if none prepared.
          let expectedPrePrepares = referenceProposals(newView.content.viewChanges)
          let derivedPrePrepares = derivation.expectedProposals.rows.map {
            "\($0.sequence) \($0.digest)"
          }
          #expect(derivedPrePrepares == expectedPrePrepares, context)
          let sentPrePrepares = newView.content.prePrepares.map { "\($0.sequence) \($0.digest)" }
          #expect(derivation.isCorrect == (sentPrePrepares == expectedPrePrepares), context)
          #expect(
            derivation.rows.contains(where: \.hasWrongProposal)
              == (sentPrePrepares != expectedPrePrepares), context)
          if derivation.isCorrect { correctCount += 1 } else { wrongCount += 1 }
          // If the view had a single NEW-VIEW, each replica that entered the view must have used
          // the re-proposals computed above.
          for entry in record.viewChangeCompletions.compactMap({ $0?.reproposals })
          where record.newViews.count == 1 {
            #expect(entry == derivation.expectedProposals, context)
          }
          previewCount += checkStepBeforeNewView(fuzzer, record, newView, context)
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      correctCount > Sweep.threshold(20) && previewCount > Sweep.threshold(10),
      "\(correctCount) right, \(wrongCount) wrong, \(previewCount) previews")
  }

  /// Checks what the tab shows one step before the NEW-VIEW is sent.
  ///
  /// The new primary must need exactly one more VIEW-CHANGE, and those that it has must all be in
  /// the NEW-VIEW. Returns 1 if the check ran, or 0 if the primary is faulty or in another view.
  private func checkStepBeforeNewView(
    _ fuzzer: ViewChangeFuzzer, _ record: ViewChangeRecord, _ newView: TrackedMessage<NewView>,
    _ comment: Comment
  ) -> Int {
    let world = fuzzer.history.world(at: newView.step - 1)
    let earlierRecord = ViewChangeRecord(of: record.view, fuzzer.viewChangeEvents, in: world)
    guard world.replicas[newView.sender.index].view == record.view,
      !world.isFaulty(newView.sender)
    else { return 0 }
    let collectedViewChanges = earlierRecord.viewChangesForNewView(in: world)
    #expect(collectedViewChanges.count == world.settings.voteThresholds.newView - 1, comment)
    #expect(collectedViewChanges.allSatisfy(newView.content.viewChanges.contains), comment)
    #expect(
      earlierRecord.progress(of: newView.sender, in: world)
        == .collectingViewChanges(
          have: collectedViewChanges.count, need: world.settings.voteRequirement(for: .newView)),
      comment)
    return 1
  }

  private func referenceProposals(_ viewChanges: [ViewChange]) -> [String] {
    let minS = viewChanges.map(\.stableProof.sequence.number).max() ?? 0
    let proofs = viewChanges.flatMap(\.prepared)
    let maxS = max(proofs.map(\.sequence.number).max() ?? minS, minS)
    return (minS..<maxS).map { number in
      let n = number + 1
      let highestViewProof = proofs.filter { $0.sequence.number == n }.max { $0.view < $1.view }
      return "\(SequenceNumber(n)) \(highestViewProof?.digest ?? Batch.null.digest)"
    }
  }

  @Test(arguments: [4, 7])
  func `the times at which each replica starts and completes a view change match the trace`(
    _ replicaCount: Int
  ) throws {
    var (joinCount, timeoutCount) = (0, 0)
    for seed in Seeds.sweep(201...215) {
      var fuzzer = try ViewChangeFuzzer(seed, replicas: replicaCount)
      for _ in 0..<50 { try fuzzer.performRandomCommand() }
      let context = Comment(rawValue: "seed \(seed), n = \(replicaCount)")
      for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
        let record = fuzzer.record(of: view)
        for id in fuzzer.world.cluster.replicas {
          let viewChangeStartEvent = fuzzer.traceEvents.first {
            $0.kind.isTransition(to: view, at: id, active: false)
          }
          let viewEntryEvent = fuzzer.traceEvents.last {
            $0.kind.isTransition(to: view, at: id, active: true)
          }
          #expect(record.viewChangeStarts[id.index]?.time == viewChangeStartEvent?.time, context)
          #expect(record.viewChangeCompletions[id.index]?.time == viewEntryEvent?.time, context)
          guard let viewChangeStartEvent else { continue }
          // A replica starts a view change either because its timer expired or because it has f + 1
          // VIEW-CHANGEs from other replicas (the `join` rule).
          let didJoinOthers = fuzzer.traceEvents.contains {
            guard case .observed(.replica(id), .held(let result)) = $0.kind else { return false }
            return $0.step == viewChangeStartEvent.step && result.rule == .join
              && result.verdict == .accepted
          }
          #expect(
            record.viewChangeStarts[id.index]?.cause
              == (didJoinOthers ? .joinedOtherReplicas : .timeout),
            context)
          if didJoinOthers { joinCount += 1 } else { timeoutCount += 1 }
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      joinCount > Sweep.threshold(10) && timeoutCount > Sweep.threshold(10),
      "\(joinCount) joined, \(timeoutCount) timed out")
  }

  @Test(arguments: [4, 7])
  func `the view-change progress shown for each replica matches the replica's state`(
    _ replicaCount: Int
  )
    throws
  {
    var statesSeen: Set<String> = []
    for seed in Seeds.sweep(301...320, atLeast: 4) {
      var fuzzer = try ViewChangeFuzzer(seed, replicas: replicaCount)
      for round in 0..<50 {
        try fuzzer.performRandomCommand()
        let context = Comment(rawValue: "seed \(seed), n = \(replicaCount), round \(round)")
        let world = fuzzer.world
        guard let view = ViewChangeRecord.views(in: fuzzer.viewChangeEvents).latest else {
          continue
        }
        let record = fuzzer.record(of: view)
        for replica in world.replicas {
          let progress = record.progress(of: replica.id, in: world)
          let senders = Set(replica.viewChanges.filter { $0.view >= view }.map(\.replica))
          statesSeen.insert("\(progress)".prefix { $0 != "(" }.description)
          switch progress {
          case .crashed: #expect(world.isCrashed(replica.id), context)
          case .inHigherView(let higherView, _):
            #expect(replica.view == higherView && higherView > view, context)
          case .active: #expect(replica.view == view && replica.isActive, context)
          case .inLowerView: #expect(replica.view < view, context)
          case .collectingViewChanges(let receivedCount, let requirement):
            #expect(
              replica.isPrimary && !replica.isActive && receivedCount <= requirement.effectiveCount,
              context)
            let missingSenders = Set(
              world.missingViewChanges(for: record.view, at: replica.id).map(\.sender))
            let sendersForView = replica.viewChanges.filter { $0.view == view }.map(\.replica)
            #expect(missingSenders.union(sendersForView) == Set(world.cluster.replicas), context)
          case .cannotBuildNewView, .verifyingViewChanges: #expect(world.settings.usesMACs, context)
          case .waitsForViewChanges(let receivedCount, let requirement):
            #expect(
              receivedCount == senders.count && receivedCount < requirement.effectiveCount, context)
            let missingSenders = Set(
              world.missingViewChanges(for: record.view, at: replica.id).map(\.sender))
            #expect(missingSenders == Set(world.cluster.replicas).subtracting(senders), context)
          case .waitsForNewView(let deliveryStatus):
            #expect(
              senders.count >= world.settings.voteThresholds.quorum || deliveryStatus != nil,
              context)
          }
        }
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(statesSeen.count >= 6, "\(statesSeen.sorted())")
  }
}
