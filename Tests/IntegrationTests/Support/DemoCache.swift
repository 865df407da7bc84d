import Foundation
import Language
import Scenarios

/// Parses and plays each demo once for all tests.
///
/// Paths are relative to the repository root.
enum DemoCache {
  private static let scenarios = Cache<Scenario>()
  private static let players = Cache<ScenarioPlayer>()

  static func scenario(_ path: String) throws -> Scenario {
    try scenarios.value(for: path) { try Scenario(parsing: RepositoryFiles.text(of: path)) }
  }

  /// Returns a player that has played the demo to its end.
  static func finishedPlayer(_ path: String) throws -> ScenarioPlayer {
    try players.value(for: path) {
      var player = ScenarioPlayer(try scenario(path))
      try player.play()
      return player
    }
  }
}

private final class Cache<Value: Sendable>: @unchecked Sendable {
  private let lock = NSLock()
  private var values: [String: Value] = [:]

  /// Computes a missing value outside the lock, so that other tests need not wait for it.
  func value(for key: String, compute: () throws -> Value) rethrows -> Value {
    if let value = lock.withLock({ values[key] }) { return value }
    let value = try compute()
    lock.withLock { values[key] = value }
    return value
  }
}
