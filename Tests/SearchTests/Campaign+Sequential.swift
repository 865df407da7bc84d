import PBFT

@testable import Search

extension Campaign {
  /// Runs the seeds one after the other, as a reference for the parallel `search`.
  mutating func run(
    seeds: some Sequence<UInt64>, until isOver: (Campaign) -> Bool = { _ in false }
  ) {
    for seed in seeds {
      if isOver(self) { return }
      record(Self.outcome(of: seed, like: self) { isOver(self) })
    }
  }
}
