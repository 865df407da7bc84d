private import Foundation
internal import Testing

/// The seeds for randomised tests.
///
/// Setting `PBFT_SEED` replaces these seeds with that one seed.
public enum Seeds {
  /// The seed in the `PBFT_SEED` environment variable, or nil if there is none.
  public static let fromEnvironment = ProcessInfo.processInfo.environment["PBFT_SEED"].flatMap {
    UInt64($0)
  }

  /// Returns the seeds of a sweep at the current scale.
  ///
  /// - Parameters:
  ///   - fullRange: The seeds of `make test-long`. Other scales begin with the same seed.
  ///   - minimumCount: The number of seeds that the test needs to reach each of its cases.
  ///   - keptSeeds: Seeds that run at every scale, because they have failed or reach a rare case.
  /// - Returns: The scaled range and the kept seeds, or only `PBFT_SEED` if that is set.
  public static func sweep(
    _ fullRange: ClosedRange<UInt64>, atLeast minimumCount: Int = 1,
    keeping keptSeeds: [UInt64] = []
  ) -> [UInt64] {
    if let fromEnvironment { return [fromEnvironment] }
    let count: Int = Sweep.count(fullRange.count, atLeast: minimumCount)
    let seeds: Range<UInt64> = fullRange.lowerBound..<fullRange.lowerBound + UInt64(count)
    return seeds + keptSeeds.filter { !seeds.contains($0) }
  }
}

/// The failure of one random run.
///
/// Its description names the seed, so that the run can be repeated with a command such as
/// `PBFT_SEED=3 make test`.
public struct RunFailed: Error, CustomStringConvertible {
  public let description: String
}

/// Records a test failure whose message includes the seed.
public func fail(_ message: String, _ seed: UInt64) {
  Issue.record(RunFailed(description: "PBFT_SEED=\(seed): \(message)"))
}
