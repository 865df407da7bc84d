internal import Evidence
internal import PBFT
internal import Simulation

/// A benchmark of the diagnostics that explain why a request is not making progress.
extension Bench {
  /// Measures how long it takes, after each step, to diagnose all stalled requests and sequence
  /// numbers.
  ///
  /// The cluster is under load, with a crashed primary and 33% message loss.
  func measureStallDiagnostics(_ name: String) throws {
    guard begins(name) else { return }
    var world = World(Configuration(clientCount: 5))
    func perform(_ command: Command) throws { _ = try world.perform(command) }
    try perform(.load(every: .milliseconds(200)))
    try perform(.run(.seconds(2)))
    try perform(.lose(LinkPattern(from: nil, to: nil), percent: 33))
    try perform(.crash(ReplicaID(0)))
    var millisecondsPerStep: [Double] = []
    var diagnosisCount = 0
    for _ in 0..<300 {
      try perform(.step)
      let start = ContinuousClock.now
      diagnosisCount += world.waitingRequests().count
      for replica in world.pbftReplicas {
        for n in replica.lowWatermark.number + 1...replica.highWatermark.number {
          for milestone in Milestone.all(in: .pbft)
          where world.whyNot(milestone, SequenceNumber(n), at: replica.id) != nil {
            diagnosisCount += 1
          }
        }
      }
      millisecondsPerStep.append(Self.seconds(since: start) * 1_000)
    }
    Self.print(
      name, medianOf: millisecondsPerStep, "ms", extraFields: "\"reasons\":\(diagnosisCount)")
  }
}
