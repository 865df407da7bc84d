import Explanations
import PBFT
import Screens
import Simulation
import Testing

/// The output of plain (line-by-line) mode must agree with the replicas' state.
@Suite struct `Queries in the line-based --plain mode` {
  private func makeSession(_ demo: String, stops: Int) throws -> `Plain mode`.PlainModeSession {
    var session = `Plain mode`.PlainModeSession(
      try ScreenDriver(lesson: `Plain mode`.lesson(demo)))
    for _ in 0..<stops { session.enter("") }
    return session
  }

  @Test func `the "quorums" query shows each replica's vote counts and any mismatched votes`()
    throws
  {
    var session = try makeSession("4-equivocation.pbft", stops: 3)
    let output = session.enter("quorums 1").output
    let world = session.driver.model.world
    for replica in world.replicas {
      let slot = try #require(replica.log[SequenceNumber(1)])
      let prePrepare = try #require(slot.prePrepare)
      let requestLabel = EventFormatter(labelledDigests: world.requestLabels).name(
        of: prePrepare.digest)
      let phase = replica.phase(of: SequenceNumber(1)).name
      #expect(output.contains("\(replica.id) in view 0: \(phase), accepted \(requestLabel)"))
      let prepareCount = slot.matchingPrepareCount(in: world.settings)
      #expect(output.contains { $0.hasPrefix("\(replica.id) has \(prepareCount) of 2 PREPAREs") })
      let commitCount = slot.matchingCommitCount()
      #expect(output.contains { $0.hasPrefix("\(replica.id) has \(commitCount) of 3 COMMITs") })
      for vote in slot.prepares where vote.digest != prePrepare.digest {
        #expect(
          output.contains {
            $0.hasPrefix("\(replica.id) stores \(vote.replica)'s PREPARE v0 seq 1")
              && $0.hasSuffix("but does not count it, because it accepted \(requestLabel)")
          })
      }
    }
    #expect(output.contains("R3 needs 1 more PREPARE for B. Missing: R1 R2 (voted for A)"))
    #expect(
      session.enter("quorums 99").output == [
        "seq 99 is not in any log; choose a sequence number from 1 to 2"
      ])
  }

  @Test func `the "quorums" query reports lost messages`() throws {
    var session = try makeSession("2-primary-crash.pbft", stops: 5)
    let output = session.enter("quorums 3").output
    #expect(output.contains { $0.hasPrefix("R3's PREPARE v0 seq 3 C to R0 was lost") })
    #expect(
      output.contains {
        $0.hasPrefix("R1 needs the view 0 PRE-PREPARE from R0 ") && $0.hasSuffix("(lost, dropped)")
      })
  }

  @Test func `the "view-change" query lists the certificates and the re-proposed requests`() throws
  {
    var session = try makeSession("2-primary-crash.pbft", stops: 6)
    let output = session.enter("view-change").output
    let world = session.driver.model.world
    let newView = try #require(world.replicas[1].newView)
    for change in newView.viewChanges {
      let senderLines = output.filter { $0.hasPrefix("VIEW-CHANGE from \(change.replica): ") }
      #expect(senderLines.filter { $0.contains(": P seq ") }.count == change.prepared.count)
      #expect(
        senderLines.contains {
          $0.contains(": n checkpoint: \(change.stableProof.sequence.number)")
        })
      #expect(
        senderLines.contains { $0.contains("R1 accepted it") || change.replica == ReplicaID(1) })
    }
    let rows = output.filter { $0.hasPrefix("O has ") }
    #expect(rows.count == newView.prePrepares.count)
    for (row, proposal) in zip(rows, newView.prePrepares) {
      let requestLabel = EventFormatter(labelledDigests: world.requestLabels).name(
        of: proposal.digest)
      #expect(
        row.hasPrefix(
          "O has \(requestLabel) at seq \(proposal.sequence.number) (certificates \(requestLabel) v0 "
        ))
    }
    #expect(output.contains { $0 == "min-s = 0, the latest stable checkpoint in V" })
    #expect(
      session.enter("view-change 7").output == [
        "no replica has requested view 7; views requested so far: 1"
      ])
    #expect(session.enter("view-change 1").output == output)
  }

  @Test func `before any view change, the "view-change" query names the stages of one`() throws {
    var session = try makeSession("2-primary-crash.pbft", stops: 4)
    let output = session.enter("view-change").output
    #expect(output[1].hasPrefix("No view change yet."))
    #expect(
      output.contains("stages: time out, collect 3 VIEW-CHANGEs, compute O, backups check, resume"))
    #expect(
      output.contains { $0.hasPrefix("R3 is a backup in view 0; its timer for alice/2 is set for") }
    )
  }

  @Test func `a request queued behind its client's previous request is reported as not yet sent`()
    throws
  {
    var session = `Plain mode`.PlainModeSession(try ScreenDriver())
    let output = session.enter("request alice append x b").output
    #expect(session.driver.model.world.clients[0].queue.count == 1)
    #expect(
      output == [
        "step 2, 0.00 s: alice queues a request to append \"b\" to x behind its previous one."
      ])
  }

  @Test func `after many view changes, the "view-change" query describes the most recent one`()
    throws
  {
    var session = try makeSession("rules/back-off.pbft", stops: 2)
    let view = try #require(session.driver.model.world.replicas.map(\.view.number).max())
    #expect(view >= 20)
    let tabRows = session.enter("tab view-change 100x28").output
    #expect(tabRows.contains { $0.contains("Change to view \(view):") })
    let output = session.enter("view-change").output
    #expect(output[0].hasPrefix("the primary of view \(view) is "))
    #expect(tabRows.contains { $0.contains("NEW-VIEW") })
  }

  @Test func `the "state" query reports how many messages a request needed`() throws {
    var session = try makeSession("1-normal-case.pbft", stops: 20)
    let output = session.enter("state R1").output
    #expect(
      output.contains {
        $0.hasPrefix("alice/1 ")
          && $0.contains("29 (1 REQUEST, 3 PRE-PREPARE, 9 PREPARE, 12 COMMIT, 4 REPLY)")
      })
  }
}
