import PBFT

@testable import SoakTest

extension FuzzCampaign {
  /// Performs one random run per seed, sequentially, until `shouldStop` returns true.
  ///
  /// Tests compare the result with that of the `search` method, which runs the seeds in parallel.
  mutating func run(
    seeds: some Sequence<UInt64>, until shouldStop: (FuzzCampaign) -> Bool = { _ in false }
  ) {
    for seed in seeds {
      if shouldStop(self) { return }
      record(Self.outcome(of: seed, like: self) { shouldStop(self) })
    }
  }
}
