import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// A long operation runs a few steps at a time (in slices), which must give the same result as
/// running it all at once.
@Suite struct `Running long operations a few steps at a time` {
  @Test(arguments: 0..<4)
  func `an operation gives the same history and output run in slices or all at once`(part: Int) throws {
    var sliceCount = 0
    for seed in Seeds.part(part, of: 4, outOf: 16) {
      var (unsliced, sliced) = (
        try RandomUser(seed: seed + 3_000), try RandomUser(seed: seed + 3_000)
      )
      sliced.slicer = RandomSlicer(seed: seed)
      for _ in 0..<80 {
        unsliced.act()
        sliced.act()
        if unsliced.transcript != sliced.transcript {
          fail("told \(sliced.transcript.suffix(2)), not \(unsliced.transcript.suffix(2))", seed)
          break
        }
      }
      if let difference = unsliced.difference(from: sliced.history, sliced.reachedStops) {
        fail(difference, seed)
      }
      #expect(unsliced.history.stoppedAt == sliced.history.stoppedAt, "PBFT_SEED=\(seed)")
      sliceCount += sliced.slicer?.count ?? 0
    }
    #expect(sliceCount > 50 || Seeds.fromEnvironment != nil)
  }

  @Test(arguments: 0..<4)
  func `a history can be saved and loaded after operations are interrupted anywhere`(part: Int)
    throws
  {
    var stops = 0
    for seed in Seeds.part(part, of: 4, outOf: 16) {
      var user = try RandomUser(seed: seed + 4_000)
      user.slicer = RandomSlicer(seed: seed, stopsOneIn: 3)
      for _ in 0..<80 { user.act() }
      let text = SessionWriter.file(
        user.scenario, user.history, reached: user.reachedStops, program: "0.1")
      do {
        let loaded = try SessionReader.read(text)
        if let difference = user.difference(from: loaded.history, loaded.reachedStops) {
          fail("\(difference)\n\(text)", seed)
        }
      } catch {
        fail("\(error)\n\(text)", seed)
      }
      stops += user.slicer?.stops ?? 0
    }
    #expect(stops > 3 || Seeds.fromEnvironment != nil)
  }

  @Test func `an interrupted run ends in the same state as a shorter run`() throws {
    var stopped = History(Configuration(seed: 5, scheme: .ideal))
    try stopped.perform(.load(every: .milliseconds(80)))
    var shorter = stopped
    var run = ResumableOperation(.run(.seconds(9_999)))
    var steps = 700
    #expect(try run.proceed(in: &stopped, for: &steps) == false)
    #expect(steps == 0 && run.goal == .time(Instant(microseconds: 9_999_000_000)))
    try shorter.perform(.forward(700))
    #expect(stopped.world == shorter.world && stopped.step == 701)
    #expect(stopped.branches.map(\.end) == shorter.branches.map(\.end))
  }

  @Test func `an unfinished search leaves the history at its starting step`() throws {
    var history = History(Configuration(seed: 5, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(80)))
    try history.perform(.forward(1_500))
    let end = history.world
    var steps = 600
    var back = ResumableOperation(.backUntil(.violated(nil)))
    #expect(try back.proceed(in: &history, for: &steps) == false)
    #expect(back.goal == .past(1_024) && history.world == end)
    steps = 100
    var next = ResumableOperation(.next(.violation))
    #expect(try next.proceed(in: &history, for: &steps) == false)
    #expect(next.goal == .future(end.step + 100))
    #expect(history.world == end && history.end == end.step)
  }

  @Test(arguments: 0..<4)
  func `reading a session in slices gives the same result or error as reading it at once`(part: Int)
    throws
  {
    for seed in Seeds.part(part, of: 4, outOf: 16) {
      var user = try RandomUser(seed: seed + 5_000)
      for _ in 0..<60 { user.act() }
      var text = SessionWriter.file(
        user.scenario, user.history, reached: user.reachedStops, program: "0.1")
      var generator = SyntaxGenerator(seed: seed)
      if generator.coinFlip() {
        var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        lines.remove(at: 10 + generator.below(lines.count - 11))
        text = lines.joined(separator: "\n")
      }
      let unsliced = Result { try SessionReader.read(text, limit: 3_000) }
      let sliced = Result {
        var reader = SessionReader(text, limit: 3_000)
        while !(try reader.proceed(for: 1 + generator.below(200))) {
          #expect(reader.position <= reader.lineCount)
        }
        return reader.loaded
      }
      switch (unsliced, sliced) {
      case (.success(let expected), .success(let actual)):
        #expect(
          expected.scenario == actual.scenario && expected.reachedStops == actual.reachedStops)
        #expect(expected.history.world == actual.history.world, "PBFT_SEED=\(seed)")
      case (.failure(let expected as SessionProblem), .failure(let actual as SessionProblem)):
        #expect(expected.description == actual.description, "PBFT_SEED=\(seed)")
        #expect(expected.loaded?.history.world == actual.loaded?.history.world, "PBFT_SEED=\(seed)")
      default: fail("\(unsliced) at once, \(sliced) piece by piece", seed)
      }
    }
  }
}

/// Runs an operation in slices of random length, and decides at random when to interrupt it.
struct RandomSlicer {
  private var generator: SyntaxGenerator
  /// An operation is interrupted after about one in this many slices, or never if `nil`.
  private let stopOdds: Int?
  private(set) var count = 0
  private(set) var stops = 0

  init(seed: UInt64, stopsOneIn stopOdds: Int? = nil) {
    generator = SyntaxGenerator(seed: seed)
    self.stopOdds = stopOdds
  }

  mutating func perform(
    _ resumableOperation: ResumableOperation, in history: inout History,
    _ report: ([TraceEvent]) -> Void
  ) throws(CommandError) {
    var resumableOperation = resumableOperation
    while true {
      var steps = 1 + generator.below(12)
      if try resumableOperation.proceed(in: &history, for: &steps, report) { return }
      count += 1
      if let stopOdds, generator.below(stopOdds) == 0 {
        stops += 1
        return
      }
    }
  }
}
