internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What the cluster is waiting for.
extension Narrator {
  /// The words after "Waiting for", the longest first; empty if nothing is awaited.
  package var awaited: [String] {
    guard world.supports(.inspection) else {
      return world.clients.compactMap(\.outstanding).prefix(1).map { "a reply to \($0.client)" }
    }
    // Sequence numbers are executed in order, so the lowest matters most.
    func order(_ waiting: WaitingRequest) -> Int {
      switch waiting.reason.fact {
      case .replies, .fullResult: 0
      case .votes(_, let n, _, _, _), .notYet(_, _, let n): n.number
      default: .max
      }
    }
    let all: [[String]] = world.progress().sorted { order($0) < order($1) }.prefix(2).map(variants)
    guard let first = all.first else { return awaitedByReplicas }
    return all.dropFirst().filter { $0 != first }.map { "\(first[0]). Also for \($0[0])" } + first
  }

  private func variants(_ waiting: WaitingRequest) -> [String] {
    if let copy = world.twinProgress(with: waiting.request).first {
      return [
        "a reply to \(waiting.request.client); \(formatter.sentence(copy))",
        "a reply to \(waiting.request.client)",
      ]
    }
    return variants(waiting.reason, towards: "a reply to \(waiting.request.client)")
  }

  /// Every waiting request with its whole chain of reasons, then the faults of the network.
  package var reasonsForWaiting: String {
    guard world.supports(.inspection) else {
      return awaited.first ?? "no client is waiting for a result"
    }
    let chains: [String] = world.progress().map { waiting in
      let copies: [String] = world.twinProgress(with: waiting.request).map(formatter.sentence)
      return "\(waiting.request): "
        + EventFormatter.joinedAsSentences(copies + [formatter.sentence(waiting.reason)])
    }
    let clauses: [String] = chains.isEmpty ? ["no client is waiting for a result"] : chains
    return EventFormatter.joinedAsSentences(
      (suggestsCommands ? clauses : clauses.withoutRemedies) + NetworkSummary(world).sentences)
  }

  /// What is still open when every client has its result.
  private var awaitedByReplicas: [String] {
    let replicas: [ReplicaID] = world.correct
    let changing: [ReplicaID] = replicas.filter { world.viewStatus(of: $0)?.isActive == false }
    if let view = changing.compactMap({ world.viewStatus(of: $0)?.view }).max() {
      let name: String = "\(formatter.terms.view) \(view.name)"
      guard world.summaries.contains(where: { $0.view == view && $0.isActive }) else {
        return ["the change to \(name)"]
      }
      return [
        "\(EventFormatter.list(changing)) to enter \(name)", "more replicas to enter \(name)",
      ]
    }
    let executed: SequenceNumber = replicas.map(world.lastExecuted).max() ?? .zero
    if let id = replicas.first(where: { world.lastExecuted(of: $0) < executed }) {
      let n: SequenceNumber = world.lastExecuted(of: id).next
      let goal: String = "\(id) to execute seq \(n.number)"
      return (world.whyNot(.executed, n, at: id).map(endings) ?? []).map { goal + $0 } + [goal]
    }
    for id in replicas {
      guard let next = world.pbft(id).flatMap(world.nextCheckpoint), !next.tally.isReached else {
        continue
      }
      return [
        "\(more(.checkpoint, next.tally.have, next.tally.need)) for seq \(next.sequence.number) "
          + "at \(id)"
      ]
    }
    return []
  }

  private func variants(_ reason: Reason, towards goal: String) -> [String] {
    // What a tentative or undone execution waits for is said by its cause.
    if [.tentative, .rolledBack].contains(reason.fact.topic), reason.causes.count == 1 {
      return variants(reason.causes[0], towards: goal)
    }
    let heads: [String] = missing(reason) ?? ["\(goal): \(formatter.brief(reason.fact))", goal]
    let endings: [String] = endings(reason)
    return heads.flatMap { head in endings.map { head + $0 } } + heads
  }

