internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// One clause for each finding, defence and rescue.
extension OutcomeFormatter {
  func description(of finding: RunFinding) -> String {
    description(of: finding.kind, at: finding.nodes)
  }

  func description(of kind: RunFinding.Kind, at nodes: [Principal]) -> String {
    switch kind {
    case .readAnswered: "\(nodes.with("answer")) the read directly, without ordering it"
    case .executedTentatively: "\(nodes.with("execute")) tentatively, without waiting for COMMITs"
    case .requestResent: "\(nodes.with("resend")) the request"
    case .repeatSkipped: "\(nodes.with("skip")) the repeat, which has the same timestamp"
    case .timeout(_, isForced: true): "\(nodes.with("are")) made to time out"
    case .timeout: "\(nodes.with("time")) out"
    case .regularViewChange: "\(nodes.with("start")) a regular view change"
    case .executed: "\(nodes.with("execute")) a request"
    case .nullExecuted: "\(nodes.with("execute")) a null request"
    case .rolledBack: "\(nodes.with("roll")) back a tentative execution"
    case .stateFetched: "\(nodes.with("fetch")) a checkpoint's state"
    case .checkpointStable: "a checkpoint becomes stable at \(nodes.names)"
    case .membersChanged: "\(nodes.with("adopt")) the new membership"
    case .violated(let invariant): "\(invariant.name) is violated"
    }
  }

  func clause(_ reads: [StaleRead]) -> String {
    "\(reads.map { Principal.replica($0.replica) }.with("answer")) the read from a stale state, without \((reads.map(\.missing).max() ?? .zero).label)"
  }

  func clause(_ defence: OutcomeCauses.Defence) -> String {
    switch defence {
    case .check(let group): clause(group, at: group.recipients)
    case .replies(let lies): clause(lies)
    case .repeatSkipped(let finding): description(of: finding)
    case .joinThreshold(let count):
      "the others join only after \(count) replicas have asked"
        + (count == world.cluster.weakQuorum ? " (f + 1)" : "")
    case .otherVotes(let quorum, _, avoidsFaults: true) where quorum.count <= 5:
      "\(quorum.allNames) are a quorum of \(quorum.count)"
    case .otherVotes(let quorum, _, avoidsFaults: true):
      "\(quorum.count) other replicas are a quorum"
    case .otherVotes(let quorum, let id, _):
      "\(id) still gets a quorum, with the votes of \(quorum.count <= 5 ? quorum.allNames : quorum.names)"
    case .earlierVotes(let quorum, _):
      "the votes already sent still count, so \(quorum.count <= 5 ? quorum.allNames : quorum.names) are a quorum"
    case .oneOperation(let operation): "only one of them is executed (\(operation))"
    case .relay(let copy): "\(copy.from) forwards the request to \(copy.to)"
    case .otherReplies(let ids):
      "the client needs only what \(ids.map(Principal.replica).with("reply"))"
    }
  }

  func clause(_ group: MessageGroup<RunFault.Reception>, at nodes: [Principal]) -> String {
    let messages: String = group.count == 1 ? group.kinds[0].rawValue : group.kinds.pluralNames
    switch group.label {
    case .rejected(.newViewComputed):
      return
        "\(nodes.with("recompute")) the re-proposals and \(agreeing("reject", with: nodes.count)) the NEW-VIEW of \(group.senders.names)"
    case .rejected(.newViewQuorum):
      return "\(nodes.with("reject")) the NEW-VIEW, which has too few valid VIEW-CHANGEs"
    case .rejected(let rule):
      return
        "\(nodes.with("reject")) \(group.count == 1 ? "one " : "")\(messages) from \(group.senders.names) (\(formatter.briefReasons(rejectedBy: rule).first ?? rule.title))"
    case .mismatched: return "\(nodes.with("count")) only votes that match the proposal"
    case .ignoredAsRepeat: return "\(nodes.with("ignore")) the repeated \(messages)"
    case .answeredAgain:
      return "\(nodes.with("send")) the stored reply again, without a second execution"
    case .acceptedForgery:
      let author: Principal? = TracedMessage(group.example)?.message.author
      return
        "\(nodes.with("accept")) what \(group.senders.with("send")) in the name of \([author].compactMap(\.self).names)"
    }
  }

  private func clause(_ lies: FalseReplies) -> String {
    let client: ClientID = lies.answer.name.client
    let count: Int = lies.answer.repliers.count
    let need: String =
      world.settings.executesTentatively && count < world.cluster.quorum
      ? "\(client) needs \(world.cluster.quorum) matching tentative replies or \(count) committed ones"
      : "\(client) needs \(count) matching replies"
        + (count == world.cluster.weakQuorum ? " (f + 1)" : "")
    return switch lies.fate {
    case .enoughButLate:
      "enough true replies reach \(client) first, and the result is correct only for that reason"
    case .outvoted where lies.senders.count >= count:
      "\(need), and the false ones differ from each other"
    case .outvoted:
      "\(need), and the true ones outvote \(lies.senders.map(Principal.replica).names)"
    case .late:
      "\(client) has the result before a false reply to it arrives, and would need \(count) that match"
    }
  }

