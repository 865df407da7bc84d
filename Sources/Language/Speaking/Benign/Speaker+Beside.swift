internal import Benign
internal import Evidence
internal import PBFT
package import Simulation

/// A world in a column, so that others can stand beside it.
extension Speaker {
  /// Who leads, what each replica has at each number, what it has cost, and what is violated.
  ///
  /// Digests have the names that they have for this speaker, so that they mean the same in all columns.
  package func column(of world: World, foreign: Companion.Foreign? = nil) -> Tabulation {
    let rows = heldAnywhere(in: world).suffix(Self.mostNumbers).map { n in
      ["\(n.number)"] + world.machines.map { cell(n, $0, in: world) }
    }
    let words = world.viewWords(arrow: ">")
    let clients = world.clients.compactMap { client -> String? in
      if let request = client.outstanding { return "\(request) waits" }
      return client.accepted.map {
        "\(client.id)/\($0.timestamp.number) accepted \(written($0.result))"
      }
    }
    let state =
      world.gravestViolation.map { violation in
        let who = violation.witnesses.map { "\($0.replica) \($0.digest.map(name) ?? "nothing")" }
        return "VIOLATED \(violation.invariant.name) at \(violation.sequence): \(Self.list(who))"
      } ?? "safe: nothing violated"
    let apart = foreign.map { ["not in this world: \($0.command.text)"] } ?? []
    return Tabulation(
      "\(world.protocolName) \(words.leader)", ["n"] + world.machines.map(\.description),
      rows: rows,
      remarks: apart + [state] + clients
        + [brief(world.guarantee), "messages so far: \(world.copiesSent)"])
  }

  /// `faults 1 of 1`, or `crash faults 0 of 1, liars 1 of 0: void`.
  private func brief(_ guarantee: Guarantee) -> String {
    let most = guarantee.faultsTolerated ?? 0
    let count =
      guarantee.countsLiars
      ? "crash faults \(guarantee.crashes) of \(most), liars \(guarantee.liars) of 0"
      : "faults \(guarantee.count) of \(most)"
    return count + (guarantee.isVoid ? ": void" : "")
  }

  private static var mostNumbers: Int { 8 }

  /// The numbers at which any replica has something.
  private func heldAnywhere(in world: World) -> [SequenceNumber] {
    guard world.supports(.certificates) else { return heldNumbers(in: world) }
    let used = world.pbftReplicas.flatMap { world.numbersInUse(at: $0).map(\.sequence) }
    let last = max(used.max() ?? .zero, world.machines.map(world.lastExecuted).max() ?? .zero)
    return last > .zero ? (1...last.number).map { SequenceNumber($0) } : []
  }

  /// `A done`; before that how far it has come: `A held`, `A decided`.
  private func cell(_ n: SequenceNumber, _ replica: ReplicaID, in world: World) -> String {
    if let executed = world.executed(at: n, by: replica) { return "\(name(of: executed)) done" }
    if n <= world.lastExecuted(of: replica) { return "done" }
    guard let own = world.pbft(replica) else {
      guard let number = world.logRow(at: n, of: replica),
        let digest = number.digest
      else { return "" }
      let isDecided = number.cells.count > 1 && number.cells[1] == .reached
      return "\(name(of: digest)) \(isDecided ? "decided" : "held")"
    }
    let facts = world.facts(of: n, at: own)
    guard let digest = facts.digest else { return "" }
    switch facts.phase {
    case .prepared: return "\(name(of: digest)) prepared"
    case .committed: return "\(name(of: digest)) decided"
    default: return "\(name(of: digest)) held"
    }
  }
}
