package import Evidence
internal import PBFT
package import Simulation

/// Tells what a table of quorums shows: what has become of each vote, and what a replica lacks.
package struct QuorumSpeaker: Sendable {
  let speaker: Speaker
  let world: World
  package let table: QuorumTable

  package init(_ table: QuorumTable, in world: World, _ speaker: Speaker) {
    self.speaker = speaker
    self.world = world
    self.table = table
  }

  func letter(_ digest: Digest) -> String { speaker.name(of: digest) }

  // MARK: A vote

  /// What has become of a vote at the replica of a column.
  package func sentence(_ lamp: Lamp, at own: QuorumColumn) -> String {
    let n = lamp.kind == .checkpoint ? table.checkpoint : table.sequence
    let view = lamp.kind == .checkpoint ? "" : " \(lamp.view ?? own.view)"
    let digest = lamp.digest.map { " \(letter($0))" } ?? ""
    let whose = lamp.isOwn ? "its own" : "\(lamp.sender)'s"
    let vote = "\(whose) \(lamp.kind.rawValue)\(view) \(n)\(digest)"
    let id = own.replica
    let also =
      lamp.second.map {
        "; another one for \(letter($0.digest)) was refused by \($0.finding.rule.name)"
      } ?? ""
    switch lamp.state {
    case .counts(let count):
      let spare = lamp.isSpare ? ", and there were enough without it" : ""
      return "\(id) holds \(vote): it counts\(count > 1 ? " \(count) times" : "")\(spare)\(also)"
    case .otherDigest:
      let held =
        lamp.kind == .checkpoint
        ? "its own state differs" : "it accepted " + (own.accepted.map(letter) ?? "nothing")
      return "\(id) keeps \(vote), which does not count: \(held)\(also)"
    case .early:
      let why =
        lamp.kind == .checkpoint
        ? "it has not executed \(n) itself (4.3)" : "the PRE-PREPARE is not here yet"
      return "\(id) keeps \(vote), which does not count yet: \(why)\(also)"
    case .later: return "\(id) keeps \(vote) until it enters \(lamp.view ?? own.view)"
    case .withoutRequests:
      return "\(id) holds \(vote), but knows only the digest of its requests, and fetches them"
    case .copy(let fate): return sentence(fate, of: vote, lamp, to: id)
    case .absent(let isSent):
      let why = words(table.absence(of: lamp, isSent: isSent, in: own, world), lamp, own)
      return "\(id) has no \(lamp.kind.rawValue) of \(lamp.sender) for \(n): \(lamp.sender) \(why)"
    case .discarded:
      return
        "\(id) has discarded its messages for \(n): h = \(world.pbft(id)?.low.number ?? 0) (4.3)"
    case .unexpected:
      let members = world.settings(at: n).members
      guard members.contains(lamp.sender) else {
        return "\(lamp.sender) is no member of epoch \(members.epoch): it has no say at \(n)"
      }
      let primary = world.settings(of: own.view).primary(of: own.view)
      return lamp.kind == .prePrepare
        ? "\(primary) leads \(own.view), the view of \(id): nobody else proposes (4.2)"
        : "\(primary) leads \(own.view): its PRE-PREPARE stands for its PREPARE (4.2)"
    }
  }

  private func sentence(
    _ fate: CopyFate, of vote: String, _ lamp: Lamp, to id: ReplicaID
  ) -> String {
    let copy = lamp.copy.map { "#\($0)" } ?? "a copy"
    let time = lamp.time?.rounded ?? "?"
    switch fate {
    case .onItsWay(let arrives):
      return "\(vote) is on its way to \(id): \(copy) arrives at \(arrives.rounded) s"
    case .held: return "\(vote) is held on its way to \(id): \(copy)"
    case .judged(let finding):
      return finding.verdict == .refused
        ? "\(id) refused \(vote) at \(time) s by the rule \(finding.rule.name): "
          + speaker.sentence(finding)
        : "\(id) got \(vote) too late, at \(time) s: " + speaker.sentence(finding)
    case .lost(.withheld): return "\(vote) was kept back from \(id) at \(time) s"
    case .lost(let loss): return "\(vote) to \(id) was lost at \(time) s: \(speaker.brief(loss))"
    case .unsent, .own, .gone, .unknown: return "\(vote) is not at \(id)"
    }
  }

  // MARK: A reply

  /// What has become of a replica's reply to a request.
  package func sentence(_ lamp: Lamp, replyTo request: RequestName) -> String {
    let row = table.replies.first { $0.request == request }
    let result = row?.results[lamp.sender.index].map { " \"\($0)\"" } ?? ""
    let reply = "REPLY\(result) of \(lamp.sender) to \(request)"
    switch lamp.state {
    case .counts:
      let need = world.settings.needs.replies
      return "\(request.client) holds the \(reply): it is one of \(need) equal replies (4.1)"
    case .otherDigest: return "\(request.client) holds the \(reply), which others contradict"
    case .copy(.onItsWay(let arrives)):
      return "the \(reply) is on its way: #\(lamp.copy ?? 0) arrives at \(arrives.rounded) s"
    case .copy(.held): return "the \(reply) is on its way: #\(lamp.copy ?? 0) is held"
    case .copy(.judged(let finding)):
      let verdict = finding.verdict == .refused ? "was refused" : "came too late"
      return "the \(reply) \(verdict): \(speaker.sentence(finding))"
    case .copy(.lost(.withheld)): return "the \(reply) was kept back by \(lamp.sender)"
    case .copy(.lost(let loss)): return "the \(reply) was lost: \(speaker.brief(loss))"
    default:
      return "\(request.client) has no \(reply): "
        + (table.columns[lamp.sender.index].isExecuted
          ? "it has executed it, but its reply is no longer known" : "it has not executed it")
    }
  }
}
