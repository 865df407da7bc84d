import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// A long operation runs a few steps at a time, which must give the same result as running it all
/// at once.
@Suite struct `Running long operations a few steps at a time` {
  @Test
  func `running commands a few steps at a time gives the same result as running them in one go`()
    throws
  {
    var pauseCount = 0
    for seed in Seeds.sweep(1...16) {
      var (allAtOnceUser, incrementalUser) = (
        try RandomUser(seed: seed + 3_000), try RandomUser(seed: seed + 3_000)
      )
      incrementalUser.incrementalRunner = RandomIncrementalRunner(seed: seed)
      for _ in 0..<80 {
        allAtOnceUser.performRandomAction()
        incrementalUser.performRandomAction()
        if allAtOnceUser.transcript != incrementalUser.transcript {
          fail(
            "told \(incrementalUser.transcript.suffix(2)), not \(allAtOnceUser.transcript.suffix(2))",
            seed)
          break
        }
      }
      if let difference = allAtOnceUser.difference(
        from: incrementalUser.history, incrementalUser.reachedLessonStops)
      {
        fail(difference, seed)
      }
      #expect(
        allAtOnceUser.history.stoppedAt == incrementalUser.history.stoppedAt, "PBFT_SEED=\(seed)")
      pauseCount += incrementalUser.incrementalRunner?.pauseCount ?? 0
    }
    #expect(pauseCount > Sweep.threshold(200) || Seeds.fromEnvironment != nil)
  }

  @Test
  func `a history can be saved and loaded after a command is interrupted at a random step`()
    throws
  {
    var interruptionCount = 0
    for seed in Seeds.sweep(1...16) {
      var user = try RandomUser(seed: seed + 4_000)
      user.incrementalRunner = RandomIncrementalRunner(seed: seed, stopsOneIn: 3)
      for _ in 0..<80 { user.performRandomAction() }
      let text = SessionWriter.fileContents(
        user.scenario, user.history, reached: user.reachedLessonStops, program: "0.1")
      do {
        let session = try SessionReader.read(text)
        if let difference = user.difference(from: session.history, session.reachedLessonStops) {
          fail("\(difference)\n\(text)", seed)
        }
      } catch {
        fail("\(error)\n\(text)", seed)
      }
      interruptionCount += user.incrementalRunner?.interruptionCount ?? 0
    }
    #expect(interruptionCount > Sweep.threshold(12) || Seeds.fromEnvironment != nil)
  }

  @Test
  func `a run interrupted after 700 steps ends in the same state as a run of exactly 700 steps`()
    throws
  {
    var interruptedHistory = History(Configuration(seed: 5, scheme: .ideal))
    try interruptedHistory.perform(.load(every: .milliseconds(80)))
    var expectedHistory = interruptedHistory
    var run = ResumableOperation(.run(.seconds(9_999)))
    var stepBudget = 700
    #expect(try run.proceed(in: &interruptedHistory, for: &stepBudget) == false)
    #expect(stepBudget == 0 && run.goal == .time(Instant(microseconds: 9_999_000_000)))
    try expectedHistory.perform(.forward(700))
    #expect(interruptedHistory.world == expectedHistory.world && interruptedHistory.step == 701)
    #expect(interruptedHistory.branches.map(\.end) == expectedHistory.branches.map(\.end))
  }

  @Test
  func `an unfinished search for a safety violation leaves the simulation's state unchanged`()
    throws
  {
    var history = History(Configuration(seed: 5, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(80)))
    try history.perform(.forward(1_500))
    let worldBeforeSearch = history.world
    var stepBudget = 600
    var backwardSearch = ResumableOperation(.backUntil(.violated(nil)))
    #expect(try backwardSearch.proceed(in: &history, for: &stepBudget) == false)
    #expect(backwardSearch.goal == .past(1_024) && history.world == worldBeforeSearch)
    stepBudget = 100
    var forwardSearch = ResumableOperation(.next(.violation))
    #expect(try forwardSearch.proceed(in: &history, for: &stepBudget) == false)
    #expect(forwardSearch.goal == .future(worldBeforeSearch.step + 100))
    #expect(history.world == worldBeforeSearch && history.end == worldBeforeSearch.step)
  }

  @Test
  func `a saved session gives the same result whether it is loaded incrementally or in one go`()
    throws
  {
    for seed in Seeds.sweep(1...16) {
      var user = try RandomUser(seed: seed + 5_000)
      for _ in 0..<60 { user.performRandomAction() }
      var text = SessionWriter.fileContents(
        user.scenario, user.history, reached: user.reachedLessonStops, program: "0.1")
      var generator = SyntaxGenerator(seed: seed)
      if generator.coinFlip() {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        lines.remove(at: 10 + generator.integer(below: lines.count - 11))
        text = lines.joined(separator: "\n")
      }
      let allAtOnceResult = Result { try SessionReader.read(text, limit: 3_000) }
      let incrementalResult = Result {
        var reader = SessionReader(text, stepLimit: 3_000)
        while !(try reader.continueLoading(steps: 1 + generator.integer(below: 200))) {
          #expect(reader.currentLineNumber <= reader.lineCount)
        }
        return reader.loadedSession
      }
      switch (allAtOnceResult, incrementalResult) {
      case (.success(let expected), .success(let actual)):
        #expect(
          expected.scenario == actual.scenario
            && expected.reachedLessonStops == actual.reachedLessonStops)
        #expect(expected.history.world == actual.history.world, "PBFT_SEED=\(seed)")
      case (.failure(let expected as SessionProblem), .failure(let actual as SessionProblem)):
        #expect(expected.description == actual.description, "PBFT_SEED=\(seed)")
        #expect(
          expected.loadedPart?.history.world == actual.loadedPart?.history.world,
          "PBFT_SEED=\(seed)")
      default: fail("\(allAtOnceResult) at once, \(incrementalResult) piece by piece", seed)
      }
    }
  }
}

/// Runs an operation in groups of 1 to 12 steps, and may interrupt it at random between two groups.
struct RandomIncrementalRunner {
  private var generator: SyntaxGenerator
  /// How often to interrupt: 3 means a one-in-three chance after each group of steps, and nil means
  /// never.
  private let meanPausesPerInterruption: Int?
  private(set) var pauseCount = 0
  private(set) var interruptionCount = 0

  init(seed: UInt64, stopsOneIn meanPausesPerInterruption: Int? = nil) {
    generator = SyntaxGenerator(seed: seed)
    self.meanPausesPerInterruption = meanPausesPerInterruption
  }

  mutating func perform(
    _ resumableOperation: ResumableOperation, in history: inout History,
    _ report: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    var resumableOperation = resumableOperation
    while true {
      var stepBudget = 1 + generator.integer(below: 12)
      if try resumableOperation.proceed(in: &history, for: &stepBudget, report) { return }
      pauseCount += 1
      if let meanPausesPerInterruption, generator.integer(below: meanPausesPerInterruption) == 0 {
        interruptionCount += 1
        return
      }
    }
  }
}
