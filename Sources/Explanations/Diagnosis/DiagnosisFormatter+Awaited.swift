package import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Names what a wait lacks, and the rule that requires it.
extension DiagnosisFormatter {
  /// Returns phrases to follow "Waiting for", the fullest first.
  func awaitedPhrases(of wait: Wait) -> [String] {
    if case .result(let name) = wait.goal, let twinClause = twinClauses(of: wait).first {
      return ["a reply to \(name.client); \(twinClause)", "a reply to \(name.client)"]
    }
    if case .ends(let ending) = wait.forecast, !wait.isUnderWay {
      if ending.timeout != nil {
        return [
          "a timeout and \(formatter.protocol.hasBallots ? "an election" : "a view change")",
          "a timeout",
        ]
      }
      if case .result(let name) = wait.goal, case .requestMissing = wait.missing.fact,
        ending.retryTime != nil, ending.view == diagnosis.clusterView.view,
        wait.missing.causes.contains(where: { $0.fact.topic == .timer })
      {
        return ["\(name.client) to resend the request", "a resent REQUEST"]
      }
    }
    switch wait.goal {
    case .result(let name):
      let reply: String = "a reply to \(name.client)"
      return phrases(for: wait.missing.fact)
        ?? (wait.causes.isEmpty
          ? ["\(reply): \(formatter.briefDescription(wait.missing.fact))", reply] : [reply])
    case .phase(_, let n, let id):
      return stateTransferPhrases(for: wait.missing.fact) ?? ["\(id) to execute \(n.label)"]
    case .view(let view, let id):
      return phrases(for: wait.missing.fact) ?? [
        id.map { "\($0) to enter \(formatter.label(view))" } ?? "a new \(formatter.terms.primary)"
      ]
    case .stableCheckpoint(let n, let id):
      return phrases(for: wait.missing.fact) ?? ["checkpoint \(n.number) at \(id)"]
    }
  }

  private func phrases(for fact: Reason.Fact) -> [String]? {
    switch fact {
    case .votes(let kind, let n, let id, let have, let need):
      ["\(count(kind, have, need)) for \(n.label) at \(id)", "\(count(kind, have, need)) at \(id)"]
    case .replies(let client, let have, let need): ["\(count(.reply, have, need)) at \(client)"]
    case .viewChanges(let id, _, _, let have, let need):
      ["\(count(.viewChange, have, need)) at \(id)"]
    case .election(let kind, _, let id, let have, let need): ["\(count(kind, have, need)) at \(id)"]
    case .decisions(let id, let n, let have, let need):
      ["\(count(.decided, have, need)) for \(n.label) at \(id)"]
    case .requestMissing(let request, let id, _):
      [
        "\(request.client)'s request at the \(formatter.terms.primary) \(id)",
        "the request at \(id)",
      ]
    case .fewActive(let view, _, _): ["more replicas to enter \(formatter.label(view))"]
    case .awaitsNewView(let id, _, let sender): ["\(sender)'s NEW-VIEW at \(id)"]
    case .notProposed(let id, _, let n): ["\(id) to propose \(n.label)"]
    case .notYet(let id, let phase, let n): ["\(n.label) to be \(phase.name) at \(id)"]
    case .waitsForLower(let id, _, let n), .flowControl(let id, _, let n, _):
      ["\(id) to execute \((fact.topic == .flowControl ? n.next : n).label)"]
    case .windowFull(let id, let n, let high):
      ["room for \(n.label) in \(id)'s log (H = \(high.number))", "room in \(id)'s log"]
    case .fullResult(let client, _, _): ["the full result at \(client)"]
    case .unverifiedRequest(let id, let n, _, _):
      [
        "a backup to vouch for \(n.label), whose request \(id) cannot verify",
        "a backup to vouch for it",
      ]
    case .unconfirmed(let id, _, let author, let have, let need):
      [
        "\(count(.viewChangeAck, have, need)) for \(author)'s VIEW-CHANGE at \(id)",
        "ACKs at \(id)",
      ]
    case .newViewWaits(let id, _, .acknowledgements): ["VIEW-CHANGE-ACKs at \(id)"]
    case .newViewWaits(let id, _, .checkpoint):
      ["a VIEW-CHANGE that lets \(id) choose a checkpoint", "a VIEW-CHANGE at \(id)"]
    case .newViewWaits(let id, _, .undecided(let row, _, _)):
      ["a VIEW-CHANGE that lets \(id) decide \(row.sequence.label)", "a VIEW-CHANGE at \(id)"]
    case .newViewWaits(let id, _, .missingBody(_, let digest)):
      ["\(id) to fetch \(formatter.name(of: digest))"]
    default: stateTransferPhrases(for: fact)
    }
  }

