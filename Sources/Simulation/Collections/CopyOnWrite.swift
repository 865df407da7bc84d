/// A box whose value is shared between copies until one of them changes it.
struct CopyOnWrite<Value: Sendable>: Sendable {
  /// A list of one: a list is a reference until it is written to.
  private var list: [Value]

  init(_ value: Value) { list = [value] }

  var value: Value {
    @inline(__always) _read { yield list[0] }
    @inline(__always) _modify { yield &list[0] }
  }
}

extension CopyOnWrite: Equatable where Value: Equatable {}
