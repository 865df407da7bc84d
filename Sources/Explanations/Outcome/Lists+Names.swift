internal import Language
package import PBFT

extension [Message.Kind] {
  var pluralNames: String {
    (1...2).contains(count) ? map(\.pluralName).joinedAsList() : "messages"
  }
}

extension [Principal] {
  /// The replicas and then the clients, by name, or by number if there are more than three.
  var names: String {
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
  func with(_ plural: String, _ singular: String? = nil) -> String {
    "\(names) \(agreeing(plural, or: singular, with: Set(self).count))"
  }
}

extension [ReplicaID] {
  var names: String { map(Principal.replica).names }

  func with(_ plural: String, _ singular: String? = nil) -> String {
    map(Principal.replica).with(plural, singular)
  }
}

extension Message.Kind {
  /// Returns a phrase such as "3 COMMITs".
  package func counted(_ count: Int) -> String { "\(count) \(count == 1 ? rawValue : pluralName)" }
}
