import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import SoakTest
import Teaching
import Testing

@Suite struct `Generated quiz questions` {
  /// Returns a simulation partway through a random run with faults.
  private static func world(_ seed: UInt64) -> World {
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: Int(seed % 60) + 3)
    return walk.world
  }

  @Test
  func `quiz answers match an independent computation in random states`() {
    var countsByKind: [QuizKind: Int] = [:]
    for seed in Seeds.sweep(1...1_000) {
      let world = Self.world(seed)
      var quiz = Quiz(seed: seed)
      for _ in 0..<12 {
        guard let item = quiz.next(about: world) else { break }
        countsByKind[item.kind, default: 0] += 1
        let choices = item.question.choices
        if Set(choices).count != choices.count || item.solution.correctChoices.count != 1
          || choices.count < 2
        {
          fail("\(item.kind): \(item.question.text): \(choices)", seed)
        }
        guard
          let expected = ReferenceAnswers(world: world, questionParameters: item.subject).answer(
            item.kind)
        else {
          if item.kind != .executes {
            fail("\(item.kind): \(item.question.text): no plain answer", seed)
          }
          continue
        }
        if item.kind == .missingPrepares || item.kind == .missingCommits,
          let replica = item.subject.replica.map({ world.replicas[$0.index] }),
          let n = item.subject.sequence,
          !replica.isActive || replica.log[n]?.prePrepare?.view != replica.view
        {
          fail("\(item.question.text): nobody counts votes of a view that is over", seed)
        }
        for wrongChoice in choices where wrongChoice != item.answer && item.kind == .refusal {
          if ReferenceAnswers(world: world, questionParameters: item.subject).isRejected(
            by: wrongChoice)
          {
            fail("\(item.question.text): \(wrongChoice) refuses it as well", seed)
          }
        }
        if expected != item.answer {
          fail(
            "\(item.kind): \(item.question.text): it says \(item.answer), plainly it is \(expected)",
            seed)
        }
      }
    }
    if Seeds.fromEnvironment == nil {
      for kind in QuizKind.allCases {
        #expect(countsByKind[kind, default: 0] > Sweep.threshold(11), "\(kind)")
      }
    }
  }

  @Test
  func `the question "which message makes this replica execute?" has exactly one right answer`()
    throws
  {
    var questionCount = 0
    for seed in Seeds.sweep(1...1_000) {
      let world = Self.world(seed)
      var quiz = Quiz(seed: seed, kinds: [.executes])
      guard let item = quiz.next(about: world), let id = item.subject.replica else { continue }
      questionCount += 1
      #expect(item.subject.messageIDs.count == item.question.choices.count)
      for (index, messageID) in item.subject.messageIDs.enumerated() {
        var worldAfterDelivery = world
        _ = try worldAfterDelivery.perform(.deliver(.number(messageID)))
        let causesExecution =
          worldAfterDelivery.replicas[id.index].lastExecuted > world.replicas[id.index].lastExecuted
        if causesExecution != (index == item.correctIndex) {
          fail(item.question.choices[index], seed)
        }
      }
    }
    #expect(questionCount > Sweep.threshold(10) || Seeds.fromEnvironment != nil, "\(questionCount)")
  }

  @Test
  func `the quiz skips questions that do not apply when a PBFT optimisation is enabled`() {
    var askedKinds: Set<QuizKind> = []
    for seed in Seeds.sweep(1...200) {
      var walk = RandomWalk(seed: seed, mixed: true)
      let settings = walk.world.settings
      guard settings.hasOptimisations, settings.cluster.hasMinimumSize else { continue }
      walk.injectFaults(rounds: Int(seed % 60) + 3)
      guard walk.world.members.epoch == 0 else { continue }
      var inapplicableKinds: [QuizKind] =
        settings.usesMACs ? [.preparedSet, .newViewPrePrepares] : []
      if settings.executesTentatively { inapplicableKinds += [.executes, .replies] }
      if settings.needsReplyQuorum || settings.usesDigestReplies { inapplicableKinds += [.replies] }
      for kind in QuizKind.allCases {
        var quiz = Quiz(seed: seed, kinds: [kind])
        guard let item = quiz.next(about: walk.world) else { continue }
        askedKinds.insert(kind)
        let expected = ReferenceAnswers(world: walk.world, questionParameters: item.subject).answer(
          kind)
        if inapplicableKinds.contains(kind) || (expected != item.answer && kind != .executes) {
          fail("\(kind): \(item.question.text): \(item.answer), not \(expected ?? "nil")", seed)
        }
      }
    }
    #expect(
      askedKinds.isSuperset(of: [.phase, .refusal, .window, .joins, .retry])
        || Seeds.fromEnvironment != nil)
  }

  @Test func `the same state and seed produce the same questions`() {
    let world = Self.world(7)
    func questionTexts(_ seed: UInt64) -> [String] {
      var quiz = Quiz(seed: seed)
      return (0..<12).compactMap { _ in quiz.next(about: world)?.question.text }
    }
    #expect(questionTexts(3) == questionTexts(3) && questionTexts(3).count == 12)
    #expect(questionTexts(3) != questionTexts(4))
  }

  @Test func `the quiz offers common misconceptions about PBFT as wrong choices`() throws {
    /// Returns the first generated question of `kind` that satisfies `matches`.
    func item(_ kind: QuizKind, where matches: (QuizItem) -> Bool) throws -> QuizItem {
      for seed in UInt64(1)...500 {
        var quiz = Quiz(seed: seed, kinds: [kind])
        if let item = quiz.next(about: Self.world(seed)), matches(item) { return item }
      }
      return try #require(nil as QuizItem?, "\(kind) was never asked so")
    }
    // Seven replicas send 6 × 6 = 36 PREPAREs. The choice 7 × 6 = 42 is wrong, because the primary
    // sends no PREPARE.
    let prepareCountQuizItem = try item(.messages) {
      $0.subject.clusterSize == 7 && $0.subject.messageKind == .prepare
    }
    #expect(
      prepareCountQuizItem.answer == "36" && prepareCountQuizItem.question.choices.contains("42"))
    let index = try #require(prepareCountQuizItem.question.choices.firstIndex(of: "42"))
    #expect(
      prepareCountQuizItem.solution.feedback(on: .choice(index))
        == Misconception.primarySendsPrepare.feedback)
    // "NEW-VIEW comes from 2f + 1 replicas" is wrong, because only the new primary sends it.
    let newViewQuizItem = try item(.newView) { _ in true }
    #expect(newViewQuizItem.answer.hasSuffix("alone"))
    #expect(newViewQuizItem.question.choices.contains("from 2f + 1 replicas"))
    // "Five replicas tolerate two faults" is wrong, because they tolerate only one.
    let faultToleranceQuizItem = try item(.tolerance) { $0.subject.clusterSize == 5 }
    #expect(
      faultToleranceQuizItem.answer == "1" && faultToleranceQuizItem.question.choices.contains("2"))
  }

  @Test func `the quiz is unavailable while a protocol rule is disabled`() throws {
    let configuration = try Configuration(parsing: "without=committed", base: Configuration())
    #expect(Quiz.unavailableReason(in: World(configuration)) != nil)
    #expect(Quiz.unavailableReason(in: World(Configuration())) == nil)
  }
}