  func clause(_ rescue: Rescue) -> String {
    let node: String = [rescue.event.kind.participant].compactMap(\.self).names
    switch rescue.kind {
    case .timelyMessages, .lateMessage:
      return TracedMessage(rescue.event).map {
        "the \(rescue.kind == .lateMessage ? "delayed " : "")\($0.message.kind.rawValue) from \($0.from) reaches \($0.to)"
      } ?? ""
    case .viewChange: return "\(node) times out"
    case .regularViewChange: return "\(node) starts a regular view change"
    case .clientResend(let id):
      let sequel: String? =
        rescue.senderOfStoredReply.map { _ in
          " and gets the stored result, without a second execution"
        }
        ?? rescue.relay.map { ", and \($0.from) forwards it to \($0.to)" }
      return "\(id) resends \(id == rescue.answer.name.client ? "the" : "its own") request"
        + (sequel ?? "")
    case .retransmission:
      guard let copy = rescue.firstUsefulMessage, copy.message.kind != .reply else {
        return "\(node) asks for missing messages"
      }
      if copy.message.kind == .request {
        return "\(copy.from) relays \(copy.message.author)'s request to \(copy.to)"
      }
      let wasAskedFor: Bool = rescue.deliveries.first?.event != copy.event
      if wasAskedFor, rescue.event.kind.participant == copy.to {
        return "\(node) asks for what it lacks, and gets \(name(of: copy))"
      }
      return "a retransmission brings \(name(of: copy)) to \(copy.to)"
    case .heartbeat:
      return
        "\(node) sends its next \(formatter.protocol.hasCertificates ? "null request" : "heartbeat")"
    case .laterRequest: return "another request is sent"
    case .command(let command):
      if let copy = rescue.relay {
        return
          "\(clause(command)), and \(copy.from) relays \(copy.message.author)'s request to \(copy.to)"
      }
      guard command.role == .repair, let copy = rescue.firstUsefulMessage else {
        return clause(command)
      }
      if rescue.deliveries.first?.message.kind == .status {
        return "\(clause(command)), and the missing messages are resent"
      }
      return "\(clause(command)), and \(copy.to) then gets \(name(of: copy))"
    }
  }

  /// A message may come from another replica than its author.
  private func name(of copy: TracedMessage) -> String {
    "\(copy.message.author)'s \(copy.message.kind.rawValue)"
  }

  /// Describes a command that has ended a wait.
  func clause(_ command: Command) -> String {
    switch command {
    case .restart(let id), .restartEmpty(let id): replicas(restartingWith: id).with("restart")
    case .release: "a held message is released"
    case .each(.release, _): "what was held back is released"
    case .honest(let id): "\(id) follows the protocol again"
    case .honestClient(let id): "\(id) follows the protocol again"
    case .rule(_, let isOn): "the rule is switched \(isOn ? "on" : "off")"
    case .forge(let forgery): "\(forgery.from) makes up a message"
    default: command.role == .repair ? "the links heal" : "a message is sent by hand"
    }
  }

  /// Returns a replica, and the others that restart whenever it does.
  private func replicas(restartingWith id: ReplicaID) -> [ReplicaID] {
    func restartTimes(_ id: ReplicaID) -> [Instant] {
      (causes?.faults ?? []).filter { $0.command == .crash(id) }.compactMap(\.repair?.time)
    }
    let times: [Instant] = restartTimes(id)
    return times.isEmpty ? [id] : world.machines.filter { restartTimes($0) == times }
  }

  func expiry(_ event: TraceEvent) -> String? {
    guard case .timerFired(let node, let name) = event.kind.unwrappingTwin else { return nil }
    return "the \(name.keyword) timer of \(node) expires"
  }

  /// Describes the result of a replay.
  func summary(of result: RunResult) -> String {
    let count: Int = result.viewChangeCount
    let noun: String = world.settings.rotationInterval == nil ? viewChangeNoun : "failed view"
    let views: String =
      result.hasViewChanged ? count == 1 ? "one \(noun)" : "\(count) \(noun)s" : "no \(noun)"
    let waiting: [Principal] = result.waitingClients.map(Principal.client)
    switch result.ending {
    case .violated(let invariant):
      return
        "\(invariant.name) is violated\(result.hasViewChanged ? " in a later \(formatter.terms.view)" : "")"
    case .undecided: return "the run is undecided"
    case .stalled:
      return
        "\(waiting.with("are")) left waiting after \(pluralised(result.resultCount, "result")), with \(views)"
    case .settled:
      let lagging: String =
        result.laggingReplicas.isEmpty
        ? ""
        : ", and \(result.laggingReplicas.map(Principal.replica).with("are")) left behind"
      return
        (result.slowest.map {
          "the \(result.resultCount > 1 ? "slowest " : "")result comes after \(seconds($0.latency))"
        } ?? "the run settles") + ", with \(views)\(lagging)"
    }
  }
}
