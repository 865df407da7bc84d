internal import Dispatch

/// A constant that is computed when it is first read.
///
/// Copies share the result.
final class Lazy<Value: Sendable>: @unchecked Sendable {
  /// Guards `result`, because an export reads a copy of the model on another thread.
  private let queue: DispatchQueue = DispatchQueue(label: "Lazy")
  private let compute: @Sendable () -> Value
  private var result: Value?

  init(_ compute: @escaping @Sendable () -> Value) { self.compute = compute }

  var value: Value {
    queue.sync {
      if let result { return result }
      let value: Value = compute()
      result = value
      return value
    }
  }
}
