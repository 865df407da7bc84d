package import PBFT
internal import Simulation

/// What was selected when the menu opened, which fills in what a search leaves open.
package enum MenuSelection: Hashable, Sendable {
  case replica(ReplicaID)
  case client(ClientID)
  case link(Principal, Principal)
  /// The recipient is nil if several copies of the message are selected.
  case message(Message.Kind, from: Principal, to: Principal?)
  case nothing

  /// Returns the general entry for messages with its ends filled in, and any other entry as it is.
  func filling(
    _ item: MenuItem, about subject: MenuCatalogue.Subject, isSearch: Bool,
    in context: QuestionContext
  ) -> MenuItem {
    guard case .messages(var fault) = item.effect, fault.sender == nil, fault.recipients == .anyone
    else { return item }
    let world = context.world
    switch subject.isNamed ? .replica(subject.replica) : self {
    case .replica(let id):
      // The primary is selected from the start, so a search for a kind of message is not limited to it.
      let isBackup = id != world.currentPrimary && world.correctReplicas.contains(id)
      guard !isSearch || isBackup || subject.isNamed else { break }
      fault.involve(.replica(id), in: world)
    case .client(let id): fault.involve(.client(id), in: world)
    case .link(let first, let second):
      fault.sender = first
      fault.recipients = .only(second)
    case .message(let kind, let from, let to):
      guard fault.kind == nil || fault.kind == kind else { break }
      fault.kind = kind
      fault.sender = from
      fault.recipients = to.map(MessageFault.Recipients.only) ?? .anyone
      if fault.extent == .always || fault.extent == .inOneView { fault.extent = .once }
    case .nothing: break
    }
    var filled = item
    filled.effect = .messages(fault)
    return filled
  }
}

extension MessageFault {
  fileprivate mutating func involve(_ node: Principal, in world: World) {
    if world.isUsualRecipient(node, of: kind) { recipients = .only(node) } else { sender = node }
  }
}

extension World {
  /// Returns whether a node receives such messages, but does not send them itself.
  func isUsualRecipient(_ node: Principal, of kind: Message.Kind?) -> Bool {
    guard case .replica(let id) = node else { return kind == .reply }
    let isFromPrimary = kind != nil && [settings.protocol.proposalKind, newViewKind].contains(kind)
    return kind == .request || isFromPrimary && id != currentPrimary
  }
}
