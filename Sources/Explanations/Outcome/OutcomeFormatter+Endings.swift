internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Gives the details of how a run ends, and what would end a wait that is left.
extension OutcomeFormatter {
  var detailsOfEnding: [String] {
    var clauses: [String] = []
    if let violation = outcome.progress.violation {
      clauses.append(
        (violation.invariant == .agreement ? "" : "the invariant ") + formatter.sentence(violation))
    }
    switch outcome.ending {
    case .stalled(let duration?):
      clauses.append("no request advances for \(duration.microseconds / 1_000_000) s")
    case .stalled(nil): clauses.append("no event is pending")
    case .undecided: clauses.append("the look-ahead ends at its limit")
    case .settled where !world.settings.rulesDisabledByUser.isEmpty:
      clauses.append("there is no guarantee with a disabled rule")
    case .settled, .violated: break
    }
    return clauses
  }

  /// Letters follow the order of proposal, so a forgery may have the letter that one expects of a real request.
  var forgeries: [String] {
    guard !world.forgedDigests.isEmpty else { return [] }
    let forged: [String] = world.requestLabels.filter(world.forgedDigests.contains).map(
      formatter.name)
    let real: [String] = world.requestLabels.filter { !world.forgedDigests.contains($0) }.map(
      formatter.name)
    func clause(_ names: [String], _ adjective: String) -> String {
      (names.count > 4 ? "\(names.count) proposals" : names.joinedAsList())
        + " \(agreeing("are", with: names.count)) \(adjective)"
    }
    return [clause(forged, "forged") + (real.isEmpty ? "" : ", and " + clause(real, "genuine"))]
  }

  var wayOut: [String] {
    guard let way = outcome.wayOut else { return [] }
    let requests: String = "if \(way.client) sends \(pluralised(way.requestCount, "more request"))"
    switch way.goal {
    case .result(let name): return ["\(name.client) gets a result without a repair \(requests)"]
    case .phase(_, _, let id):
      let checkpoint: String =
        way.checkpoint.map {
          ", which \(agreeing("take", with: way.requestCount)) the others to checkpoint \($0.number)"
        } ?? ""
      return ["\(id) catches up by itself \(requests)\(checkpoint)"]
    case .view, .stableCheckpoint: return []
    }
  }

  var remedy: [String] {
    guard let remedy = outcome.remedy else { return [] }
    let commands: String = remedy.commands.map { "`\($0.text)`" }.joinedAsList()
    let effect: String =
      outcome.ending == .settled
      ? "let \(Array(outcome.laggingReplicas.prefix(1)).names) catch up" : "end the wait"
    let exception: String =
      remedy.unhelpedClients.isEmpty
      ? "" : ", except that of \(remedy.unhelpedClients.map(Principal.client).names)"
    return [
      "the \(noun("command", for: remedy.commands.count)) \(commands) would \(effect)\(exception)"
    ]
  }
}
