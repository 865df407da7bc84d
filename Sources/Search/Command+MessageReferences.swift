internal import PBFT
package import Simulation

extension Command {
  /// Returns the command with a message ID such as `#31` replaced by a description such as `PREPARE
  /// R2>R3 v0 n1`, if both select the same message.
  package func described(in world: World) -> Command {
    switch self {
    case .deliver(let message): .deliver(message.inWords(world))
    case .drop(let message): .drop(message.inWords(world))
    case .duplicate(let message): .duplicate(message.inWords(world))
    case .hold(let message): .hold(message.inWords(world))
    case .release(let message): .release(message.inWords(world))
    case .alter(let message, let change): .alter(message.inWords(world), change)
    case .ifAny(let inner): .ifAny(inner.described(in: world))
    case .among(let protocols, let inner): .among(protocols, inner.described(in: world))
    default: self
    }
  }
}

extension MessageReference {
  fileprivate func inWords(_ world: World) -> MessageReference {
    guard case .number(let id) = self else { return self }
    let all: [Envelope] = world.inFlight
    guard let wanted = all.first(where: { $0.id == id }) else { return self }
    let oldest: Int? = all.filter { other in
      other.from == wanted.from && other.to == wanted.to
        && other.message.kind == wanted.message.kind && other.message.view == wanted.message.view
        && other.message.sequence == wanted.message.sequence
    }.map(\.id).min()
    guard oldest == id else { return self }
    return .described(
      wanted.message.kind, from: wanted.from, to: wanted.to, view: wanted.message.view,
      sequence: wanted.message.sequence)
  }
}
