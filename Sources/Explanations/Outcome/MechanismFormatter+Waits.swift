internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says what a request waits for, with the number that decides.
extension MechanismFormatter {
  func clause(_ need: QuorumNeed) -> String {
    let absence: String =
      need.areAbsentDown ? "with \(need.absent.names) down, " : "without \(need.absent.names), "
    let needed: String =
      switch need.needed {
      case .all(hindered: []): "all the others"
      case .all(let hindered): hindered.names
      case .faulty(let ids): ids.count == 1 ? "the faulty \(ids.names)" : "a faulty replica"
      case .oneOf(let ids) where ids.count > 3: "one of those \(ids.count)"
      case .oneOf(let ids): ids.map(\.description).joinedAsList(with: "or")
      }
    return (need.absent.isEmpty ? "" : absence) + "every quorum of \(need.quorum) needs \(needed)"
  }

  func clauses(_ failed: FailedView) -> [String] {
    let timeout: String = failed.timer.timeout.textInLargestUnit
    let resend: String? = failed.resend.map { "\($0.client) resends after \($0.wait.roughText)" }
    if case .lateMessage(let late) = failed.obstacle {
      let start: [String] = resend.map { ["\($0), which starts timers of \(timeout)"] } ?? []
      return start + [clause(Obstacle.lateMessage(late))]
    }
    let obstacle: [String] = failed.obstacle.map { [clause($0)] } ?? []
    let first: FailedView.Group = failed.groups[0]
    let timesOut: String =
      (failed.areAllBackups ? "the \(formatter.terms.backup)s time" : first.replicas.with("time"))
      + " out"
    let join: String = failed.joiners.isEmpty ? "" : "; \(failed.joiners.with("join")) in"
    if let resend { return obstacle + ["\(resend), and \(timesOut) \(timeout) later" + join] }
    let start: String = "\(timesOut) \(time(of: first))"
    guard failed.groups.count > 1 else { return obstacle + [start + join] }
    let second: FailedView.Group = failed.groups[1]
    guard let repair = failed.lateRepair else {
      return obstacle + ["\(start), and \(second.replicas.names) \(time(of: second))" + join]
    }
    return obstacle + [
      "when \(words.clause(repair)), \(first.replicas.with("have")) already left \(formatter.label(failed.view))",
      "\(second.replicas.with("time")) out \(time(of: second))" + join,
    ]
  }

  private func time(of group: FailedView.Group) -> String {
    "\(group.replicas.count == 1 ? "at" : "by") \(formatter.secondsText(group.end.time))"
  }

  func clause(_ late: [TracedMessage]) -> String {
    if late.count == 1 {
      return
        "the result waits for \(late[0].from)'s \(late[0].message.kind.rawValue), which reaches \(late[0].to) at \(formatter.secondsText(late[0].event.time))"
    }
    let kinds: String =
      late.count > 5 ? "" : ": " + late.map(\.message.kind.rawValue).joined(separator: ", ")
    return "\(late.count) delays add up\(kinds)"
  }

  func clause(_ obstacle: Obstacle) -> String {
    ObstacleFormatter(
      members: words.world.members.replicas, wait: words.outcome.waits.first, formatter: formatter
    ).clause(obstacle)
  }
}
