import Language
import PBFT
import Scenarios
import Search
import SeedSupport
import Simulation
import Teaching
import Testing

@Suite struct `Generated quiz questions` {
  /// Returns a simulation partway through a random run with faults.
  private static func world(_ seed: UInt64) -> World {
    var walk = RandomWalk(seed: seed)
    walk.injectFaults(rounds: Int(seed % 60) + 3)
    return walk.world
  }

  @Test(arguments: 0..<4)
  func `quiz answers match an independent computation in a thousand random states`(part: Int) {
    var asked: [QuizKind: Int] = [:]
    for seed in Seeds.part(part, of: 4, outOf: 1_000) {
      let world = Self.world(seed)
      var quiz = Quiz(seed: seed)
      for _ in 0..<6 {
        guard let item = quiz.next(about: world) else { break }
        asked[item.kind, default: 0] += 1
        let choices = item.question.choices
        if Set(choices).count != choices.count || item.solution.right.count != 1
          || choices.count < 2
        {
          fail("\(item.kind): \(item.question.text): \(choices)", seed)
        }
        guard let plain = ReferenceAnswers(world: world, subject: item.subject).answer(item.kind)
        else {
          if item.kind != .executes {
            fail("\(item.kind): \(item.question.text): no plain answer", seed)
          }
          continue
        }
        if item.kind == .missingPrepares || item.kind == .missingCommits,
          let own = item.subject.replica.map({ world.replicas[$0.index] }),
          let n = item.subject.sequence, !own.isActive || own.log[n]?.prePrepare?.view != own.view
        {
          fail("\(item.question.text): nobody counts votes of a view that is over", seed)
        }
        for wrong in choices where wrong != item.answer && item.kind == .refusal {
          if ReferenceAnswers(world: world, subject: item.subject).refuses(wrong) {
            fail("\(item.question.text): \(wrong) refuses it as well", seed)
          }
        }
        if plain != item.answer {
          fail(
            "\(item.kind): \(item.question.text): it says \(item.answer), plainly it is \(plain)",
            seed)
        }
      }
    }
    if Seeds.chosen == nil {
      for kind in QuizKind.allCases where asked[kind, default: 0] < 3 {
        Issue.record("\(kind) was asked \(asked[kind, default: 0]) times in part \(part)")
      }
    }
  }

  @Test func `a question on which message triggers execution has exactly one correct choice`()
    throws
  {
    var asked = 0
    for seed in Seeds.part(0, of: 1, outOf: 1_000) {
      let world = Self.world(seed)
      var quiz = Quiz(seed: seed, kinds: [.executes])
      guard let item = quiz.next(about: world), let id = item.subject.replica else { continue }
      asked += 1
      #expect(item.subject.messages.count == item.question.choices.count)
      for (place, message) in item.subject.messages.enumerated() {
        var after = world
        _ = try after.perform(.deliver(.number(message)))
        let executes =
          after.replicas[id.index].lastExecuted > world.replicas[id.index].lastExecuted
        if executes != (place == item.right) { fail(item.question.choices[place], seed) }
      }
    }
    #expect(asked > 10 || Seeds.chosen != nil, "\(asked)")
  }

  @Test func `with MACs or optimisations, the quiz asks only questions that it answers correctly`() {
    var asked: Set<QuizKind> = []
    for seed in Seeds.part(0, of: 1, outOf: 200) {
      var walk = RandomWalk(seed: seed, mixed: true)
      let settings = walk.world.settings
      guard settings.hasOptimisations, settings.cluster.isOfPaper else { continue }
      walk.injectFaults(rounds: Int(seed % 60) + 3)
      guard walk.world.members.epoch == 0 else { continue }
      var unfit: [QuizKind] = settings.usesMACs ? [.prepared, .proposals] : []
      if settings.executesTentatively { unfit += [.executes, .replies] }
      if settings.needsReplyQuorum || settings.usesDigestReplies { unfit += [.replies] }
      for kind in QuizKind.allCases {
        var quiz = Quiz(seed: seed, kinds: [kind])
        guard let item = quiz.next(about: walk.world) else { continue }
        asked.insert(kind)
        let plain = ReferenceAnswers(world: walk.world, subject: item.subject).answer(kind)
        if unfit.contains(kind) || (plain != item.answer && kind != .executes) {
          fail("\(kind): \(item.question.text): \(item.answer), not \(plain ?? "nil")", seed)
        }
      }
    }
    #expect(
      asked.isSuperset(of: [.phase, .refusal, .window, .joins, .retry]) || Seeds.chosen != nil)
  }

  @Test func `the same state and seed produce the same questions`() {
    let world = Self.world(7)
    func texts(_ seed: UInt64) -> [String] {
      var quiz = Quiz(seed: seed)
      return (0..<12).compactMap { _ in quiz.next(about: world)?.question.text }
    }
    #expect(texts(3) == texts(3) && texts(3).count == 12)
    #expect(texts(3) != texts(4))
  }

  @Test func `the quiz treats known errors in published answer keys as wrong choices`() throws {
    /// Returns the first generated question of `kind` that satisfies `matches`.
    func item(_ kind: QuizKind, where isMeant: (QuizItem) -> Bool) throws -> QuizItem {
      for seed in UInt64(1)...500 {
        var quiz = Quiz(seed: seed, kinds: [kind])
        if let item = quiz.next(about: Self.world(seed)), isMeant(item) { return item }
      }
      return try #require(nil as QuizItem?, "\(kind) was never asked so")
    }
    // "42 PREPAREs for n = 7" is wrong, because the primary sends no PREPARE.
    let prepares = try item(.messages) { $0.subject.size == 7 && $0.subject.message == .prepare }
    #expect(prepares.answer == "36" && prepares.question.choices.contains("42"))
    let place = try #require(prepares.question.choices.firstIndex(of: "42"))
    #expect(prepares.solution.remark(on: .choice(place)) == Misconception.primaryPrepares.remark)
    // "NEW-VIEW comes from 2f + 1 replicas" is wrong, because only the new primary sends it.
    let newView = try item(.newView) { _ in true }
    #expect(newView.answer.hasSuffix("alone"))
    #expect(newView.question.choices.contains("from 2f + 1 replicas"))
    // "Five replicas tolerate two faults" is wrong, because they tolerate only one.
    let five = try item(.tolerance) { $0.subject.size == 5 }
    #expect(five.answer == "1" && five.question.choices.contains("2"))
  }

  @Test func `the quiz is unavailable while a rule is disabled`() throws {
    let configuration = try Configuration(parsing: "without=committed", base: Configuration())
    #expect(Quiz.obstacle(in: World(configuration)) != nil)
    #expect(Quiz.obstacle(in: World(Configuration())) == nil)
  }
}