  /// What is missing, where the first reason names it.
  private func missing(_ reason: Reason) -> [String]? {
    let primary: String = formatter.terms.primary
    switch reason.fact {
    case .votes(let kind, let n, let id, let have, let need):
      return [
        "\(more(kind, have, need)) for seq \(n.number) at \(id)",
        "\(more(kind, have, need)) at \(id)",
      ]
    case .replies(let client, let have, let need):
      return ["\(more(.reply, have, need)) at \(client)"]
    case .viewChanges(let id, _, _, let have, let need):
      return ["\(more(.viewChange, have, need)) at \(id)"]
    case .election(let kind, _, let id, let have, let need):
      return ["\(more(kind, have, need)) at \(id)"]
    case .requestMissing(let request, let id, _):
      return ["\(request.client)'s request at the \(primary) \(id)", "the request at \(id)"]
    case .primary(let id, _, .crashed):
      guard next(in: reason) != nil else { return reason.causes.first.flatMap(missing) }

      return ["a timeout, as the \(primary) \(id) has crashed", "a timeout"]
    case .primary(let id, _, .misbehaves):
      return ["the faulty \(primary) \(id), or a timeout", "\(id) or a timeout"]
    case .fewActive(let view, _, _):
      return ["more replicas to enter \(formatter.terms.view) \(view.name)"]
    case .awaitsNewView(let id, _, let sender): return ["\(sender)'s NEW-VIEW at \(id)"]
    case .notProposed(let id, _, let n): return ["\(id) to propose seq \(n.number)"]
    case .notYet(let id, let phase, let n):
      return reason.causes.first.flatMap(missing) ?? [
        "seq \(n.number) to be \(phase.word) at \(id)"
      ]
    case .tentative, .rolledBack: return reason.causes.first { $0.fact != .split }.flatMap(missing)
    case .fullResult(let client, _, _): return ["the full result at \(client)"]
    case .decisions(let id, let n, let have, let need):
      return ["\(more(.decided, have, need)) for seq \(n.number) at \(id)"]
    case .unverifiedRequest(let id, let n, _, _):
      return ["a backup to vouch for seq \(n.number), whose request \(id) cannot verify"]
    case .unconfirmed(let id, _, let author, let have, let need):
      return ["\(more(.viewChangeAck, have, need)) for \(author)'s VIEW-CHANGE at \(id)"]
    case .newViewWaits(let id, _, let obstacle):
      return switch obstacle {
      case .acknowledgements: ["VIEW-CHANGE-ACKs at \(id)"]
      case .checkpoint:
        ["a VIEW-CHANGE that lets \(id) choose a checkpoint", "a VIEW-CHANGE at \(id)"]
      case .undecided(let row, _, _):
        ["a VIEW-CHANGE that lets \(id) decide \(row.sequence.label)", "a VIEW-CHANGE at \(id)"]
      case .missingBody(_, let digest): ["\(id) to fetch \(formatter.name(of: digest))"]
      }
    default: return nil
    }
  }

  private func more(_ kind: Message.Kind, _ have: Int, _ need: Int) -> String {
    let count: Int = max(need - have, 1)
    return "\(count) \(have > 0 ? "more " : "")\(count == 1 ? kind.rawValue : kind.plural)"
  }

  /// What will end the wait: a link that must be healed, else the next message or timer, else a command.
  private func endings(_ reason: Reason) -> [String] {
    let remedy: Command? = reason.remedies.first { if case .run = $0 { false } else { true } }
    let advice: [String] = suggestsCommands ? remedy.map { ["; type :\($0.text)"] } ?? [] : []
    if case .heal? = remedy, !canStillCome(reason) {
      let cause: String =
        NetworkSummary(world).groups.isEmpty ? ", blocked by a link" : ", blocked by the partition"
      return advice.map { cause + $0 } + [cause] + advice
    }
    guard let (due, fact) = next(in: reason) else { return advice }
    if case .votes(_, world.sequenceInConflict, _, _, _) = reason.fact, case .message = fact,
      !canStillCome(reason)
    {
      return [", but too few correct replicas agree", ", but too few agree"]
    }
    let time: String = formatter.seconds(due)
    switch fact {
    case .message(let kind, let from, let to, _):
      // A message further down the chain comes before the votes that are awaited.
      if case .votes(let vote, _, _, _, _) = reason.fact, vote != kind {
        return [
          "; \(to) first needs \(from)'s \(kind.rawValue), due at \(time)",
          "; \(to) first needs \(kind.rawValue)",
        ]
      }
      return [
        "; \(kind.rawValue) from \(from) reaches \(to) at \(time)",
        "; \(kind.rawValue) reaches \(to) at \(time)",
      ]
    case .timer(let owner, let name, _):

      let verb: String =
        name == .viewChange ? "times out" : name == .idle ? "resends" : "retries"
      return ["; \(owner) \(verb) at \(time)"]
    default: return []
    }
  }

  /// Whether enough of what is missing can still come over links that work.
  private func canStillCome(_ reason: Reason) -> Bool {
    let coming: Int = reason.causes.count { cause in
      if case .heal? = cause.remedies.first { false } else { next(in: cause) != nil }
    }
    return switch reason.fact {
    case .votes(_, _, _, let have, let need), .replies(_, let have, let need),
      .viewChanges(_, _, _, let have, let need), .election(_, _, _, let have, let need):
      coming >= need - have
    case .primary: next(in: reason) != nil
    case .notYet, .tentative, .rolledBack: reason.causes.contains(where: canStillCome)
    default: false
    }
  }

  /// The earliest message or timer in a chain of reasons; one that is itself awaited comes before its causes.
  private func next(in reason: Reason) -> (due: Instant, fact: Reason.Fact)? {
    let direct: [(due: Instant, fact: Reason.Fact)] = ([reason] + reason.causes).compactMap {
      cause in cause.fact.due.map { ($0, cause.fact) }
    }
    return (direct.isEmpty ? reason.causes.compactMap(next) : direct).min { $0.due < $1.due }
  }
}
