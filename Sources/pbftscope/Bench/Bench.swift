internal import ArgumentParser
internal import PBFT
internal import Simulation

/// The `pbftscope bench` command, which prints one JSON line per measurement.
struct Bench: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Run the benchmarks and print JSON Lines.")

  @Option(help: "The number of requests in the engine benchmarks.")
  var requests = 300_000

  @Option(help: "The number of steps in the history benchmarks.")
  var steps = 100_000

  @Option(help: "The number of frames in each frame benchmark.")
  var frames: Int = 300

  @Option(help: "Run only the benchmarks whose name contains this text.")
  var only = ""

  private var names: NameList = NameList()

  /// The names of all benchmarks, as they are considered; a command's properties must be decodable.
  private final class NameList: Decodable { var all: [String] = [] }

  func validate() throws {
    guard frames > 0 else { throw ValidationError("--frames must be at least 1.") }
  }

  func run() throws {
    // Measure memory use first, because reusing memory freed by other benchmarks would distort the
    // result.
    try measureHistoryMemoryAndSeek("history", .ideal)
    let requestCountWithRealCrypto = max(100, requests / 100)
    measureEngine("engine-ideal", .ideal, observing: [], requests)
    measureEngine("engine-ideal-invariants", .ideal, observing: .invariants, requests)
    for replicationProtocol in ReplicationProtocol.allCases
    where replicationProtocol.toleratesOnlyCrashes {
      measureEngine(
        "engine-\(replicationProtocol.rawValue)", .ideal, observing: [], requests / 10,
        of: replicationProtocol)
    }
    measureInvariantChecker("judge", requests)
    measureEngine("engine-ed25519", .ed25519, observing: [], requestCountWithRealCrypto)
    measureMACs("macs", requestCountWithRealCrypto)
    measureMemoryGrowth("memory-flat")
    try measureLongRuns("length")
    try measureHistory("engine-history-ideal", .ideal, steps)
    try measureHistory("engine-history-ed25519", .ed25519, max(1_000, steps / 10))
    try measureHistoryQueries("look-back")
    try measureFrames("frame-200x60")
    try measureLogFrames("logs")
    try measureAnswerFrames("answer")
    try measureStartUp("start-up", key: "c", until: "CRASHED")
    try measureStartUp("start-up-demos", key: "S", until: "Lesson")
    try measureTyping("typing")
    try measureOutcomes("outcome")
    try measureOutcomeAfterTraffic("outcome-after-traffic")
    try measureMenuOutcomes("outcome-menu")
    try measureCPUUse("idle-cpu")
    try measureStallDiagnostics("progress")
    try measureJournal("journal")
    try measureSession("session", .ideal)
    try measureSession("session-ed25519", .ed25519)
    try measureStateHash("state-hash", replicas: 4)
    try measureStateHash("state-hash-13", replicas: 13)
    try measureSuccessorGeneration("search")
    measureRandomSimulations("soak")
    try measureAttackSearch("attack")
    try measureExport("export")
    for count in [100, 300, 1_000] { try measureNotes("notes-\(count)x", count: count) }
    try measureScaling("scaling")
    guard names.all.contains(where: { only.isEmpty || $0.contains(only) }) else {
      let groups: Set<Substring> = Set(names.all.map { $0.prefix { $0 != "-" } })
      throw fail(
        "--only \(only): no benchmark has this in its name; the names start with "
          + groups.sorted().joined(separator: ", "))
    }
  }

  func isSelected(_ name: String) -> Bool {
    names.all.append(name)
    return only.isEmpty || name.contains(only)
  }

  /// Returns whether a benchmark is selected, and if so names it on stderr.
  func begins(_ name: String) -> Bool {
    guard isSelected(name) else { return false }
    StandardStreams.writeMessage("pbftscope: running \(name)")
    return true
  }

  // MARK: The engine

  /// Measures message deliveries per second.
  ///
  /// The run uses two keys in the key-value store, and ten clients that each keep one request
  /// pending. PBFT runs with checkpoint interval K = 100 and log size L = 200.
  private func measureEngine(
    _ name: String, _ scheme: Scheme, observing: World.Records, _ requestCount: Int,
    of protocol: ReplicationProtocol = .pbft
  ) {
    guard begins(name) else { return }
    let configuration = Self.configuration(scheme, clients: 10).adapted(to: `protocol`)
    var world = World(configuration, observing: observing)
    let start = ContinuousClock.now
    let deliveryCount = world.runLoad(requests: requestCount)
    let seconds = Self.seconds(since: start)
    Self.print(
      name, Double(deliveryCount) / seconds, "deliveries/s",
      extraFields:
        "\"deliveries\":\(deliveryCount),\"seconds\":\(Self.rounded(seconds)),\"executed\":\(world.lastExecuted(of: ReplicaID(0)).number)"
    )
  }

  /// Measures the nanoseconds that invariant checking adds to a delivery.
  ///
  /// It compares the fastest of five runs with checking to the fastest of five runs without.
  private func measureInvariantChecker(_ name: String, _ requests: Int) {
    guard begins(name) else { return }
    func run(_ records: World.Records) -> Double {
      var world = World(Self.configuration(.ideal, clients: 10), observing: records)
      let start = ContinuousClock.now
      let deliveryCount = world.runLoad(requests: max(1, requests / 5))
      return Self.seconds(since: start) / Double(deliveryCount) * 1e9
    }
    var (uncheckedTime, checkedTime) = (Double.infinity, Double.infinity)
    // Alternate the two variants, so that background load affects both equally.
    for _ in 0..<5 {
      uncheckedTime = min(uncheckedTime, run([]))
      checkedTime = min(checkedTime, run(.invariants))
    }
    Self.print(
      name, checkedTime - uncheckedTime, "ns/delivery",
      extraFields:
        "\"without\":\(Self.rounded(uncheckedTime)),\"with\":\(Self.rounded(checkedTime))")
  }

  /// Compares the resident memory and running time of two runs, one ten times as long as the other.
  ///
  /// Neither run records its history.
  private func measureMemoryGrowth(_ name: String) {
    guard begins(name) else { return }
    func run(_ requests: Int) -> (resident: Int, seconds: Double) {
      let start = ContinuousClock.now
      var world = World(Self.configuration(.ideal, clients: 10), observing: .invariants)
      _ = world.runLoad(requests: requests)
      return (MemoryUsage.residentBytes ?? 0, Self.seconds(since: start))
    }
    let (shortRunBytes, shortSeconds) = run(requests / 10)
    let (longRunBytes, longSeconds) = run(requests)
    Self.print(
      name, Double(longRunBytes - shortRunBytes), "bytes",
      extraFields: "\"resident\":\(longRunBytes),\"requests\":\(requests),"
        + "\"timeRatio\":\(Self.rounded(longSeconds / shortSeconds))")
  }

  static func configuration(_ scheme: Scheme, clients: Int) -> Configuration {
    Configuration(
      settings: Settings(
        checkpointInterval: 100, logSize: 200, assignAhead: 100, viewChangeTimeout: .seconds(2)),
      clientCount: clients, leastLatency: .milliseconds(1), mostLatency: .milliseconds(10),
      scheme: scheme)
  }

  // MARK: The history

  /// Measures message deliveries per second while the simulator records its full history and
  /// reports every trace event.
  private func measureHistory(_ name: String, _ scheme: Scheme, _ steps: Int) throws {
    guard begins(name) else { return }
    let start = ContinuousClock.now
    let (_, deliveryCount) = try Self.makeHistoryUnderLoad(scheme, steps)
    let seconds = Self.seconds(since: start)
    Self.print(
      name, Double(deliveryCount) / seconds, "deliveries/s",
      extraFields: "\"steps\":\(steps),\"seconds\":\(Self.rounded(seconds))")
  }

  /// Measures the memory per step of history, and the time to seek to a random step.
  private func measureHistoryMemoryAndSeek(_ name: String, _ scheme: Scheme) throws {
    guard begins(name) else { return }
    let residentBytesBefore = MemoryUsage.residentBytes
    var (history, _) = try Self.makeHistoryUnderLoad(scheme, steps)
    if let residentBytesBefore, let residentBytesAfter = MemoryUsage.residentBytes {
      Self.print(
        "history-memory", Double(residentBytesAfter - residentBytesBefore) / Double(history.step),
        "bytes/step")
    }
    var generator = SplitMix64(1)
    var seekMilliseconds: [Double] = []
    for _ in 0..<500 {
      let targetStep = Int.random(in: 0...history.end, using: &generator)
      let start = ContinuousClock.now
      history.seek(targetStep)
      seekMilliseconds.append(Self.seconds(since: start) * 1_000)
      precondition(history.step == targetStep, "seek leads elsewhere")
    }
    Self.print(
      "history-seek", medianOf: seekMilliseconds, "ms",
      extraFields: "\"seeks\":\(seekMilliseconds.count)")
  }

  /// A history of `steps` steps with the default settings, under a steady load.
  static func makeHistoryUnderLoad(
    _ scheme: Scheme, _ steps: Int
  ) throws -> (history: History, deliveries: Int) {
    var history = History(Configuration(scheme: scheme))
    try history.perform(.load(every: .milliseconds(300)))
    let deliveryCount: Int = try history.countDeliveries(steppingTo: steps)
    return (history, deliveryCount)
  }

  // MARK: Timing and output

  static func seconds(since start: ContinuousClock.Instant) -> Double {
    let elapsed = start.duration(to: .now).components
    return Double(elapsed.seconds) + Double(elapsed.attoseconds) / 1e18
  }

  static func rounded(_ number: Double) -> Double { (number * 1_000).rounded() / 1_000 }

  static func print(_ name: String, _ value: Double, _ unit: String, extraFields: String = "") {
    let extraFieldsSuffix = extraFields.isEmpty ? "" : ",\(extraFields)"
    try? LineWriter.print(
      text:
        "{\"figure\":\"\(name)\",\"value\":\(rounded(value)),\"unit\":\"\(unit)\"\(extraFieldsSuffix)}"
    )
  }

  /// Prints a JSON line with the median of `times` as its value and their maximum as `worst`.
  static func print(_ name: String, medianOf times: [Double], _ unit: String, extraFields: String) {
    print(
      name, median(times), unit,
      extraFields: "\"worst\":\(rounded(times.max() ?? 0)),\(extraFields)")
  }

  static func median(_ values: [Double]) -> Double { values.sorted()[values.count / 2] }
}
