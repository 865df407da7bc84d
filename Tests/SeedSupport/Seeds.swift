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

  /// Splits the seeds `1...count` into `parts` shards for parallel tests, and returns shard number
  /// `part`.
  ///
  /// If `PBFT_SEED` is set, shard 0 holds only that seed and the other shards are empty.
  public static func shard(_ part: Int, of parts: Int, seedCount count: Int) -> [UInt64] {
    if let fromEnvironment { return part == 0 ? [fromEnvironment] : [] }
    return stride(from: part, to: count, by: parts).map { UInt64($0) + 1 }
  }
}

/// The failure of one random run.
///
/// Its description names the seed, so that the run can be repeated with a command such as
/// `PBFT_SEED=3 swift test`.
public struct RunFailed: Error, CustomStringConvertible {
  public let description: String
}

/// Records a test failure whose message includes the seed.
public func fail(_ message: String, _ seed: UInt64) {
  Issue.record(RunFailed(description: "PBFT_SEED=\(seed): \(message)"))
}
