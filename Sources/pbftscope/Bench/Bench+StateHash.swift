internal import PBFT
internal import Simulation

/// A benchmark for hashing the state of a simulation.
extension Bench {
  /// Measures how long it takes to hash a simulation state and to compare two equal states.
  ///
  /// The states come from two separate runs of a cluster under load, with a crashed primary and
  /// lossy links. Times are in microseconds.
  func measureStateHash(_ name: String, replicas: Int) throws {
    guard begins(name), let cluster = Cluster(replicaCount: replicas)
    else { return }
    let configuration = Configuration(settings: Settings(cluster: cluster), scheme: .ideal)
    var worlds = [World(configuration), World(configuration)]
    func perform(_ command: Command) throws {
      for index in worlds.indices { _ = try worlds[index].perform(command) }
    }
    try perform(.load(every: .milliseconds(200)))
    try perform(.run(.seconds(5)))
    try perform(.lose(LinkPattern(from: nil, to: nil), percent: 10))
    try perform(.crash(ReplicaID(0)))
    var hashTimes: [Double] = []
    var comparisonTimes: [Double] = []
    var hashes: Set<StateHash> = []
    for _ in 0..<300 {
      try perform(.step)
      let hashStart = ContinuousClock.now
      hashes.insert(worlds[0].stateHash)
      hashTimes.append(Self.seconds(since: hashStart) * 1e6)
      let comparisonStart = ContinuousClock.now
      precondition(worlds[0] == worlds[1], "the same commands gave different states")
      comparisonTimes.append(Self.seconds(since: comparisonStart) * 1e6)
    }
    Self.print(
      name, medianOf: hashTimes, "us",
      extraFields:
        "\"equal\":\(Self.rounded(Self.median(comparisonTimes))),\"hashes\":\(hashes.count)")
  }
}
