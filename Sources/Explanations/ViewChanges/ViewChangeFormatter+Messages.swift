package import Evidence
package import PBFT
internal import Simulation

/// Descriptions of VIEW-CHANGE and NEW-VIEW messages: their senders, their rejections, and the
/// reasons for the entries of O.
extension ViewChangeFormatter {
  /// Names the sender of a VIEW-CHANGE, adding a version number if a Byzantine replica sent several
  /// different ones.
  package func sender(_ sent: TrackedMessage<ViewChange>) -> String {
    let differs = viewChangeRecord.viewChanges.contains {
      $0.sender == sent.sender && $0.number > 0
    }
    let mark = world.isFaulty(sent.sender) ? marks.faulty : ""
    return "\(sent.sender)\(mark)" + (differs ? " (\(sent.number + 1))" : "")
  }

  /// Describes the view status of a replica's twin, a second instance with the same identity; nil
  /// if it has no twin.
  func secondCopy(_ id: ReplicaID) -> String? {
    world.twin(of: id).map { own in
      if own.isActive {
        return
          "(the second copy) \(own.isPrimary ? "is the primary of" : "is a backup in") view \(own.view.name)"
      }
      let have: Int = own.viewChanges.count { $0.view >= own.view }
      return
        "(the second copy) is changing to view \(own.view.name) and has \(have) of \(settings.needs.quorum) VIEW-CHANGEs"
    }
  }

  /// Which replica has rejected which VIEW-CHANGE, and by which rule.
  var refusedAsks: [String] {
    viewChangeRecord.viewChanges.flatMap { sent in
      members.compactMap { id in
        sent.arrival(at: id).fate.refusal.map {
          "\(id) rejects the VIEW-CHANGE from \(sender(sent)): \(formatter.sentence($0))"
        }
      }
    }
  }

  /// Lists the replicas that rejected a NEW-VIEW, with their reasons.
  ///
  /// If none has rejected an invalid NEW-VIEW yet, names its defect.
  func refusals(_ derivation: NewViewDerivation) -> [String] {
    guard let newView = derivation.newView else { return [] }
    let rejections: [(replica: ReplicaID, reason: String)] = members.compactMap { id in
      newView.arrival(at: id).fate.refusal.map { (id, formatter.sentence($0)) }
    }
    let texts: [String] = rejections.map(\.reason).uniqued().map { reason in
      "rejected by \(list(rejections.filter { $0.reason == reason }.map(\.replica))): \(reason)"
    }
    let flaw: String =
      derivation.isDecided
      ? "O differs from the set that V requires" : "the claims in V do not decide O"
    return texts.isEmpty && !derivation.isRight ? [flaw] : texts
  }

  /// Explains an entry of O in several wordings, noting if the new primary has to fetch, or has
  /// fetched, the request.
  package func reasons(_ row: NewViewRow, _ derivation: NewViewDerivation) -> [String] {
    let reasons: [String] =
      derivation.decision.flatMap { row.isWrong ? nil : claimReasons(row, $0, derivation) }
      ?? formatter.reasons(row, derivation.rulesOff)
    guard !row.isWrong, let digest = row.computed?.digest else { return reasons }
    let name = formatter.name(of: digest)
    // With MACs, the new primary fetches before it sends the NEW-VIEW.
    let last: Int = derivation.newView?.step ?? -1
    let first: Int = settings.usesMACs ? viewChangeRecord.asked[primary.index]?.step ?? last : last
    let hasFetched = viewChangeRecord.fetched.contains {
      $0.step >= first && $0.step <= last && $0.by == primary && $0.digest == digest
    }
    let told: (long: String, short: String)
    if viewChangeRecord.needsRequests(of: digest, at: row.sequence, in: world) {
      told = ("has only the digest of \(name) and fetches the request", "fetches \(name)")
    } else if hasFetched {
      told = ("had only the digest of \(name) and fetched the request", "fetched \(name)")
    } else {
      return reasons
    }
    return reasons.map { "\($0); \(primary) \(told.long)" }
      + reasons.map { "\($0); \(primary) \(told.short)" } + reasons
  }

  /// Names the running replicas that have already executed an entry of O; nil if there are none.
  package func executed(_ row: NewViewRow) -> String? {
    let digest = row.proposed ?? row.computed?.digest
    let those = world.pbftReplicas.filter { own in
      own.lastExecuted >= row.sequence && !world.isCrashed(own.id)
        && world.executed(insteadOf: digest, at: row.sequence, by: own.id) == nil
    }.map(\.id)
    return those.isEmpty
      ? nil
      : "\(list(those)) already executed \(row.sequence.label) and will not execute it again"
  }

  /// Describes a message's delivery to a replica, as a verb phrase to follow the replica's name.
  package func words(_ arrival: DeliveryRecord) -> String {
    let time = arrival.time.rounded
    return switch arrival.fate {
    case .unsent, .unknown: "was sent none"
    case .own: "is the sender"
    case .onItsWay(let arrives): "receives it at \(arrives.rounded) s"
    case .held: "is waiting for it (held back)"
    case .lost(let loss): "never received it (\(formatter.brief(loss)))"
    case .gone: "lost it in a crash"
    case .judged(let finding):
      switch finding.mark {
      case .refused: "rejected it at \(time) s"
      case .kept where finding.rule == .ownWords: "cannot verify it yet"
      case .late: "received it but no longer needed it"
      default: "counted it at \(time) s"
      }
    }
  }
}
