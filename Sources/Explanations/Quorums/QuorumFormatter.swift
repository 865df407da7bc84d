package import Evidence
internal import PBFT
package import Simulation

/// Describes a quorum table: the status of each vote, and what each replica still needs.
package struct QuorumFormatter: Sendable {
  let formatter: EventFormatter
  let world: World
  package let table: QuorumTable

  package init(_ table: QuorumTable, in world: World, _ formatter: EventFormatter) {
    self.formatter = formatter
    self.world = world
    self.table = table
  }

  func letter(_ digest: Digest) -> String { formatter.name(of: digest) }

  // MARK: A vote

  /// Describes the status of a vote at the replica that the column represents.
  package func sentence(_ voteStatus: VoteStatus, at own: QuorumColumn) -> String {
    let n = voteStatus.kind == .checkpoint ? table.checkpoint : table.sequence
    let view: String = voteStatus.kind == .checkpoint ? "" : " \(voteStatus.view ?? own.view)"
    let digest =
      voteStatus.digest.map {
        formatter.isMadeUp($0) ? " for \(formatter.phrase(for: $0))" : " \(letter($0))"
      } ?? ""
    let whose = voteStatus.isOwn ? "its own" : "\(voteStatus.sender)'s"
    let vote = "\(whose) \(voteStatus.kind.rawValue)\(view) \(n.label)\(digest)"
    let id = own.replica
    let also =
      voteStatus.second.map {
        ". A second vote, for \(formatter.phrase(for: $0.digest)), was rejected by rule "
          + $0.finding.rule.name
      } ?? ""
    switch voteStatus.state {
    case .counts(let count):
      let spare = voteStatus.isSpare ? ", but the quorum was already reached" : ""
      return "\(id) counts \(vote)\(count > 1 ? " \(count) times" : "")\(spare)\(also)"
    case .otherDigest:
      let held =
        voteStatus.kind == .checkpoint
        ? "its own state differs" : "it accepted " + (own.accepted.map(letter) ?? "nothing")
      return "\(id) stores \(vote) but does not count it, because \(held)\(also)"
    case .early where voteStatus.kind == .prePrepare:
      return
        "\(id) buffers \(vote) until other backups vouch for a request whose MAC is invalid here"
    case .early:
      let why =
        voteStatus.kind == .checkpoint
        ? "it has executed \(n.label) itself (2002 paper, section 4.4)"
        : world.holder(of: own)?.unverifiedProposal(at: n) == nil
          ? "the PRE-PREPARE arrives" : "it accepts the PRE-PREPARE"
      return "\(id) buffers \(vote) until \(why)\(also)"
    case .later:
      return "\(id) buffers \(vote) until it enters view \((voteStatus.view ?? own.view).name)"
    case .withoutRequests:
      return "\(id) has \(vote) but knows only the digest, so it is fetching the request"
    case .copy(let fate): return sentence(fate, of: vote, voteStatus, to: id)
    case .absent(let isSent):
      let why = words(
        table.missingVoteCause(of: voteStatus, isSent: isSent, in: own, world), voteStatus, own)
      return
        "\(id) has no \(voteStatus.kind.rawValue) for \(n.label) from \(voteStatus.sender) (\(why))"
    case .discarded:
      return
        "\(id) has discarded its messages for \(n.label), because its low watermark is \(world.summary(of: id).watermarks?.lowerBound.number ?? 0) (section 4.3)"
    case .unexpected:
      let members = world.settings(at: n).members
      guard members.contains(voteStatus.sender) else {
        return
          "\(voteStatus.sender) is not a member of epoch \(members.epoch), so it cannot vote on \(n.label)"
      }
      let primary = world.settings(of: own.view).primary(of: own.view)
      return voteStatus.kind == .prePrepare
        ? "\(id) is in view \(own.view.name), where only the primary \(primary) sends PRE-PREPAREs (section 4.2)"
        : "\(primary) is the primary of view \(own.view.name), so it sends a PRE-PREPARE instead of a PREPARE (section 4.2)"
    }
  }

  private func sentence(
    _ fate: DeliveryStatus, of vote: String, _ voteStatus: VoteStatus, to id: ReplicaID
  ) -> String {
    let copy = voteStatus.copy.map { "#\($0)" } ?? "the message"
    let time = voteStatus.time?.rounded ?? "?"
    switch fate {
    case .onItsWay(let arrives):
      return "\(vote) is in flight to \(id) (\(copy) arrives at \(arrives.rounded) s)"
    case .held: return "\(vote) to \(id) is held back (\(copy))"
    case .judged(let finding):
      return finding.verdict == .refused
        ? "\(id) rejected \(vote) at \(time) s under rule \(finding.rule.name): "
          + formatter.sentence(finding)
        : "\(id) received \(vote) too late, at \(time) s: " + formatter.sentence(finding)
    case .lost(.withheld): return "\(vote) was withheld from \(id) at \(time) s"
    case .lost(let loss): return "\(vote) to \(id) was lost at \(time) s: \(formatter.brief(loss))"
    case .unsent, .own, .gone, .unknown: return "\(id) does not have \(vote)"
    }
  }

  // MARK: A reply

  /// Describes the status of a replica's reply to a request.
  package func sentence(_ voteStatus: VoteStatus, replyTo request: RequestName) -> String {
    let row = table.replies.first { $0.request == request }
    let result = row?.results[voteStatus.sender.index].map { " \"\($0)\"" } ?? ""
    let own: Reply? = row?.replies[voteStatus.sender.index]
    let name: String =
      (own?.kind == .tentative ? "tentative " : "") + (own?.isDigest == true ? "digest " : "")
    let reply = "\(name)REPLY\(result) from \(voteStatus.sender) for \(request)"
    if let row, let sentence = sentence(voteStatus, in: row, named: reply) { return sentence }
    switch voteStatus.state {
    case .counts:
      let need = world.settings.needs.replies
      return
        "\(request.client) counts the \(reply) as one of the \(need) matching replies it needs (section 4.1)"
    case .otherDigest: return "\(request.client) has the \(reply), but other replies contradict it"
    case .copy(.onItsWay(let arrives)):
      return "the \(reply) is in flight (#\(voteStatus.copy ?? 0) arrives at \(arrives.rounded) s)"
    case .copy(.held): return "the \(reply) is held back (#\(voteStatus.copy ?? 0))"
    case .copy(.judged(let finding)):
      let verdict = finding.verdict == .refused ? "was rejected" : "arrived too late"
      return "the \(reply) \(verdict): \(formatter.sentence(finding))"
    case .copy(.lost(.withheld)): return "the \(reply) was withheld by \(voteStatus.sender)"
    case .copy(.lost(let loss)): return "the \(reply) was lost: \(formatter.brief(loss))"
    default:
      return "\(request.client) has no \(reply): "
        + (table.columns[voteStatus.sender.index].isExecuted
          ? "\(voteStatus.sender) executed the request, but its reply is no longer on record"
          : "\(voteStatus.sender) has not executed the request")
    }
  }
}
