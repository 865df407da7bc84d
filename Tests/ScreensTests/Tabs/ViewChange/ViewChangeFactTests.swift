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
    var compared = (held: 0, coming: 0, refused: 0, late: 0, lost: 0)
    for seed in 1...25 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for round in 0..<60 {
        try fuzzer.act()
        let place = Comment(rawValue: "seed \(seed), n = \(replicas), round \(round)")
        let world = fuzzer.world
        for view in ViewChangeRecord.views(in: fuzzer.past).all {
          let story = fuzzer.story(of: view)
          for replica in world.replicas {
            if !world.isCrashed(replica.id) {
              compared.held += checkHeld(story, replica, place)
            }
            for sent in story.viewChanges {
              let arrival = sent.arrival(at: replica.id)
              let last = fuzzer.last(of: sent.content, at: replica.id)
              switch arrival.fate {
              case .onItsWay(let arrives):
                let copy = world.inFlight.first { $0.id == arrival.id }
                #expect(copy?.due == arrives && copy?.to == .replica(replica.id), place)
                #expect(copy?.message == .viewChange(sent.content), place)
                compared.coming += 1
              case .held:
                #expect(world.inFlight.first { $0.id == arrival.id }?.isHeld == true, place)
              case .judged(let finding) where finding.verdict == .refused:
                // A rejected VIEW-CHANGE stays rejected, however often it is resent.
                let findings = fuzzer.findings(on: sent.content, at: replica.id)
                #expect(finding.verdict == .refused && findings.contains(finding), place)
                compared.refused += 1
              case .judged(let finding) where finding.mark == .late:
                let findings = fuzzer.findings(on: sent.content, at: replica.id)
                #expect(findings.contains { $0.verdict == .nothingNew }, place)
                compared.late += 1
              case .lost(let loss):
                guard case .drop(_, _, _, _, loss)? = last else {
                  Issue.record(place)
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
    #expect(compared.held > 100 && compared.coming > 100, "\(compared)")
    #expect(compared.refused > 0 && compared.late > 20 && compared.lost > 20, "\(compared)")
  }

  /// Checks that the record counts exactly the VIEW-CHANGEs that the replica stores, apart from
  /// those that their sender has since replaced.
  ///
  /// Returns how many are stored.
  private func checkHeld(_ story: ViewChangeRecord, _ replica: Replica, _ comment: Comment) -> Int {
    guard replica.view == story.view, !replica.isActive else { return 0 }
    var count = 0
    for sent in story.viewChanges where sent.sender != replica.id {
      let isHeld = replica.viewChanges.contains(sent.content)
      let isReplaced = replica.viewChanges.contains {
        $0.replica == sent.sender && $0 != sent.content
      }
      let counts = sent.arrival(at: replica.id).counts
      #expect(isHeld ? counts : !counts || isReplaced, comment)
      count += isHeld ? 1 : 0
    }
    for held in replica.viewChanges where held.view == story.view && held.replica == replica.id {
      let own = story.viewChanges.first { $0.content == held }
      #expect(own?.arrival(at: replica.id).fate == .own, comment)
    }
    return count
  }

  @Test(arguments: [4, 7])
  func `the derived set O matches a reference computation, and its preview matches V`(
    _ replicas: Int
  ) throws {
    var (sent, wrong, previews) = (0, 0, 0)
    for seed in 101...140 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for _ in 0..<60 { try fuzzer.act() }
      let place = Comment(rawValue: "seed \(seed), n = \(replicas)")
      let world = fuzzer.world
      for view in ViewChangeRecord.views(in: fuzzer.past).all {
        let story = fuzzer.story(of: view)
        for newView in story.newViews {
          let derivation = NewViewDerivation(
            from: newView.content.viewChanges, newView, rulesOff: world.rulesOff,
            under: world.settings)
          // Recompute O independently: each sequence number gets the digest prepared in the highest
          // view in V.
          let plain = plainO(newView.content.viewChanges)
          let told = derivation.selection.rows.map { "\($0.sequence) \($0.digest)" }
          #expect(told == plain, place)
          let proposed = newView.content.prePrepares.map { "\($0.sequence) \($0.digest)" }
          #expect(derivation.isRight == (proposed == plain), place)
          #expect(derivation.rows.contains(where: \.isWrong) == (proposed != plain), place)
          if derivation.isRight { sent += 1 } else { wrong += 1 }
          // Every replica that entered the view used this O.
          for entry in story.entered.compactMap({ $0?.selection }) where story.newViews.count == 1 {
            #expect(entry == derivation.selection, place)
          }
          previews += checkPreview(fuzzer, story, newView, place)
        }
      }
    }
    #expect(sent > 20 && previews > 10, "\(sent) right, \(wrong) wrong, \(previews) previews")
  }

  /// Checks that, one step before the NEW-VIEW, the record lists the VIEW-CHANGEs that the new
  /// primary had collected, and that all are in V.
  ///
  /// Returns 1 if the check applied, and 0 otherwise.
  private func checkPreview(
    _ fuzzer: ViewChangeFuzzer, _ story: ViewChangeRecord, _ newView: TrackedMessage<NewView>,
    _ comment: Comment
  ) -> Int {
    let world = fuzzer.history.world(at: newView.step - 1)
    let before = ViewChangeRecord(of: story.view, fuzzer.past, in: world)
    guard world.replicas[newView.sender.index].view == story.view,
      !world.isFaulty(newView.sender)
    else { return 0 }
    let held = before.gathered(in: world)
    #expect(held.count == world.settings.needs.newView - 1, comment)
    #expect(held.allSatisfy(newView.content.viewChanges.contains), comment)
    #expect(
      before.progress(of: newView.sender, in: world)
        == .collects(have: held.count, need: world.settings.need(.newView)), comment)
    return 1
  }

  private func plainO(_ members: [ViewChange]) -> [String] {
    let low = members.map(\.stable.sequence.number).max() ?? 0
    let proofs = members.flatMap(\.prepared)
    let high = max(proofs.map(\.sequence.number).max() ?? low, low)
    return (low..<high).map { number in
      let n = number + 1
      let best = proofs.filter { $0.sequence.number == n }.max { $0.view < $1.view }
      return "\(SequenceNumber(n)) \(best?.digest ?? Batch.null.digest)"
    }
  }

  @Test(arguments: [4, 7])
  func `the record of when each replica requested and entered a view matches the trace`(_ replicas: Int) throws {
    var (joins, timeouts) = (0, 0)
    for seed in 201...215 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for _ in 0..<50 { try fuzzer.act() }
      let place = Comment(rawValue: "seed \(seed), n = \(replicas)")
      for view in ViewChangeRecord.views(in: fuzzer.past).all {
        let story = fuzzer.story(of: view)
        for id in fuzzer.world.cluster.replicas {
          let asked = fuzzer.traceEvents.first { $0.kind.begins(view, at: id, active: false) }
          let entered = fuzzer.traceEvents.last { $0.kind.begins(view, at: id, active: true) }
          #expect(story.asked[id.index]?.time == asked?.time, place)
          #expect(story.entered[id.index]?.time == entered?.time, place)
          guard let asked else { continue }
          // The replica joined if the f + 1 rule was satisfied in the same step; otherwise its
          // timer expired.
          let joined = fuzzer.traceEvents.contains {
            guard case .observed(.replica(id), .held(let finding)) = $0.kind else { return false }
            return $0.step == asked.step && finding.rule == .join && finding.verdict == .accepted
          }
          #expect(story.asked[id.index]?.cause == (joined ? .joining : .timeout), place)
          if joined { joins += 1 } else { timeouts += 1 }
        }
      }
    }
    #expect(joins > 10 && timeouts > 10, "\(joins) joined, \(timeouts) timed out")
  }

  @Test(arguments: [4, 7])
  func `each replica's view-change progress and missing messages match its state`(_ replicas: Int) throws {
    var seen: Set<String> = []
    for seed in 301...320 {
      var fuzzer = try ViewChangeFuzzer(UInt64(seed), replicas: replicas)
      for round in 0..<50 {
        try fuzzer.act()
        let place = Comment(rawValue: "seed \(seed), n = \(replicas), round \(round)")
        let world = fuzzer.world
        guard let view = ViewChangeRecord.views(in: fuzzer.past).latest else { continue }
        let story = fuzzer.story(of: view)
        for own in world.replicas {
          let standing = story.progress(of: own.id, in: world)
          let held = Set(own.viewChanges.filter { $0.view >= view }.map(\.replica))
          seen.insert("\(standing)".prefix { $0 != "(" }.description)
          switch standing {
          case .crashed: #expect(world.isCrashed(own.id), place)
          case .beyond(let other, _): #expect(own.view == other && other > view, place)
          case .works: #expect(own.view == view && own.isActive, place)
          case .notAsked: #expect(own.view < view, place)
          case .collects(let have, let need):
            #expect(own.isPrimary && !own.isActive && have <= need.now, place)
            let lacks = Set(story.missingViewChanges(own.id, in: world).map(\.sender))
            let exact = own.viewChanges.filter { $0.view == view }.map(\.replica)
            #expect(lacks.union(exact) == Set(world.cluster.replicas), place)
          case .obstructed, .verifies: #expect(world.settings.usesMACs, place)
          case .waitsForOthers(let have, let need):
            #expect(have == held.count && have < need.now, place)
            let lacks = Set(story.missingViewChanges(own.id, in: world).map(\.sender))
            #expect(lacks == Set(world.cluster.replicas).subtracting(held), place)
          case .waitsForNewView(let fate):
            #expect(held.count >= world.settings.needs.quorum || fate != nil, place)
          }
        }
      }
    }
    #expect(seen.count >= 6, "\(seen.sorted())")
  }
}
