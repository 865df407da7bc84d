internal import Evidence
internal import PBFT
internal import Search
internal import Simulation

/// Questions about sizes, views and costs.
extension QuestionGenerator {
  /// Cluster sizes of the form n = 3f + 1 (§3).
  private static var sizesOfPaper: [Int] { [4, 7, 10, 13] }

  /// Asks how many faulty replicas a cluster tolerates: f = floor((n - 1) / 3) (§3).
  func tolerance(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let n = randomSource.number(4...16)
    let f = (n - 1) / 3
    var draft = QuestionDraft(
      subject: QuizSubject(size: n),
      text: "How many faulty replicas can a cluster of \(n) replicas tolerate?", right: "\(f)",
      reasons: [
        "PBFT needs at least 3f + 1 replicas, which is \(3 * f + 1) for f = \(f) (section 3)"
      ])
    draft.add("\((n - 1) / 2)", .majority)
    draft.add("\(f + 1)", "that would need \(3 * (f + 1) + 1) replicas (section 3)")
    if f > 1 {
      draft.add("\(f - 1)", "\(3 * (f - 1) + 1) replicas would be enough for that (section 3)")
    }
    return draft
  }

  /// Asks how many replicas two quorums share: at least f + 1, so at least one correct replica
  /// (§4).
  func overlap(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let size = randomSource.one(of: Self.sizesOfPaper)
    guard let cluster = Cluster(replicaCount: size) else { return nil }
    let (f, quorum) = (cluster.faultsTolerated, cluster.quorum)
    var draft = QuestionDraft(
      subject: QuizSubject(size: size),
      given: "There are \(size) replicas, and a quorum is 2f + 1 = \(quorum).",
      text: "At least how many replicas do any two quorums share?", right: "\(2 * quorum - size)",
      reasons: [
        "2 x \(quorum) - \(size) = \(f + 1) = f + 1, so at least one shared replica is correct (section 4.5.1)"
      ])
    draft.add("1", "a single shared replica could be faulty (section 4.5.1)")
    draft.add("\(f)", "f shared replicas could all be faulty (section 4.5.1)")
    draft.add("\(quorum)", "two quorums need not be identical (section 4.5.1)")
    return draft
  }

  /// Asks how many messages of one kind a request needs, such as (n - 1)^2 PREPAREs or n (n - 1)
  /// COMMITs (§4.2).
  func messageCount(_ randomSource: inout RandomSource) -> QuestionDraft? {
    let size = randomSource.one(of: Self.sizesOfPaper)
    guard let cluster = Cluster(replicaCount: size) else { return nil }
    let cost = Cost(ofOneRequestIn: cluster)
    let kind = randomSource.one(of: [Message.Kind.prePrepare, .prepare, .commit])
    let (right, reason) =
      switch kind {
      case .prePrepare: (cost.prePrepares, "the primary sends one to each of the n - 1 backups")
      case .prepare:
        (cost.prepares, "each of the n - 1 backups sends one to the n - 1 other replicas")
      default: (cost.commits, "each of the n replicas sends one to the n - 1 other replicas")
      }
    var draft = QuestionDraft(
      subject: QuizSubject(size: size, message: kind),
      text: "How many \(kind.rawValue)s are sent for one request with n = \(size) replicas?",
      right: "\(right)",
      reasons: ["\(reason) (section 4.2)"])
    switch kind {
    case .prePrepare:
      draft.add("\(size)", "the primary does not send one to itself")
      draft.add("\(size * (size - 1))", "only the primary sends PRE-PREPAREs (section 4.2)")
    case .prepare:
      draft.add("\(size * (size - 1))", .primaryPrepares)
      draft.add(
        "\(size - 1)",
        "each backup sends to all other replicas, not just to the primary (section 4.2)")
    default:
      draft.add("\((size - 1) * (size - 1))", "the primary also sends COMMITs (section 4.2)")
      draft.add(
        "\(size - 1)",
        "each replica sends to all other replicas, not just to the primary (section 4.2)")
    }
    draft.add("\(size * size)", "a replica does not send messages to itself")
    return draft
  }

  /// Asks which replica is the primary of a view: p = v mod n (§4).
  func leader(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard settings.primaries == .inTurn else { return nil }
    let view = View(randomSource.below(3 * cluster.replicaCount))
    let leader = settings.primary(of: view)
    var draft = QuestionDraft(
      subject: QuizSubject(view: view), given: "There are \(cluster.replicaCount) replicas.",
      text: "Which replica is the primary of view \(view.name)?", right: "\(leader)",
      reasons: ["with n replicas, the primary of view v is replica v mod n (section 4)"])
    let next = settings.primary(of: View(view.number + 1))
    draft.add("\(next)", "\(next) is the primary of view \(view.number + 1)")
    let before = settings.primary(of: View(view.number + cluster.replicaCount - 1))
    // View 0 has no previous view.
    let viewOfBefore: Int = view.number == 0 ? cluster.replicaCount - 1 : view.number - 1
    draft.add("\(before)", "\(before) is the primary of view \(viewOfBefore)")
    draft.add("the one with the most VIEW-CHANGEs", .primaryIsElected)
    return draft
  }

  /// Asks what happens when some replicas crash: execution stops if fewer than n - f remain (§3).
  func losing(_ randomSource: inout RandomSource) -> QuestionDraft? {
    guard world.faultCount == 0, correct.count >= 3 else { return nil }
    var left = correct.map(\.id)
    let count = randomSource.number(1...min(cluster.faultsTolerated + 1, left.count - 1))
    var lost: [ReplicaID] = []
    for _ in 0..<count { lost.append(left.remove(at: randomSource.below(left.count))) }
    let isAlive = count <= cluster.faultsTolerated
    let texts = [
      "requests are still executed",
      "execution stops, but safety still holds",
      "two correct replicas may execute different requests",
    ]
    var draft = QuestionDraft(
      subject: QuizSubject(others: lost.sorted()),
      given: "All \(cluster.replicaCount) replicas are correct.",
      text: "Now \(list(lost)) crash\(count == 1 ? "es" : "") permanently. What happens?",
      right: texts[isAlive ? 0 : 1],
      reasons: [
        "\(cluster.replicaCount - count) replicas remain, and a quorum needs "
          + "\(cluster.quorum) (sections 3 and 4.2)"
      ])
    draft.add(
      texts[isAlive ? 1 : 0],
      isAlive
        ? "the cluster keeps working with up to f = \(cluster.faultsTolerated) faulty (section 3)"
        : "a quorum needs \(cluster.quorum) replicas, but only \(cluster.replicaCount - count) remain (section 4.2)"
    )
    draft.add(
      texts[2], "crashes cannot cause that; it takes more than f Byzantine replicas (section 3)")
    return draft
  }
}
