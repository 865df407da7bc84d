internal import PBFT
internal import Scenarios
package import Simulation

/// Generates a series of questions about a cluster; the same state and seed always give the same
/// questions.
package struct Quiz: Sendable {
  private var randomSource: RandomSource
  /// The kinds of questions to generate.
  private let kinds: [QuizKind]
  /// The kinds of question that were asked recently.
  ///
  /// The quiz avoids these kinds unless no other kind applies.
  private var recentKinds: [QuizKind] = []

  package init(seed: UInt64, kinds: [QuizKind] = QuizKind.allCases) {
    randomSource = RandomSource(seed)
    self.kinds = kinds.isEmpty ? QuizKind.allCases : kinds
  }

  /// Returns the reason why no questions can be generated for this cluster, or nil if they can.
  package static func unavailableReason(in world: World) -> String? {
    if !world.supports(.generatedLessons) { return world.pbftOnlyMessage }
    if !world.rulesOff.isEmpty || !world.cluster.hasEnoughReplicas {
      return "quiz questions assume the full protocol, but a rule is disabled"
    }
    if !world.cluster.hasMinimumSize {
      return
        "quiz questions assume 3f + 1 replicas, but this cluster has \(world.cluster.replicaCount)"
    }
    return nil
  }

  /// Returns the next question about the cluster's state.
  ///
  /// Returns nil if the cluster does not support quizzes or none of the requested kinds applies.
  package mutating func next(about world: World) -> QuizItem? {
    guard Self.unavailableReason(in: world) == nil else { return nil }
    var candidates = kinds.filter { !recentKinds.contains($0) }
    var fallbackKinds = recentKinds.filter(kinds.contains)
    while !candidates.isEmpty || !fallbackKinds.isEmpty {
      if candidates.isEmpty { (candidates, fallbackKinds) = (fallbackKinds, []) }
      let kind = candidates.remove(at: randomSource.integerBelow(candidates.count))
      guard let item = kind.generateQuestion(world, &randomSource) else { continue }
      recentKinds.append(kind)
      if recentKinds.count > kinds.count / 2 { recentKinds.removeFirst() }
      return item
    }
    return nil
  }

  /// The default `retryLimit` of `generateQuestions`: the number of consecutive attempts that may
  /// fail to find a new question.
  package static let defaultRetryLimit: Int = 200

  /// Returns up to `count` distinct questions, each about a randomly chosen step of the history.
  ///
  /// An attempt fails if it finds no new question. The search gives up once it has reached both of
  /// two limits: `retryLimit` failures in a row, and `count + 20` failures in total.
  package mutating func generateQuestions(
    _ count: Int, about history: History, retryLimit: Int = Quiz.defaultRetryLimit
  ) -> [QuizItem] {
    var (items, missCount, consecutiveMissCount): ([QuizItem], Int, Int) = ([], 0, 0)
    while items.count < count, missCount < count + 20 || consecutiveMissCount < retryLimit {
      var historyAtStep = history
      historyAtStep.seek(randomSource.integerBelow(history.end + 1))
      guard let item = next(about: historyAtStep.world),
        !items.contains(where: { $0.question.text == item.question.text })
      else {
        missCount += 1
        consecutiveMissCount += 1
        continue
      }
      items.append(item)
      consecutiveMissCount = 0
    }
    return items
  }
}
