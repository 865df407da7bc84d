internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Quiz questions about cluster and quorum sizes, the primary of a view, and message counts.
extension QuizGenerator {
  /// Cluster sizes of the form n = 3f + 1 (§3).
  private static var optimalClusterSizes: [Int] { [4, 7, 10, 13] }

  /// Asks how many faulty replicas a cluster tolerates: f = floor((n - 1) / 3) (§3).
  func faultToleranceQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let n = randomSource.integer(in: 4...16)
    let f = (n - 1) / 3
    var draft = QuizDraft(
      subject: QuizSubject(clusterSize: n),
      text: "How many faulty replicas can a cluster of \(n) replicas tolerate?",
      correctAnswer: "\(f)",
      answerExplanations: [
        "PBFT needs at least 3f + 1 replicas, which is \(3 * f + 1) for f = \(f) (section 3)"
      ])
    draft.addWrongAnswer("\((n - 1) / 2)", .majorityIsEnough)
    draft.addWrongAnswer("\(f + 1)", "that would need \(3 * (f + 1) + 1) replicas (section 3)")
    if f > 1 {
      draft.addWrongAnswer(
        "\(f - 1)", "\(3 * (f - 1) + 1) replicas would be enough for that (section 3)")
    }
    return draft
  }

  /// Asks how many replicas two quorums share: at least f + 1, so at least one correct replica
  /// (§4).
  func quorumOverlapQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let size = randomSource.randomElement(of: Self.optimalClusterSizes)
    guard let cluster = Cluster(replicaCount: size) else { return nil }
    let (f, quorum) = (cluster.faultsTolerated, cluster.quorum)
    var draft = QuizDraft(
      subject: QuizSubject(clusterSize: size),
      premise: "There are \(size) replicas, and a quorum is 2f + 1 = \(quorum).",
      text: "At least how many replicas do any two quorums share?",
      correctAnswer: "\(2 * quorum - size)",
      answerExplanations: [
        "2 x \(quorum) - \(size) = \(f + 1) = f + 1, so at least one shared replica is correct (section 4.5.1)"
      ])
    draft.addWrongAnswer("1", "a single shared replica could be faulty (section 4.5.1)")
    draft.addWrongAnswer("\(f)", "f shared replicas could all be faulty (section 4.5.1)")
    draft.addWrongAnswer("\(quorum)", "two quorums need not be identical (section 4.5.1)")
    return draft
  }

  /// Asks how many messages of one kind a request needs, such as (n - 1)^2 PREPAREs or n (n - 1)
  /// COMMITs (§4.2).
  func messageCountQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let size = randomSource.randomElement(of: Self.optimalClusterSizes)
    guard let cluster = Cluster(replicaCount: size) else { return nil }
    let messageCounts = Cost(ofOneRequestIn: cluster)
    let kind = randomSource.randomElement(of: [Message.Kind.prePrepare, .prepare, .commit])
    let (correctCount, reason) =
      switch kind {
      case .prePrepare:
        (messageCounts.prePrepares, "the primary sends one to each of the n - 1 backups")
      case .prepare:
        (messageCounts.prepares, "each of the n - 1 backups sends one to the n - 1 other replicas")
      default:
        (messageCounts.commits, "each of the n replicas sends one to the n - 1 other replicas")
      }
    var draft = QuizDraft(
      subject: QuizSubject(clusterSize: size, messageKind: kind),
      text:
        "How many \(kind.rawValue)s are sent for one request with n = \(size) replicas and no faults, counting one per recipient?",
      correctAnswer: "\(correctCount)",
      answerExplanations: ["\(reason) (section 4.2)"])
    switch kind {
    case .prePrepare:
      draft.addWrongAnswer("\(size)", "the primary does not send one to itself")
      draft.addWrongAnswer(
        "\(size * (size - 1))", "only the primary sends PRE-PREPAREs (section 4.2)")
    case .prepare:
      draft.addWrongAnswer("\(size * (size - 1))", .primarySendsPrepare)
      draft.addWrongAnswer(
        "\(size - 1)",
        "each backup sends to all other replicas, not just to the primary (section 4.2)")
    default:
      draft.addWrongAnswer(
        "\((size - 1) * (size - 1))", "the primary also sends COMMITs (section 4.2)")
      draft.addWrongAnswer(
        "\(size - 1)",
        "each replica sends to all other replicas, not just to the primary (section 4.2)")
    }
    draft.addWrongAnswer("\(size * size)", "a replica does not send messages to itself")
    return draft
  }

  /// Asks which replica is the primary of a view: p = v mod n (§4).
  func primaryOfViewQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    let view = View(randomSource.integerBelow(3 * cluster.replicaCount))
    let primary = settings.primary(of: view)
    var draft = QuizDraft(
      subject: QuizSubject(view: view), premise: "There are \(cluster.replicaCount) replicas.",
      text: "Which replica is the primary of view \(view.name)?", correctAnswer: "\(primary)",
      answerExplanations: ["with n replicas, the primary of view v is replica v mod n (section 4)"])
    let nextPrimary = settings.primary(of: View(view.number + 1))
    draft.addWrongAnswer(
      "\(nextPrimary)", "\(nextPrimary) is the primary of view \(view.number + 1)")
    let previousPrimary = settings.primary(of: View(view.number + cluster.replicaCount - 1))
    // View 0 has no previous view, so use view n - 1, whose primary is the last in the rotation.
    let viewOfPreviousPrimary: Int = view.number == 0 ? cluster.replicaCount - 1 : view.number - 1
    draft.addWrongAnswer(
      "\(previousPrimary)", "\(previousPrimary) is the primary of view \(viewOfPreviousPrimary)")
    draft.addWrongAnswer("the one with the most VIEW-CHANGEs", .primaryIsElected)
    return draft
  }

  /// Asks what happens when some replicas crash: execution stops if fewer than n - f remain (§3).
  func crashOutcomeQuestion(_ randomSource: inout RandomSource) -> QuizDraft? {
    guard world.faultCount == 0, correctReplicas.count >= 3 else { return nil }
    var survivors = correctReplicas.map(\.id)
    let crashCount = randomSource.integer(
      in: 1...min(cluster.faultsTolerated + 1, survivors.count - 1))
    var crashed: [ReplicaID] = []
    for _ in 0..<crashCount {
      crashed.append(survivors.remove(at: randomSource.integerBelow(survivors.count)))
    }
    let makesProgress = crashCount <= cluster.faultsTolerated
    let outcomeTexts = [
      "requests are still executed",
      "execution stops, but safety still holds",
      "two correct replicas may execute different requests",
    ]
    var draft = QuizDraft(
      subject: QuizSubject(otherReplicas: crashed.sorted()),
      premise: "All \(cluster.replicaCount) replicas are correct, and messages arrive in time.",
      text:
        "Now \(replicaListText(crashed)) \(agreeing("crash", with: crashCount)) permanently. What happens in the end?",
      correctAnswer: outcomeTexts[makesProgress ? 0 : 1],
      answerExplanations: [
        "\(cluster.replicaCount - crashCount) replicas remain, and a quorum needs "
          + "\(cluster.quorum) (sections 3 and 4.2)"
      ])
    draft.addWrongAnswer(
      outcomeTexts[makesProgress ? 1 : 0],
      makesProgress
        ? "the cluster keeps working with up to f = \(cluster.faultsTolerated) faulty (section 3)"
        : "a quorum needs \(cluster.quorum) replicas, but only \(cluster.replicaCount - crashCount) remain (section 4.2)"
    )
    draft.addWrongAnswer(
      outcomeTexts[2],
      "crashes cannot cause that; it takes more than f Byzantine replicas (section 3)")
    return draft
  }
}
