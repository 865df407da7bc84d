import Explanations
import PBFT
import Simulation
import Teaching

/// Computes the answers to quiz questions independently, by counting the messages that the replicas
/// hold.
///
/// This type uses none of the program's thresholds or vote counts, and computes the set O of a
/// NEW-VIEW itself.
struct ReferenceAnswers {
  let world: World
  let subject: QuizSubject

  private var n: Int { world.members.replicas.count }
  /// The largest f that satisfies n >= 3f + 1.
  private var f: Int { (0...n).last { 3 * $0 + 1 <= n } ?? 0 }
  private var replica: Replica { world.replicas[subject.replica?.index ?? 0] }

  func answer(_ kind: QuizKind) -> String? {
    switch kind {
    case .tolerance: "\((0...20).last { 3 * $0 + 1 <= subject.size ?? 0 } ?? 0)"
    case .overlap: overlap
    case .messages: "\(Self.cost(of: subject.message ?? .commit, n: subject.size ?? 4))"
    case .leader: "R\(leader(of: subject.view))"
    case .phase: phase(of: subject.sequence ?? .zero, at: replica)
    case .missingPrepares: "\(2 * f - votes(subject.sequence ?? .zero, at: replica).prepares)"
    case .missingCommits: "\(2 * f + 1 - votes(subject.sequence ?? .zero, at: replica).commits)"
    case .executes: nil
    case .refusal: rejectingRule
    case .window:
      "\(replica.stable.sequence.number + 1) to \(replica.stable.sequence.number + world.settings.logSize)"
    case .replies: "\(f + 1 - maxMatchingReplies)"
    case .retry:
      world.clients[subject.client?.index ?? 0].outstanding.map {
        "it sends \(RequestName($0)) again, to all replicas"
      }
    case .checkpoint:
      "\(2 * f + 1 - replica.checkpoints.count { $0.sequence == subject.sequence && $0.digest == ownCheckpoint })"
    case .prepared: describe(proofs(replica).map(\.sequence))
    case .proposals: proposals
    case .newView: "from R\(leader(of: subject.view)) alone"
    case .joins:
      subject.others.count > f
        ? "it also sends VIEW-CHANGE for view \(subject.view?.number ?? 0)"
        : "it stays in view \((subject.view?.number ?? 1) - 1)"
    case .losing:
      subject.others.count <= f
        ? "requests are still executed" : "execution stops, but safety still holds"
    }
  }

  /// The size of the smallest intersection of two quorums, as text.
  ///
  /// The two quorums are the first and the last 2f + 1 replicas.
  private var overlap: String {
    let size = subject.size ?? 4
    let quorum = 2 * ((size - 1) / 3) + 1
    return "\(Set(0..<quorum).intersection(Set((size - quorum)..<size)).count)"
  }

  /// Returns the index of the primary of `view`, by rotating through the replicas from view 0.
  private func leader(of view: View?) -> Int {
    var leader = 0
    for _ in 0..<(view?.number ?? 0) { leader = leader + 1 == n ? 0 : leader + 1 }
    return leader
  }

  private func votes(
    _ n: SequenceNumber, at replica: Replica
  ) -> (prepares: Int, commits: Int, isProposed: Bool) {
    guard let slot = replica.log[n], let proposal = slot.prePrepare else { return (0, 0, false) }
    let prepares = slot.prepares.filter {
      $0.digest == proposal.digest && $0.view == proposal.view && $0.replica != proposal.replica
    }
    let commits = slot.commits.filter { $0.digest == proposal.digest && $0.view == proposal.view }
    return (Set(prepares.map(\.replica)).count, Set(commits.map(\.replica)).count, true)
  }

  private func phase(of n: SequenceNumber, at replica: Replica) -> String? {
    let votes = votes(n, at: replica)
    guard votes.isProposed else { return nil }
    if replica.lastExecuted >= n { return "executed" }
    if votes.prepares < 2 * f { return "pre-prepared" }
    return votes.commits < 2 * f + 1 ? "prepared" : "committed"
  }

