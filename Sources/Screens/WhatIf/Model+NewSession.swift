package import Questions
internal import Simulation

/// Enters the session that a question needs.
extension Model {
  /// Sets the question up in the session that has just been opened for it.
  ///
  /// `remark` is added to the notice.
  package mutating func setUp(_ session: NewSession, remark: String) {
    change { model in
      do throws(InputRefusal) { try model.ask(in: session, remark: remark) } catch {
        model.report(error)
      }
    }
  }

  private mutating func ask(in session: NewSession, remark: String) throws(InputRefusal) {
    playback.hasEarlierSession = true
    let hints: String = "\(hint(.outcome)); \(hint(.earlierSession))\(remark)"
    switch session {
    case .cluster(_, let plan):
      let warning: String = plan.remark.map { "; " + $0 } ?? ""
      let commands: String =
        plan.commands.isEmpty || !display.isPlainMode ? "" : " (commands: \(plan.commands.summary))"
      let announcement = "this is a new cluster\(warning); \(hints)\(commands)"
      try give(.opening(plan, announcement: announcement))
      playback.hasOwnWork = !plan.ownIndices.isEmpty
    case .moreClients(let configuration, let plan, let replica, let sequence):
      let announcement =
        "the logs are set up again, with \(configuration.clientCount) clients; "
        + "\(hint(.earlierSession))\(remark)"
      try give(.opening(plan, announcement: announcement))
      playback.hasOwnWork = true
      cursor.select(replica)
      cursor.sequence = sequence
      replicaBeforeSelecting = replica
    case .demo(_, let plan):
      // With the demo's commands recorded ahead, a step or the outcome replays them.
      skipToLastStop()
      history.store(opening: plan.asked(after: 0, upTo: history.step, at: replica))
      history.seek(0)
      showNotice("this is the start of the rule's demo; \(hints)")
    }
  }
}
