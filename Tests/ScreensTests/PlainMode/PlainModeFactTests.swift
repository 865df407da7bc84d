import Explanations
import PBFT
import Screens
import Simulation
import Testing

/// The output of plain (line-by-line) mode must agree with the replicas' state.
@Suite struct `Queries in plain mode` {
  private func talk(_ demo: String, stops: Int) throws -> `The linear mode`.Conversation {
    var talk = `The linear mode`.Conversation(
      try ScreenDriver(lesson: `The linear mode`.lesson(demo)))
    for _ in 0..<stops { talk.hear("") }
    return talk
  }

  @Test func `the quorums command lists each replica's counted and uncounted votes`()
    throws
  {
    var talk = try talk("4-equivocation.pbft", stops: 3)
    let told = talk.hear("quorums 1").told
    let world = talk.driver.model.world
    for replica in world.replicas {
      let slot = try #require(replica.log[SequenceNumber(1)])
      let accepted = try #require(slot.prePrepare)
      let letter = EventFormatter(digests: world.letters).name(of: accepted.digest)
      let phase = replica.phase(of: SequenceNumber(1)).word
      #expect(told.contains("\(replica.id) in view 0: \(phase), accepted \(letter)"))
      let prepares = slot.matchingPrepares(in: world.settings)
      #expect(told.contains { $0.hasPrefix("\(replica.id) has \(prepares) of 2 PREPAREs") })
      let commits = slot.matchingCommits()
      #expect(told.contains { $0.hasPrefix("\(replica.id) has \(commits) of 3 COMMITs") })
      for vote in slot.prepares where vote.digest != accepted.digest {
        #expect(
          told.contains {
            $0.hasPrefix("\(replica.id) stores \(vote.replica)'s PREPARE v0 seq 1")
              && $0.hasSuffix("but does not count it, because it accepted \(letter)")
          })
      }
    }
    #expect(told.contains("R3 needs 1 more PREPARE for B. Missing: R1 R2 (voted for A)"))
    #expect(
      talk.hear("quorums 99").told == [
        "seq 99 is not in any log; choose a sequence number from 1 to 2"
      ])
  }

  @Test func `the quorums command reports lost messages`() throws {
    var talk = try talk("2-primary-crash.pbft", stops: 5)
    let told = talk.hear("quorums 3").told
    #expect(told.contains { $0.hasPrefix("R3's PREPARE v0 seq 3 C to R0 was lost") })
    #expect(
      told.contains {
        $0.hasPrefix("R1 needs the view 0 PRE-PREPARE from R0 ") && $0.hasSuffix("(lost, dropped)")
      })
  }

  @Test func `the view-change command lists each VIEW-CHANGE's proofs and each entry of O`() throws {
    var talk = try talk("2-primary-crash.pbft", stops: 6)
    let told = talk.hear("view-change").told
    let world = talk.driver.model.world
    let newView = try #require(world.replicas[1].newView)
    for change in newView.viewChanges {
      let own = told.filter { $0.hasPrefix("VIEW-CHANGE from \(change.replica): ") }
      #expect(own.filter { $0.contains(": P has seq ") }.count == change.prepared.count)
      #expect(own.contains { $0.contains(": h = \(change.stable.sequence.number), C is empty") })
      #expect(own.contains { $0.contains("R1 counted it") || change.replica == ReplicaID(1) })
    }
    let rows = told.filter { $0.hasPrefix("O has ") }
    #expect(rows.count == newView.prePrepares.count)
    for (row, proposal) in zip(rows, newView.prePrepares) {
      let letter = EventFormatter(digests: world.letters).name(of: proposal.digest)
      #expect(
        row.hasPrefix(
          "O has \(letter) at seq \(proposal.sequence.number) (certificates \(letter) v0 "))
    }
    #expect(told.contains { $0 == "min-s = 0, the latest stable checkpoint in V" })
    #expect(
      talk.hear("view-change 7").told == [
        "no replica has requested view 7; views requested so far: 1"
      ])
    #expect(talk.hear("view-change 1").told == told)
  }

  @Test func `before any view change, the view-change command explains the procedure`() throws {
    var talk = try talk("2-primary-crash.pbft", stops: 4)
    let told = talk.hear("view-change").told
    #expect(told[1].hasPrefix("No view change yet."))
    #expect(told.contains { $0.hasPrefix("1. A backup's timer expires.") })
    #expect(
      told.contains { $0.hasPrefix("R3 is a backup in view 0; its timer for alice/2 expires") })
  }

  @Test func `a request queued behind the client's previous one is reported as upcoming`() throws {
    var talk = `The linear mode`.Conversation(try ScreenDriver())
    let told = talk.hear("request alice append x b").told
    #expect(talk.driver.model.world.clients[0].queue.count == 1)
    #expect(
      told == [
        "step 2, 0.00 s: alice will request append x b once its previous request is answered."
      ])
  }

  @Test func `plain mode prints an up-to-date View change tab after a long history`() throws {
    var talk = try talk("rules/back-off.pbft", stops: 2)
    let view = try #require(talk.driver.model.world.replicas.map(\.view.number).max())
    #expect(view >= 20)
    let page = talk.hear("page view-change 100x28").told
    #expect(page.contains { $0.contains("Change to view \(view):") })
    let told = talk.hear("view-change").told
    #expect(told[0].hasPrefix("the primary of view \(view) is "))
    #expect(page.contains { $0.contains("NEW-VIEW (O)") })
  }

  @Test func `the state command reports the message cost of recent requests`() throws {
    var talk = try talk("1-normal-case.pbft", stops: 20)
    let told = talk.hear("state R1").told
    #expect(
      told.contains {
        $0.hasPrefix("alice/1 ")
          && $0.contains("29 (1 REQUEST, 3 PRE-PREPARE, 9 PREPARE, 12 COMMIT, 4 REPLY)")
      })
  }
}
