internal import Dispatch

extension [Int] {
  /// Calls `body` in parallel for each index below `count`, and returns the results in index order.
  package static func concurrently<Value: Sendable>(
    _ count: Int, _ body: @Sendable (Int) -> Value
  ) -> [Value] {
    let answers = ConcurrentResults<Value>(count)
    DispatchQueue.concurrentPerform(iterations: count) { answers.set($0, body($0)) }
    return answers.values
  }
}

/// Collects results that arrive in any order.
///
/// Several jobs may fill it at once, because one serial queue guards every access.
private final class ConcurrentResults<Value: Sendable>: @unchecked Sendable {
  private let queue = DispatchQueue(label: "answers")
  private var all: [Value?]

  init(_ count: Int) { all = Array(repeating: nil, count: count) }

  func set(_ index: Int, _ value: Value) { queue.sync { all[index] = value } }

  var values: [Value] { queue.sync { all.compactMap { $0 } } }
}
