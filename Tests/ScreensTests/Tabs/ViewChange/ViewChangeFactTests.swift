import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The View change tab agrees with the simulation` {
  @Test(arguments: [4, 7])
  func
    `each VIEW-CHANGE's recorded delivery status matches the replicas and the network`(
      _ replicas: Int
    ) throws
  {
    var compared = (stored: 0, inFlight: 0, refused: 0, late: 0, lost: 0)
    for seed in 1...25 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for round in 0..<60 {
        try fuzzer.performRandomCommand()
        let context = Comment(rawValue: "seed \(seed), n = \(replicas), round \(round)")
        let world = fuzzer.world
        for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
          let record = fuzzer.record(of: view)
          for replica in world.replicas {
            if !world.isCrashed(replica.id) {
              compared.stored += checkStoredViewChanges(record, replica, context)
            }
            for viewChange in record.viewChanges {
              let arrival = viewChange.arrival(at: replica.id)
              let lastEvent = fuzzer.lastEvent(of: viewChange.content, at: replica.id)
              switch arrival.status {
              case .onItsWay(let arrives):
                let copy = world.inFlight.first { $0.id == arrival.id }
                #expect(copy?.due == arrives && copy?.to == .replica(replica.id), context)
                #expect(copy?.message == .viewChange(viewChange.content), context)
                compared.inFlight += 1
              case .held:
                #expect(world.inFlight.first { $0.id == arrival.id }?.isHeld == true, context)
              case .judged(let result) where result.verdict == .refused:
                // A rejected VIEW-CHANGE stays rejected, however often it is resent.
                let results = fuzzer.results(for: viewChange.content, at: replica.id)
                #expect(result.verdict == .refused && results.contains(result), context)
                compared.refused += 1
              case .judged(let result) where result.deliveryCategory == .late:
                let results = fuzzer.results(for: viewChange.content, at: replica.id)
                #expect(results.contains { $0.verdict == .nothingNew }, context)
                compared.late += 1
              case .lost(let loss):
                guard case .drop(_, _, _, _, loss)? = lastEvent else {
                  Issue.record(context)
                  continue
                }
                compared.lost += 1
              case .unsent, .gone, .judged, .own, .unknown: break
              }
            }
          }
        }
      }
    }
    #expect(compared.stored > 100 && compared.inFlight > 100, "\(compared)")
    #expect(compared.refused > 0 && compared.late > 20 && compared.lost > 20, "\(compared)")
  }

  /// Checks that `record` marks a VIEW-CHANGE as counted exactly when the replica stores it.
  ///
  /// A counted message may be missing if its sender has replaced it. Returns the number of stored
  /// VIEW-CHANGEs from other replicas.
  private func checkStoredViewChanges(
    _ record: ViewChangeRecord, _ replica: Replica, _ comment: Comment
  ) -> Int {
    guard replica.view == record.view, !replica.isActive else { return 0 }
    var count = 0
    for viewChange in record.viewChanges where viewChange.sender != replica.id {
      let isStored = replica.viewChanges.contains(viewChange.content)
      let isReplaced = replica.viewChanges.contains {
        $0.replica == viewChange.sender && $0 != viewChange.content
      }
      let isCounted = viewChange.arrival(at: replica.id).isCounted
      #expect(isStored ? isCounted : !isCounted || isReplaced, comment)
      count += isStored ? 1 : 0
    }
    for stored in replica.viewChanges
    where stored.view == record.view && stored.replica == replica.id {
      let ownMessage = record.viewChanges.first { $0.content == stored }
      #expect(ownMessage?.arrival(at: replica.id).status == .own, comment)
    }
    return count
  }

  @Test(arguments: [4, 7])
  func `the set O that the tab derives from V matches an independent computation`(
    _ replicas: Int
  ) throws {
    var (correctCount, wrongCount, previews) = (0, 0, 0)
    for seed in 101...140 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for _ in 0..<60 { try fuzzer.performRandomCommand() }
      let context = Comment(rawValue: "seed \(seed), n = \(replicas)")
      let world = fuzzer.world
      for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
        let record = fuzzer.record(of: view)
        for newView in record.newViews {
          let derivation = NewViewDerivation(
            from: newView.content.viewChanges, newView, rulesOff: world.rulesOff,
            under: world.settings)
          // Recompute O independently: each sequence number gets the digest prepared in the highest
          // view in V.
          let reference = referenceO(newView.content.viewChanges)
          let derived = derivation.selection.rows.map { "\($0.sequence) \($0.digest)" }
          #expect(derived == reference, context)
          let proposed = newView.content.prePrepares.map { "\($0.sequence) \($0.digest)" }
          #expect(derivation.isCorrect == (proposed == reference), context)
          #expect(derivation.rows.contains(where: \.isWrong) == (proposed != reference), context)
          if derivation.isCorrect { correctCount += 1 } else { wrongCount += 1 }
          // Every replica that entered the view used this O.
          for entry in record.viewEntries.compactMap({ $0?.selection })
          where record.newViews.count == 1 {
            #expect(entry == derivation.selection, context)
          }
          previews += checkPreview(fuzzer, record, newView, context)
        }
      }
    }
    #expect(
      correctCount > 20 && previews > 10,
      "\(correctCount) right, \(wrongCount) wrong, \(previews) previews")
  }

  /// Checks the VIEW-CHANGEs that the tab lists for the new primary one step before the NEW-VIEW.
  ///
  /// They must be one short of a quorum, and all must appear in V. Returns 1 if the check applied,
  /// and 0 otherwise.
  private func checkPreview(
    _ fuzzer: ViewChangeFuzzer, _ record: ViewChangeRecord, _ newView: TrackedMessage<NewView>,
    _ comment: Comment
  ) -> Int {
    let world = fuzzer.history.world(at: newView.step - 1)
    let before = ViewChangeRecord(of: record.view, fuzzer.viewChangeEvents, in: world)
    guard world.replicas[newView.sender.index].view == record.view,
      !world.isFaulty(newView.sender)
    else { return 0 }
    let collected = before.provisionalViewChanges(in: world)
    #expect(collected.count == world.settings.needs.newView - 1, comment)
    #expect(collected.allSatisfy(newView.content.viewChanges.contains), comment)
    #expect(
      before.progress(of: newView.sender, in: world)
        == .collectingViewChanges(
          have: collected.count, need: world.settings.voteRequirement(for: .newView)), comment)
    return 1
  }

  private func referenceO(_ viewChanges: [ViewChange]) -> [String] {
    let low = viewChanges.map(\.stable.sequence.number).max() ?? 0
    let proofs = viewChanges.flatMap(\.prepared)
    let high = max(proofs.map(\.sequence.number).max() ?? low, low)
    return (low..<high).map { number in
      let n = number + 1
      let best = proofs.filter { $0.sequence.number == n }.max { $0.view < $1.view }
      return "\(SequenceNumber(n)) \(best?.digest ?? Batch.null.digest)"
    }
  }

  @Test(arguments: [4, 7])
  func `the record of when each replica requested and entered a view matches the trace`(
    _ replicas: Int
  ) throws {
    var (joins, timeouts) = (0, 0)
    for seed in 201...215 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for _ in 0..<50 { try fuzzer.performRandomCommand() }
      let context = Comment(rawValue: "seed \(seed), n = \(replicas)")
      for view in ViewChangeRecord.views(in: fuzzer.viewChangeEvents).all {
        let record = fuzzer.record(of: view)
        for id in fuzzer.world.cluster.replicas {
          let requestEvent = fuzzer.traceEvents.first {
            $0.kind.begins(view, at: id, active: false)
          }
          let entryEvent = fuzzer.traceEvents.last { $0.kind.begins(view, at: id, active: true) }
          #expect(record.initiations[id.index]?.time == requestEvent?.time, context)
          #expect(record.viewEntries[id.index]?.time == entryEvent?.time, context)
          guard let requestEvent else { continue }
          // The replica joined the view change if it reached f + 1 VIEW-CHANGEs in the same step;
          // otherwise its timer expired.
          let joined = fuzzer.traceEvents.contains {
            guard case .observed(.replica(id), .held(let result)) = $0.kind else { return false }
            return $0.step == requestEvent.step && result.rule == .join
              && result.verdict == .accepted
          }
          #expect(record.initiations[id.index]?.cause == (joined ? .joining : .timeout), context)
          if joined { joins += 1 } else { timeouts += 1 }
        }
      }
    }
    #expect(joins > 10 && timeouts > 10, "\(joins) joined, \(timeouts) timed out")
  }

  @Test(arguments: [4, 7])
  func `each replica's view-change progress and missing messages match its state`(_ replicas: Int)
    throws
  {
    var statesSeen: Set<String> = []
    for seed in 301...320 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for round in 0..<50 {
        try fuzzer.performRandomCommand()
        let context = Comment(rawValue: "seed \(seed), n = \(replicas), round \(round)")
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
          case .inHigherView(let other, _): #expect(replica.view == other && other > view, context)
          case .active: #expect(replica.view == view && replica.isActive, context)
          case .inLowerView: #expect(replica.view < view, context)
          case .collectingViewChanges(let have, let need):
            #expect(replica.isPrimary && !replica.isActive && have <= need.effectiveCount, context)
            let missingSenders = Set(record.missingViewChanges(replica.id, in: world).map(\.sender))
            let sendersForView = replica.viewChanges.filter { $0.view == view }.map(\.replica)
            #expect(missingSenders.union(sendersForView) == Set(world.cluster.replicas), context)
          case .obstructed, .verifyingViewChanges: #expect(world.settings.usesMACs, context)
          case .waitsForViewChanges(let have, let need):
            #expect(have == senders.count && have < need.effectiveCount, context)
            let missingSenders = Set(record.missingViewChanges(replica.id, in: world).map(\.sender))
            #expect(missingSenders == Set(world.cluster.replicas).subtracting(senders), context)
          case .waitsForNewView(let deliveryStatus):
            #expect(senders.count >= world.settings.needs.quorum || deliveryStatus != nil, context)
          }
        }
      }
    }
    #expect(statesSeen.count >= 6, "\(statesSeen.sorted())")
  }
}
