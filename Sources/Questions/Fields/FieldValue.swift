internal import Language
internal import PBFT
internal import Simulation

/// Something about a question that the user can change.
package enum QuestionField: Hashable, Sendable {
  /// What a field in a sentence stands for; no clause has two with the same role.
  package enum Role: Hashable, Sendable {
    case replica, peer, client, time, parameter, target, groups, direction, setting
    case audience(Int)
    case messages(MessageFault.Field)
  }

  case value(Role, clause: Int)
  /// The moment at which the fault begins.
  case when
  /// How long the fault lasts.
  case period
  case setUp
}

/// The messages of a link that a fault affects, by the word before the link's first end.
enum LinkDirection: String, Sendable, CaseIterable {
  case between, from, to

  var wordBeforeSecondEnd: String {
    switch self {
    case .between: "and"
    case .from: "to"
    case .to: "from"
    }
  }

  func links(_ first: ReplicaID, _ second: ReplicaID) -> LinkPattern {
    let ends = self == .to ? [second, first] : [first, second]
    return LinkPattern(from: .replica(ends[0]), to: .replica(ends[1]), bothWays: self == .between)
  }
}

/// What a field in a sentence holds.
enum FieldValue: Hashable, Sendable {
  case replica(ReplicaID)
  /// A replica, where the sentence would be false of the primary.
  case backup(ReplicaID)
  /// The other end of a link.
  case peer(ReplicaID)
  case client(ClientID)
  case time(Duration)
  /// The parameter of a Byzantine behaviour.
  case parameter(FaultSpecification.Parameter, of: FaultKind)
  /// The messages to which a Byzantine behaviour is limited.
  case target(FaultTarget, isForClients: Bool = false)
  /// The sides of a partition.
  case groups([[Principal]])
  /// One of the two groups to which an equivocating replica tells different things.
  case audience(Int, of: [[ReplicaID]])
  case direction(LinkDirection)
  case setting(Setting, String)
  /// One field of the general entry, with all of that entry's values.
  case messages(MessageFault.Field, MessageFault)

  var role: QuestionField.Role {
    switch self {
    case .replica, .backup: .replica
    case .peer: .peer
    case .client: .client
    case .time: .time
    case .parameter: .parameter
    case .target: .target
    case .groups: .groups
    case .audience(let index, _): .audience(index)
    case .direction: .direction
    case .setting: .setting
    case .messages(let field, _): .messages(field)
    }
  }

  /// The replica that has the fault, if this field names it.
  var faultyReplica: ReplicaID? {
    switch self {
    case .replica(let id), .backup(let id): id
    default: nil
    }
  }
}

extension MenuCatalogue.Subject {
  /// Makes the entries about a field's value.
  mutating func set(_ value: FieldValue) {
    switch value {
    case .replica(let id), .backup(let id):
      // The two ends of a link change places instead of meeting.
      if peer == id, isNamed { peer = replica }
      replica = id
      isNamed = true
    case .peer(let id):
      if replica == id, let peer { replica = peer }
      peer = id
    case .client(let id): client = id
    case .time(let time): self.time = time
    case .parameter(let parameter, let kind): parameters[kind] = parameter
    case .target(let target, _): self.target = target
    case .groups(let groups): self.groups = groups
    case .audience(_, let groups): audiences = groups
    case .direction(let direction): self.direction = direction
    case .setting, .messages: break
    }
  }
}
