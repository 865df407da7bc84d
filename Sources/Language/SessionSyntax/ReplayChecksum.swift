package import Simulation

/// A `check` line in a saved session, which holds a hash of all observable events up to a step so
/// that a replay can be verified.
///
/// An example is `check 5 ~a41f09c21b7733d0 k3Jd9`.
package struct ReplayChecksum: Hashable, Sendable {
  package let step: Int
  /// The hash of the observable events up to `step`; replaying the session must give the same hash.
  let hash: StateHash
  /// A one-character hash for each step since the previous `check` line.
  ///
  /// These characters locate the step at which a replay diverges.
  let shortStepHashes: String
}

extension ReplayChecksum {
  private static let alphabet: [UInt8] = Array(
    "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)

  private static func hashCharacter(_ hash: UInt64) -> UInt8 {
    alphabet[Int(hash % UInt64(alphabet.count))]
  }

  package init(_ steps: ClosedRange<Int>, of branch: Int, in history: History) {
    let hashes: [UInt64] = steps.map { history.eventHash(at: Moment(branch: branch, step: $0)) }
    self.init(
      step: steps.upperBound, hash: StateHash(bits: hashes[hashes.count - 1]),
      shortStepHashes: String(decoding: hashes.map(Self.hashCharacter), as: UTF8.self))
  }

  /// Returns the first step at which a replay is seen to differ from the saved run, or nil if they
  /// match.
  ///
  /// The true first difference may be earlier, because the saved per-step hashes are only one
  /// character long and can collide.
  package func firstDifference(from replayedHash: (Int) -> UInt64) -> Int? {
    if replayedHash(step) == hash.bits { return nil }
    return zip((step - shortStepHashes.utf8.count + 1)..., shortStepHashes.utf8)
      .first { Self.hashCharacter(replayedHash($0)) != $1 }?.0 ?? step
  }
}
