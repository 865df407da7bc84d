/// Stores a large value on the heap with copy-on-write semantics.
///
/// Wrapping a struct's large fields makes the struct cheaper to copy. It also speeds up unoptimised
/// builds, which generate field-by-field copying code in every file that uses the struct. They also
/// reserve stack space for every temporary copy, and a thread on macOS has only 512 KiB.
@propertyWrapper
package struct CopyOnWrite<Value: Sendable>: Sendable {
  /// An array that holds just the value, so that `Array`'s own copy-on-write shares it between
  /// copies.
  private var storage: [Value]

  package init(wrappedValue: Value) { storage = [wrappedValue] }

  package var wrappedValue: Value {
    @inline(__always) _read { yield storage[0] }
    @inline(__always) _modify { yield &storage[0] }
  }
}

extension CopyOnWrite: Equatable where Value: Equatable {}
extension CopyOnWrite: Hashable where Value: Hashable {}
