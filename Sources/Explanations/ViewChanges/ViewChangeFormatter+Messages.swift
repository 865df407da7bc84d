package import Evidence
package import PBFT
internal import Simulation

/// Who has asked and who has not, what was refused, and why O carries a number over.
extension ViewChangeFormatter {
  /// Whose VIEW-CHANGE it is, and which where a liar has sent several.
  package func sender(_ sent: TrackedMessage<ViewChange>) -> String {
    let differs = viewChangeRecord.viewChanges.contains {
      $0.sender == sent.sender && $0.number > 0
    }
    let mark = world.isFaulty(sent.sender) ? marks.faulty : ""
    return "\(sent.sender)\(mark)" + (differs ? " (\(sent.number + 1))" : "")
  }

  /// The replicas that have sent none, each with the reason, the longest text first.
  package var silent: [(id: ReplicaID, why: [String])] {
    members.compactMap { id in
      guard !viewChangeRecord.viewChanges.contains(where: { $0.sender == id }) else { return nil }
      switch viewChangeRecord.progress(of: id, in: world) {
      case .crashed(let since):
        let when = since.map { " at \($0.rounded) s" } ?? ""
        let enough =
          "; \(need(.newView).now) of \(settings.members.cluster.replicaCount) replicas are needed"
        return (id, ["crashed\(when)\(enough)", "crashed\(when)", "crashed"])
      case .beyond(let view, let isActive):
        return (id, ["\(isActive ? "is in" : "is changing to") view \(view.name)"])
      case .works: return (id, ["entered \(name) without sending a VIEW-CHANGE"])
      case .notAsked(let lower, true, _, _) where world.leads(id):
        let leads = "has sent no VIEW-CHANGE and is the primary of view \(lower.name)"
        return (
          id,
          [
            "\(leads); \(timer(id))", "\(leads); \(shortTimer(id))", leads,
            "has sent no VIEW-CHANGE",
          ]
        )
      default:
        return (
          id,
          [
            "has sent no VIEW-CHANGE; \(timer(id))", "has sent no VIEW-CHANGE; \(shortTimer(id))",
            "has sent no VIEW-CHANGE",
          ]
        )
      }
    }
  }

  /// Where the second copy of a replica stands, the longest way to say it first; nil where there is none.
  package func secondCopy(_ id: ReplicaID) -> [String]? {
    world.twin(of: id).map { own in
      let number = own.view.name
      if own.isActive {
        let leads = own.isPrimary ? "is the primary of" : "is a backup in"
        return ["(the second copy) \(leads) view \(number)", "\(leads) view \(number)"]
      }
      let have = own.viewChanges.count { $0.view >= own.view }
      return [
        "(the second copy) is changing to view \(number) and has \(have) of "
          + "\(settings.needs.quorum) VIEW-CHANGEs",
        "changing to view \(number), has \(have) of \(settings.needs.quorum)",
      ]
    }
  }

  /// Who has refused which VIEW-CHANGE by which rule, and whether the last step has decided it.
  package var refusedAsks: [(text: String, isNew: Bool)] {
    var told: [(text: String, isNew: Bool)] = []
    for sent in viewChangeRecord.viewChanges {
      for id in members {
        let arrival = sent.arrival(at: id)
        guard let finding = arrival.fate.refusal else { continue }
        let sentence =
          "\(id) rejects the VIEW-CHANGE from \(sender(sent)): \(formatter.sentence(finding))"
        told.append((sentence, arrival.step == world.step))
      }
    }
    return told
  }

  /// Who has refused a NEW-VIEW, and why; what is wrong with it, before anybody has.
  ///
  /// With each: whether the last step has decided it.
  package func refusals(_ derivation: NewViewDerivation) -> [(text: String, isNew: Bool)] {
    guard let newView = derivation.newView else { return [] }
    var told: [(sentence: String, by: [ReplicaID], isNew: Bool)] = []
    for id in members {
      let arrival = newView.arrival(at: id)
      guard let finding = arrival.fate.refusal else { continue }
      let sentence = formatter.sentence(finding)
      let place = told.firstIndex { $0.sentence == sentence } ?? told.count
      if place == told.count { told.append((sentence, [], false)) }
      told[place].by.append(id)
      told[place].isNew = told[place].isNew || arrival.step == world.step
    }
    let texts = told.map { ("rejected by \(list($0.by)): \($0.sentence)", $0.isNew) }
    let flaw: String =
      derivation.isDecided
      ? "O differs from the set that V requires" : "the claims in V do not decide O"
    return texts.isEmpty && !derivation.isRight ? [(flaw, false)] : texts
  }

  /// The reason of the choice, and whether the new primary can propose it at once, or could.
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

  /// Who has executed what O has at a number; nil where nobody has.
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

  /// What a replica did with a message, after its name.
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
