package import PBFT

extension [Principal] {
  /// The replicas and then the clients, by name, or by number if there are more than three.
  package var names: String {
    var replicas: [ReplicaID] = []
    var clients: [ClientID] = []
    for node in uniqued() {
      switch node {
      case .replica(let id): replicas.append(id)
      case .client(let id): clients.append(id)
      }
    }
    return
      ((replicas.count > 3 ? ["\(replicas.count) replicas"] : replicas.sorted().map(\.description))
      + (clients.count > 3 ? ["\(clients.count) clients"] : clients.sorted().map(\.description)))
      .joinedAsList()
  }

  /// Returns the names with the form of a verb that agrees with them.
  package func with(_ plural: String, _ singular: String? = nil) -> String {
    "\(names) \(agreeing(plural, or: singular, with: Set(self).count))"
  }
}

extension [ReplicaID] {
  /// The replicas by name, or by number if there are more than three.
  package var names: String { map(Principal.replica).names }

  /// Every replica by name, once and in order, however many there are.
  package var allNames: String { uniqued().sorted().joinedAsList() }

  package func with(_ plural: String, _ singular: String? = nil) -> String {
    map(Principal.replica).with(plural, singular)
  }
}

extension Message.Kind {
  package var pluralName: String {
    switch self {
    case .reply: "replies"
    case .decided: rawValue
    case .status, .data: rawValue + " messages"
    default: rawValue + "s"
    }
  }

  /// Returns a phrase such as "3 COMMITs".
  package func counted(_ count: Int) -> String { "\(count) \(count == 1 ? rawValue : pluralName)" }
}

extension [Message.Kind] {
  /// One or two kinds by name, and otherwise "messages".
  package var pluralNames: String {
    (1...2).contains(count) ? map(\.pluralName).joinedAsList() : "messages"
  }
}
