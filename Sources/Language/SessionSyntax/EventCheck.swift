package import Simulation

/// The line `check 5 ~a41f09c21b7733d0 k3Jd9`, which records the observable events up to a step.
package struct EventCheck: Hashable, Sendable {
  package let step: Int
  /// The running hash of the events at that step; it decides whether a replay differs.
  let hash: StateHash
  /// One character of the running hash for each step since the last check, used to find the step at
  /// which a replay diverges.
  let stepCodes: String
}

extension EventCheck {
  private static let alphabet: [UInt8] = Array(
    "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)

  private static func code(_ hash: UInt64) -> UInt8 { alphabet[Int(hash % UInt64(alphabet.count))] }

  package init(_ steps: ClosedRange<Int>, of branch: Int, in history: History) {
    let hashes: [UInt64] = steps.map { history.eventHash(at: Moment(branch: branch, step: $0)) }
    self.init(
      step: steps.upperBound, hash: StateHash(bits: hashes[hashes.count - 1]),
      stepCodes: String(decoding: hashes.map(Self.code), as: UTF8.self))
  }

  /// Returns the first step at which a replay differs from the saved run, given the replay's hash
  /// for each step; nil if none.
  ///
  /// One time in 62 a step's code matches by chance, and a later step is reported.
  package func firstDifference(from replayed: (Int) -> UInt64) -> Int? {
    if replayed(step) == hash.bits { return nil }
    return zip((step - stepCodes.utf8.count + 1)..., stepCodes.utf8)
      .first { Self.code(replayed($0)) != $1 }?.0 ?? step
  }
}
