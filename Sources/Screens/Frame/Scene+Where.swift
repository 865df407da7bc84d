internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Where one is, and how things are, in sentences of one fact each.
extension Scene {
  var whereLines: [String] {
    let history = model.history
    let name = history.branches[history.branch].name
    var lines = [
      "step \(history.step) of \(history.end) on branch \(name), \(EventFormatter.seconds(world.now))"
    ]
    lines.append("\(cluster.replicaCount) replicas, \(views.spoken)")
    lines.append(formatter.sentence(world.guarantee))
    let off = settings.takenAway
    if !off.isEmpty { lines.append("disabled rules: \(off.map(\.name).joined(separator: ", "))") }
    lines.append(
      world.gravestViolation.map { "VIOLATED: \(formatter.sentence($0))" }
        ?? "safe: no invariant is violated")
    if let note = history.note(at: history.step) { lines.append("note: \(note)") }
    lines += watchedLines
    return lines + [
      "last event: \(lastEvent[0])", "next event: \(nextEvent[0])",
      "waiting: \(Narrator(world, suggestsCommands: !model.hasOpenTask).reasonsForWaiting)",
    ]
  }
}