  private func stateTransferPhrases(for fact: Reason.Fact) -> [String]? {
    switch fact {
    case .outdated(let id, _, let n, _, _), .transfer(let id, let n, _, _):
      world.rulesOff.contains(.stateTransfer) || world.lastExecuted(of: id) >= n
        ? nil : ["\(id) to fetch the state of checkpoint \(n.number)", "\(id) to fetch the state"]
    default: nil
    }
  }

  private func count(_ kind: Message.Kind, _ have: Int, _ need: Int) -> String {
    let count: Int = max(need - have, 1)
    return "\(count) \(have > 0 ? "more " : "")\(count == 1 ? kind.rawValue : kind.pluralName)"
  }

  /// States the rule that makes the wait necessary, with its section.
  package func ruleLine(for wait: Wait) -> String? {
    let phase: Milestone = if case .phase(let phase, _, _) = wait.goal { phase } else { .executed }
    return (rules(requiring: wait.missing) + rules(defining: phase)).first {
      $0.applies(to: formatter.protocol)
    }.map(formatter.statement)
  }

  private func rules(defining phase: Milestone) -> [Rule] {
    switch phase {
    case .prePrepared: [.prePrepared]
    case .prepared: [.prepared]
    case .logged: [.logInOrder]
    case .accepted: [.promiseKept]
    case .committed, .chosen: [.committed, .commitTold]
    case .executed: [.executeInOrder]
    }
  }

  /// Returns the rule of each protocol that requires what is missing.
  private func rules(requiring missing: Reason) -> [Rule] {
    for case .epochUnknown(.client, _) in missing.causes.map(\.fact) { return [.repliesOfEpoch] }
    for case .replyQuorum(let cause) in missing.causes.map(\.fact) {
      return [cause == .tentative ? .tentativeQuorum : cause == .read ? .readQuorum : .writeQuorum]
    }
    return switch missing.fact {
    case .votes(.prepare, _, _, _, _): [.prepared]
    case .votes(.checkpoint, _, _, _, _): [.stableCheckpoint]
    case .votes: [.committed, .committedByMajority, .acceptedByMajority]
    case .replies: [.firstReply, .replyQuorum]
    case .fullResult: [.digestReply]
    case .requestMissing, .notProposed: [.requestAtPrimary]
    case .primary: [.timeout]
    case .notAsked: [.join]
    case .windowFull: [.withinWatermarks]
    case .flowControl: [.flowControl]
    case .transfer, .outdated, .holdsOtherProposal: [.stateTransfer]
    case .viewChanges(_, _, false, _, _): [.newViewTimer]
    case .newViewWaits(_, _, .checkpoint): [.checkpointChoice]
    case .newViewWaits(_, _, .undecided): [.vouchedPrepared]
    case .newViewWaits(_, _, .missingBody): [.bodyHeld]
    case .newViewWaits, .unconfirmed: [.viewChangeAck]
    case .viewChanges, .election: [.newViewQuorum, .doViewChangeQuorum, .majorityPromises]
    case .elsewhere, .awaitsNewView, .fewActive: [.active, .viewChangingSilent, .promiseKept]
    case .unverifiedRequest: [.requestVouched]
    case .decisions: [.decisionVouched]
    case .recovering: [.recoveryQuorum]
    case .epochEnds: [.stableHandOver]
    case .epochUnknown: [.epochProof]
    case .decidedByOthers, .hasLeft: [.sameEpoch]
    case .message(_, _, _, .copy(.judged(let result), _)): [result.rule]
    case .unusableMAC(_, _, _, .oldKey): [.keyCurrent]
    case .notYet(_, .executed, _): [.commitTold]
    case .notYet(_, let phase, _): rules(defining: phase)
    case .message, .misbehaves, .requestsUnknown, .unusableMAC: [.prePrepared]
    default: []
    }
  }
}
