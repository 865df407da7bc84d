internal import Explanations
internal import Search
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Says how the moves of an attack end when the rules are enabled.
extension AttackSentences {
  func outcome(of control: ControlRun) -> String {
    let moment: String =
      namesSteps ? "after step \(control.replay.start.step)" : "in time for this attack"
    let since: String = control.startsLate ? " enabled \(moment)" : ""
    let opening: String =
      "With \(subject(of: control))\(since), the same moves do not reach `\(goal.text)`"
    let other: AttackSentences = describing(control.replay)
    if violation != nil, goal.concernsClients {
      return "\(opening): at the end, \(formatter.clientOutcomes(in: other.world))."
    }
    guard violation?.invariant == .agreement, !other.world.holds(.violated(.agreement)),
      let n = attackedSequence
    else { return opening + "." }
    let recoveries: [String] =
      other.recoveryDescriptions(in: other.replay.events).suffix(1).map(\.text)
      + other.world.summaries.filter(\.isRecovering).map {
        "\($0.id) is still recovering, and cannot vote"
      }
    let clauses: [String] =
      recoveries + [voteShortage(at: n, in: other), changedReports(in: other)].compactMap(\.self)
    return "\(opening): \((clauses + [other.decision(at: n)]).joined(separator: "; "))."
  }

  /// Describes a request of the fork that gets too few votes to prepare in the other run.
  private func voteShortage(at n: SequenceNumber, in other: AttackSentences) -> String? {
    guard formatter.protocol.hasCertificates else { return nil }
    let stillPrepared: [LogEntryEvent] = other.loggedEntries
    let unprepared: LogEntryEvent? = loggedEntries.first { entry in
      entry.step > other.replay.start.step
        && violation?.witnesses.contains { $0.digest == entry.digest } == true
        && !stillPrepared.contains { ($0.digest, $0.view) == (entry.digest, entry.view) }
    }
    guard let digest = unprepared?.digest, let view = unprepared?.view else { return nil }
    var voters: [ReplicaID] = world.machines.filter {
      let earlier: PrePrepare? = other.replay.start.pbftReplica($0)?.log[n]?.prePrepare
      return earlier?.view == view && earlier?.digest == digest
    }
    var departed: [ReplicaID] = []
    for event in other.replay.events {
      guard let message = event.kind.messageWithID?.message,
        [.prePrepare, .prepare].contains(message.kind),
        (message.view, message.sequence, message.digest) == (view, n, digest)
      else { continue }
      switch event.kind {
      case .send(_, _, .replica(let id), _, _) where message.author == .replica(id):
        voters.append(id)
      case .receive(_, .prePrepare, _, .replica(let id), let result) where result.rule == .active:
        departed.append(id)
      default: break
      }
    }
    guard (1..<world.cluster.quorum).contains(Set(voters).count) else { return nil }
    return
      "only \(clause(voters, "vote")) for \(name(of: digest)) in \(formatter.label(view)), too few to prepare it there"
      + (departed.isEmpty
        ? "" : " (\(departed.allNames) stopped voting on asking for the next view)")
  }

  /// Describes the first view whose primary hears of other requests in the other run.
  private func changedReports(in other: AttackSentences) -> String? {
    func digests(_ start: ViewStart) -> Set<Digest> {
      Set(start.reports.compactMap(\.entry?.digest))
    }
    let starts: [ViewStart] = viewStarts
    return other.viewStarts.first { start in
      !start.reports.isEmpty
        && starts.contains { $0.view == start.view && digests($0) != digests(start) }
    }.map { "for \(formatter.label($0.view)), \(other.knowledge(at: $0))" }
  }

  /// Says what the correct replicas have executed at a sequence number on which they agree.
  private func decision(at n: SequenceNumber) -> String {
    let replicas: [ReplicaID] = world.machines.filter {
      !world.isFaulty($0) && world.executedDigest(at: n, by: $0) != nil
    }
    guard let digest = replicas.first.flatMap({ world.executedDigest(at: n, by: $0) }) else {
      return "no correct replica has executed \(n.label) when they end"
    }
    let view: View? = loggedEntries.first { $0.digest == digest }?.view
    return "\(clause(replicas, "execute")) \(name(of: digest)) at \(n.label)"
      + (view.map { ", as proposed in \(formatter.label($0))" } ?? "")
      + (world.correctReplicas.allSatisfy(replicas.contains)
        ? "" : ", and no correct replica executes anything else")
  }
}