  /// Returns whether `rule` would reject the question's message, regardless of the other rules.
  func isRejected(by rule: String) -> Bool {
    guard let n = subject.sequence, let sender = subject.others.first else { return false }
    let low = replica.stable.sequence
    return switch rule {
    case "within-watermarks": n <= low || n.number > low.number + world.settings.logSize
    case "from-primary": subject.message == .prePrepare && sender != replica.primary
    case "not-from-primary": subject.message == .prepare && sender == replica.primary
    case "one-pre-prepare": subject.message == .prePrepare && replica.log[n]?.prePrepare != nil
    default: false
    }
  }

  private var rejectingRule: String? {
    guard let n = subject.sequence, let sender = subject.others.first else { return nil }
    let low = replica.stable.sequence
    if n <= low || n.number > low.number + world.settings.logSize { return "within-watermarks" }
    // Use `replica.primary` rather than v mod n, because some runs shuffle the order of primaries.
    // The question's text says which replica is the primary.
    let isFromPrimary = sender == replica.primary
    switch subject.message {
    case .prePrepare: return isFromPrimary ? "one-pre-prepare" : "from-primary"
    case .prepare: return isFromPrimary ? "not-from-primary" : nil
    default: return nil
    }
  }

  private var maxMatchingReplies: Int {
    let client = world.clients[subject.client?.index ?? 0]
    let results = client.replies.filter { $0.timestamp == client.outstanding?.timestamp }.map(
      \.result)
    return results.map { result in results.count { $0 == result } }.max() ?? 0
  }

  private var ownCheckpoint: Digest? {
    replica.ownCheckpoints.first { $0.sequence == subject.sequence }?.digest
  }

  // MARK: View changes

  private struct Proof {
    let sequence: SequenceNumber
    let view: View
    let digest: Digest
  }

  /// Returns the replica's prepared certificates above its stable checkpoint, from its current view
  /// or an earlier one.
  private func proofs(_ replica: Replica) -> [Proof] {
    replica.log.slots.filter { $0.sequence > replica.stable.sequence }.compactMap { slot in
      // The prepared predicate requires the requests themselves, not only their digest (§4.2).
      if let proposal = slot.prePrepare, slot.batch != nil,
        votes(slot.sequence, at: replica).prepares >= 2 * f
      {
        return Proof(sequence: slot.sequence, view: proposal.view, digest: proposal.digest)
      }
      return slot.certificate.map {
        Proof(sequence: slot.sequence, view: $0.view, digest: $0.digest)
      }
    }.sorted { $0.sequence < $1.sequence }
  }

  private func describe(_ sequences: [SequenceNumber]) -> String {
    sequences.isEmpty ? "nothing" : sequences.map { "seq \($0.number)" }.joined(separator: ", ")
  }

  /// The set O of a NEW-VIEW.
  ///
  /// Each sequence number between the latest stable checkpoint and the highest certificate gets the
  /// request prepared in the highest view, or null.
  private var proposals: String {
    let members = subject.others.map { world.replicas[$0.index] }
    let start = members.map(\.stable.sequence.number).max() ?? 0
    let allProofs = members.flatMap(proofs)
    let end = allProofs.map(\.sequence.number).max() ?? start
    guard end > start else { return "empty" }
    return ((start + 1)...end).map { number in
      let best = allProofs.filter { $0.sequence.number == number }.max { $0.view < $1.view }
      return "\(number):\(best.map { world.formatter.name(of: $0.digest) } ?? "null")"
    }.joined(separator: " ")
  }

  // MARK: Message counts

  /// Returns how many messages of a kind are sent until all `n` replicas have executed one request.
  static func cost(of kind: Message.Kind, n: Int) -> Int {
    costs[n]?[kind] ?? 0
  }

  private static let costs: [Int: [Message.Kind: Int]] = Dictionary(
    uniqueKeysWithValues: Cluster.sizes.map { size in
      var configuration = Configuration(scheme: .ideal)
      configuration.settings.cluster = Cluster(replicaCount: size) ?? .four
      var world = World(configuration)
      var counts: [Message.Kind: Int] = [:]
      let commands: [Command] = [
        .request(ClientID(0), .append(key: "x", value: "a")),
        .runUntil(.executed(SequenceNumber(1), nil, .allCorrect), within: nil),
      ]
      for traceEvent in commands.flatMap({ (try? world.perform($0)) ?? [] }) {
        if case .send(_, let message, _, _, _) = traceEvent.kind {
          counts[message.kind, default: 0] += 1
        }
      }
      return (size, counts)
    })
}
