internal import CrashTolerant
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The notes below the view-change table for Viewstamped Replication and Multi-Paxos.
extension ViewChangeCaptions {
  func vrOrPaxosNotes(selecting selected: SequenceNumber?) -> [ViewChangeNote] {
    let newViewRow: ViewChangeTable.Row = table.newViewRows[0]
    var notes: [ViewChangeNote] = [ViewChangeNote(.progress, [vrOrPaxosProgressText + "."])]
    let lastSequence: SequenceNumber? = newViewRow.entries.keys.max()
    for n in newViewRow.entries.keys.sorted()
    where n == selected || n == lastSequence || replicationProtocol.hasBallots {
      notes.append(
        ViewChangeNote(
          n == selected ? .selectedSequence : n == lastSequence ? .proposalChoice : .background,
          ["\(notePrefix(n)): \(reasonForChosenValue(n))."]))
    }
    return notes
  }

  private var vrOrPaxosProgressText: String {
    guard table.hasBegun, let primary = table.primary else {
      return
        "No \(replicationProtocol.hasBallots ? "election" : "view change") yet. One \(replicationProtocol.terms.backup)'s timeout starts it"
    }
    let replicasInNewView: [ReplicaID] = table.members.filter {
      table.record.viewChangeCompletions[$0.index] != nil
    }
    if table.newViewRows[0].status == .sent {
      let laggingReplicas: [ReplicaID] = table.members.filter {
        !replicasInNewView.contains($0) && !world.isCrashed($0)
      }
      return "\(primary) is the \(replicationProtocol.terms.primary) of \(viewName)"
        + (laggingReplicas.isEmpty
          ? ""
          : "; \(laggingReplicas.joinedAsList()) \(agreeing("have", with: laggingReplicas.count)) not followed")
    }
    if table.isAbandoned {
      return
        "The replicas went on to a later \(replicationProtocol.terms.view) before \(primary) could lead"
    }
    if world.isCrashed(primary) {
      return "\(primary) has crashed and cannot lead"
    }
    let voteCount: Int =
      world.summary(of: primary).view == table.view
      ? world.viewChangeVotes(at: primary)?.receivedCount ?? 0 : 0
    // A VR primary votes only once it has enough START-VIEW-CHANGEs.
    let lacksOwnVote: Bool =
      world.viewstampedReplica(primary)?.doViewChanges.contains { $0.replica == primary } == false
    return
      "\(primary) has \(voteCount) of the \(newViewQuorum.effectiveCount) \(replicationProtocol.viewChangeVoteKind.pluralName) it needs"
      + (voteCount > 0 && lacksOwnVote ? ", but not yet its own" : ", counting its own")
  }

  private func reasonForChosenValue(_ n: SequenceNumber) -> String {
    guard replicationProtocol.hasBallots else {
      return world.rulesOff.contains(.latestNormalView)
        ? "the longest log is taken, as latest-normal-view is disabled"
        : "the log with the latest normal view is taken, and the longest if several tie"
    }
    if let leader = table.primary.flatMap(world.paxosReplica), leader.promisedBallot == table.view,
      leader.promises.flatMap(\.acceptedEntries).contains(where: { $0.sequence == n && $0.isChosen }
      )
    {
      return "a PROMISE reports that it is already chosen"
    }
    if table.newViewRows[0].entries[n] == .proposed(Batch.null.digest) {
      return "a no-op fills the gap"
    }
    guard table.viewChangeRows.contains(where: { $0.entries[n] != nil }) else {
      return "no PROMISE reports a value, so the leader is free to choose"
    }
    return
      "the value of the \(world.rulesOff.contains(.highestBallotValue) ? "lowest" : "highest") reported ballot is taken"
  }
}
