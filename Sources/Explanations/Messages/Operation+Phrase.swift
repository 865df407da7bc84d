internal import Language
package import PBFT

extension Operation {
  /// The operation in words that can follow "to", such as `append "a" to x`.
  package var phrase: String {
    switch self {
    case .put(let key, let value): "set \(quotedIfNeeded(key)) to \(quoted(value))"
    case .add(let key, let amount): "add \(amount) to \(quotedIfNeeded(key))"
    case .append(let key, let value): "append \(quoted(value)) to \(quotedIfNeeded(key))"
    case .get(let key): "read \(quotedIfNeeded(key))"
    case .delete(let key): "delete \(quotedIfNeeded(key))"
    case .members(let change): "change the \(change.description)"
    }
  }
}
