internal import Dispatch
internal import Simulation

extension [Int] {
  /// Calls `body` in parallel for each index below `count`, and returns the results in index order.
  package static func concurrently<Value: Sendable>(
    _ count: Int, _ body: @Sendable (Int) -> Value
  ) -> [Value] {
    let results = ConcurrentResults<Value>(count)
    DispatchQueue.concurrentPerform(iterations: count) { index in
      withLargeStack { results.set(index, body(index)) }
    }
    return results.values
  }
}

/// Collects results that arrive in any order.
///
/// The class is thread-safe, because one serial queue guards every access.
private final class ConcurrentResults<Value: Sendable>: @unchecked Sendable {
  private let queue = DispatchQueue(label: "answers")
  private var results: [Value?]

  init(_ count: Int) { results = Array(repeating: nil, count: count) }

  func set(_ index: Int, _ value: Value) { queue.sync { results[index] = value } }

  var values: [Value] { queue.sync { results.compactMap { $0 } } }
}
