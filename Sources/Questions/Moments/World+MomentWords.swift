internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Says what a moment is, in a clause that can follow "when" or that begins "just before".
extension World {
  /// Returns the words for a moment that has not been found, which name only what it names itself.
  func words(for moment: FaultMoment) -> String {
    switch moment.topic {
    case .letter(let index): words(for: moment, request: DigestShortNames.name(of: index))
    case .sequence(let n): words(for: moment, request: n.label)
    case .view, .client, .request, nil: words(for: moment, request: nil)
    }
  }

  /// Returns the words for a moment that this state has just reached, with the request's letter.
  func wordsOnReaching(_ moment: FaultMoment) -> String {
    guard case .sequence(let n) = moment.topic else { return words(for: moment) }
    let holders = moment.replica.map { [$0] } ?? correctReplicas
    let digests = holders.compactMap { progress(of: n, at: $0).digest }.uniqued()
    let hasOneRequest = digests.count == 1 && sequenceInConflict != n
    return words(for: moment, request: hasOneRequest ? formatter.name(of: digests[0]) : n.label)
  }

  private func words(for moment: FaultMoment, request: String?) -> String {
    (moment.isBefore ? "just before " : "") + clause(for: moment, request: request)
  }

  /// Returns the event in the present if the moment is before it, and otherwise in the perfect.
  private func clause(for moment: FaultMoment, request: String?) -> String {
    func says(_ replicas: FaultMoment.Replicas, _ present: String, _ participle: String) -> String {
      guard moment.isBefore else { return "\(subject(replicas)) \(participle)" }
      let group = replicas == .all ? "the last replica" : "a replica"
      return "\(replicas.named?.description ?? group) \(present)"
    }
    let terms = settings.protocol.terms
    let object = request.map { " " + $0 } ?? ""
    let client = client(of: moment)?.description ?? "the client"
    switch moment.event {
    case .reached(let phase, let replicas): return says(replicas, phase.verb, phase.name) + object
    case .sent(let kind, let sender):
      let senders = sender.map(FaultMoment.Replicas.one) ?? .any
      guard kind != settings.protocol.proposalKind else {
        return says(senders, "proposes", "proposed") + object
      }
      let message = "\(kind == newViewKind ? "the" : "its") \(kind.rawValue)"
      return "\(says(senders, "sends", "sent")) \(message)\(request.map { " for " + $0 } ?? "")"
    case .backupsAskedForView:
      return
        "the \(terms.backup)s have sent their \(settings.protocol.viewChangeKinds[0].pluralName)"
    case .enteredView(let replicas):
      let entry = says(replicas, "enters", "entered")
      guard case .view(let view) = moment.topic else { return "\(entry) the next \(terms.view)" }
      return "\(entry) \(formatter.label(view))"
    case .stableCheckpoint(let replicas):
      let place = replicas == .all ? " at every replica" : replicas.named.map { " at \($0)" } ?? ""
      guard case .sequence(let n) = moment.topic else { return "a checkpoint is stable" + place }
      return "checkpoint \(n.number) is stable" + place
    case .result: return "\(client) \(moment.isBefore ? "gets" : "has") a result"
    case .requestResent:
      return "\(client) \(moment.isBefore ? "resends" : "has resent") the request"
    case .timePassed(let time): return "\(time.textInLargestUnit) has passed"
    }
  }

  private func client(of moment: FaultMoment) -> ClientID? {
    switch moment.topic {
    case .client(let id): id
    case .request(let name): name.client
    case .sequence, .letter, .view, nil: nil
    }
  }

  private func subject(_ replicas: FaultMoment.Replicas) -> String {
    switch replicas {
    case .one(let id): "\(id) has"
    case .only(let id): "only \(id) has"
    case .any: "a replica has"
    case .all:
      correctReplicas.count == cluster.replicaCount ? "all have" : "all correct replicas have"
    }
  }
}

extension Milestone {
  /// The verb for reaching the phase, as in "R1 prepares A".
  var verb: String {
    switch self {
    case .prePrepared: "pre-prepares"
    case .prepared: "prepares"
    case .committed: "commits"
    case .executed: "executes"
    case .logged: "logs"
    case .accepted: "accepts"
    case .chosen: "chooses"
    }
  }
}
