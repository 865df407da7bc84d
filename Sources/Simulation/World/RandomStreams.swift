internal import PBFT

extension SplitMix64 {
  /// Returns a random number in `0..<bound`.
  ///
  /// Each number's probability differs from 1 / `bound` by less than 2⁻³².
  mutating func integer(below bound: Int) -> Int {
    Int((next() >> 32).multipliedFullWidth(by: UInt64(bound)).low >> 32)
  }
}

/// All random number generators of a simulation, one for each source of randomness.
///
/// The streams are independent, so adding a draw to one does not change the numbers that the others
/// produce for a seed.
struct RandomStreams: Hashable, Sendable {
  var latency: SplitMix64
  var loss: SplitMix64
  var timerJitter: SplitMix64
  /// The stream for the random delays that links add.
  var jitter: TrackedRandomStream
  var duplication: TrackedRandomStream
  /// The stream for the random delays before PREPAREs are sent.
  var prepareMessageDelays: TrackedRandomStream
  /// The stream for the clock skew of each replica.
  var clockSkew: TrackedRandomStream

  init(seed: UInt64) {
    var source = SplitMix64(seed)
    latency = SplitMix64(source.next())
    loss = SplitMix64(source.next())
    timerJitter = SplitMix64(source.next())
    jitter = TrackedRandomStream(SplitMix64(source.next()))
    duplication = TrackedRandomStream(SplitMix64(source.next()))
    prepareMessageDelays = TrackedRandomStream(SplitMix64(source.next()))
    clockSkew = TrackedRandomStream(SplitMix64(source.next()))
  }
}

/// A random number stream that records whether it has been drawn from, so that an unused stream can
/// be left out of the state hash.
struct TrackedRandomStream: Hashable, Sendable {
  private(set) var source: SplitMix64
  private(set) var hasBeenUsed = false

  init(_ source: SplitMix64) { self.source = source }

  mutating func integer(below bound: Int) -> Int {
    hasBeenUsed = true
    return source.integer(below: bound)
  }
}
