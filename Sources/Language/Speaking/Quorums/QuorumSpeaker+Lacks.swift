internal import Evidence
package import PBFT
internal import Simulation

/// What a replica lacks of a number, and why each of it.
extension QuorumSpeaker {
  /// What a replica lacks of a number; where it runs as two copies, what each of them does.
  package func lacks(_ id: ReplicaID, of n: SequenceNumber) -> String {
    table.columns.indices.filter { table.columns[$0].replica == id }.map { place in
      let column = table.columns[place]
      let isDown = world.isCrashed(column.replica)
      return "\(column.name)\(isDown ? " (crashed)" : ""): \(lack(of: n, place))"
    }.joined(separator: "; ")
  }

  private func lack(of n: SequenceNumber, _ place: Int) -> String {
    let column = table.columns[place]
    let accepted = column.accepted.map(letter) ?? "nothing"
    func need(_ step: Need.Step) -> Need { world.settings(at: n).need(step) }
    switch world.lack(of: n, in: column) {
    case .noMember(let members):
      return "nothing: it is no member of epoch \(members.epoch), whose members decide on \(n)"
    case .state(let checkpoint):
      return
        "the state of \(checkpoint), which it fetches: the others have discarded what led there"
    case .discarded(let proof):
      let signers = proof.checkpoints.map(\.replica).sorted().map(\.description)
      return
        "nothing: \(n) is at or below its stable checkpoint \(proof.sequence), so its messages were "
        + "discarded (4.3); CHECKPOINTs of \(signers.joined(separator: ", ")) prove it"
    case .executedOther(let other):
      return "nothing: it has executed \(letter(other)) at \(n), though it accepts \(accepted) now"
    case .nothing: return "nothing: it has executed \(n)"
    case .checkpoints:
      return "nothing for \(n), which it has executed; the checkpoint of \(table.checkpoint) has "
        + "\(column.checkpoints.have) of \(need(.stable).threshold) CHECKPOINTs: "
        + reasons(table.checkpoints, place)
    case .proposal:
      let rest = reasons(table.proposals, place)
      return "the PRE-PREPARE of \(column.view) \(n)\(rest.isEmpty ? "" : ": \(rest)")"
    case .requests:
      return "the requests of \(accepted): it knows only their digest, and fetches them"
    case .votes(let kind):
      let tally = column.tally(kind)
      // While its view changes it accepts only CHECKPOINT, VIEW-CHANGE and NEW-VIEW (§4.4).
      let leaving =
        column.isActive
        ? ""
        : "; it changes to \(world.holder(of: column)?.view ?? column.view) and takes no votes (4.4)"
      return
        "\(tally.need - tally.have) of \(need(kind == .prepare ? .prepares : .quorum).threshold) "
        + "\(kind.message.rawValue)s for \(accepted): \(reasons(table.block(kind), place))\(leaving)"
    case .newView(let view):
      return "the new view: \(accepted) is committed here, and it changes to \(view)"
    case .lower(let lower):
      return "the execution of \(lower): \(n) is committed, and comes after it (4.2)"
    }
  }

  /// Why each vote does not count that a replica has not counted: `R1, R2 said a; R0 crashed`.
  private func reasons(_ block: QuorumBlock, _ place: Int) -> String {
    let column = table.columns[place]
    var groups: [(reason: String, names: [String])] = []
    // Those on their way are named together, with the one that arrives first.
    let coming = block.rows.map { $0.lamps[place] }.filter {
      $0.state.fate?.arrives != nil && !column.isLeftBehind(by: $0)
        && !isForOtherRequest($0, column)
    }
    func order(_ lamp: Lamp) -> (Int, Int) {
      (lamp.state.fate?.arrives?.microseconds ?? 0, lamp.copy ?? 0)
    }
    if let first = coming.min(by: { order($0) < order($1) }),
      let arrives = first.state.fate?.arrives
    {
      let next = coming.count > 1 ? "\(first.sender)'s " : ""
      groups.append(
        (
          "on the way (\(next)#\(first.copy ?? 0) at \(arrives.rounded) s)",
          coming.map(\.sender.description)
        ))
    }
    for row in block.rows {
      guard let reason = reason(row.lamps[place], column) else { continue }
      if let index = groups.firstIndex(where: { $0.reason == reason }) {
        groups[index].names.append("\(row.sender)")
      } else {
        groups.append((reason, ["\(row.sender)"]))
      }
    }
    return groups.map { "\($0.names.joined(separator: ", ")) \($0.reason)" }.joined(separator: "; ")
  }

  private func isForOtherRequest(_ lamp: Lamp, _ column: QuorumColumn) -> Bool {
    (lamp.kind == .prepare || lamp.kind == .commit) && lamp.digest != column.accepted
  }

  /// What is the matter with a vote, in a few words after its sender's name; nil where nothing is.
  private func reason(_ lamp: Lamp, _ column: QuorumColumn) -> String? {
    if column.isLeftBehind(by: lamp) { return "in \(lamp.view ?? column.view)" }
    switch lamp.state {
    case .counts, .unexpected, .discarded: return nil
    case .otherDigest: return "said \(lamp.digest.map(letter) ?? "something else")"
    case .early: return "early"
    case .later: return "for \(lamp.view.map(\.description) ?? "a later view")"
    case .withoutRequests: return "sent no requests"
    case .copy(.onItsWay) where isForOtherRequest(lamp, column):
      return "said \(lamp.digest.map(letter) ?? "")"
    case .copy(let fate): return reason(fate, lamp)
    case .absent(let isSent):
      return words(table.absence(of: lamp, isSent: isSent, in: column, world), lamp, column)
    }
  }

  private func reason(_ fate: CopyFate, _ lamp: Lamp) -> String? {
    switch fate {
    case .onItsWay, .own: nil
    case .held: "held (#\(lamp.copy ?? 0))"
    case .judged(let finding):
      finding.verdict == .refused
        ? "sent one that was refused (\(finding.rule.name))" : "came too late"
    // It has not been lost on any way that it never went.
    case .lost(.withheld): "withheld it"
    case .lost(let loss): "sent it, lost (\(speaker.brief(loss)))"
    case .unsent, .gone, .unknown: "has not sent it"
    }
  }

  func words(_ absence: Absence, _ lamp: Lamp, _ column: QuorumColumn) -> String {
    switch absence {
    case .crashed: "crashed"
    case .misbehaves: "misbehaves"
    case .talksToOtherCopy: "talks to \(column.replica)\(column.isTwin ? "" : "'") only"
    case .accepted(let digest): "accepted \(letter(digest))"
    case .gone:
      lamp.kind == .checkpoint
        ? "is past it, and its CHECKPOINT is not here" : "sent it, and it is not here any more"
    case .notExecuted: "has not executed \(table.checkpoint)"
    case .changesView(let view): "is changing to \(view)"
    case .inView(let view): "is in \(view)"
    case .proposedNothing: "has proposed nothing"
    case .withoutProposal: "has no PRE-PREPARE"
    case .withoutRequests: "has no requests"
    case .notPrepared: "not prepared"
    case .notSent: "has not sent it"
    }
  }
}
