package import PBFT
package import Simulation

/// The replica and client names that commands can use in one cluster, such as `R2` and `alice`.
package struct Vocabulary: Hashable, Sendable {
  package let replicaCount: Int
  package let clientCount: Int
  /// Whether the last client is the administrator, who may add and remove replicas.
  package let hasAdministrator: Bool
  /// The cluster's protocol, which determines the meaning of some words.
  package let `protocol`: ReplicationProtocol

  package init(
    replicaCount: Int = 4, clientCount: Int = 2, hasAdministrator: Bool = false,
    of protocol: ReplicationProtocol = .pbft
  ) {
    self.hasAdministrator = hasAdministrator
    self.protocol = `protocol`
    self.replicaCount = max(0, min(replicaCount, 256))
    self.clientCount = max(0, min(clientCount, 256))
  }

  package init(_ configuration: Configuration) {
    self.init(
      replicaCount: configuration.settings.machineCount,
      clientCount: configuration.clients.count,
      hasAdministrator: configuration.settings.isReconfigurable,
      of: configuration.settings.protocol)
  }

  package var replicas: [ReplicaID] { (0..<replicaCount).map { ReplicaID($0) } }
  package var clients: [ClientID] {
    (0..<clientCount).map {
      hasAdministrator && $0 == clientCount - 1 ? .administrator(after: $0) : ClientID($0)
    }
  }
  var principals: [Principal] { replicas.map { .replica($0) } + clients.map { .client($0) } }

  /// The replica that this word names: `R2` or `r2`.
  func replica(named word: String) -> ReplicaID? {
    Self.numericSuffix(in: word, after: "r").flatMap { $0 < replicaCount ? ReplicaID($0) : nil }
  }

  /// Parses the name of a replica that only a larger cluster would have, such as `R9` when there
  /// are four replicas.
  ///
  /// Returns nil for any other word, or if the number is too high for every supported cluster size.
  package func replicaOutsideCluster(named word: String) -> ReplicaID? {
    Self.numericSuffix(in: word, after: "r").flatMap {
      (replicaCount..<max(replicaCount, Forgery.claimableIDCount)).contains($0)
        ? ReplicaID($0) : nil
    }
  }

  /// The client that this word names: `alice`, `c9`.
  func client(named word: String) -> ClientID? {
    let word = word.lowercased()
    return clients.first { $0.description == word }
  }

  func principal(named word: String) -> Principal? {
    if let replica = replica(named: word) { return .replica(replica) }
    return client(named: word).map { .client($0) }
  }

  /// Returns whether the word has the form of a replica's name, even if the cluster has no such
  /// replica.
  package func looksLikeReplica(_ word: String) -> Bool {
    Self.numericSuffix(in: word, after: "r") != nil
  }

  /// Returns whether the word has the form of a client's name, even if the cluster has no such
  /// client.
  package func looksLikeClient(_ word: String) -> Bool {
    ClientID.names.contains(word.lowercased()) || word.lowercased() == "admin"
      || Self.numericSuffix(in: word, after: "c") != nil
  }

  /// The replicas' names for error messages, as in `R0, R1, R2, R3`.
  var replicaList: String { Self.abbreviatedList(replicas.map(\.description)) }
  var clientList: String { Self.abbreviatedList(clients.map(\.description)) }

  /// Joins the words with commas, omitting the middle of a long list.
  private static func abbreviatedList(_ words: [String]) -> String {
    guard words.count > 13, let last = words.last else { return words.joined(separator: ", ") }
    return words.prefix(3).joined(separator: ", ") + ", …, " + last
  }

  private static func numericSuffix(in word: String, after letter: Character) -> Int? {
    guard let first = word.first, first.lowercased() == String(letter) else { return nil }
    return naturalNumber(word.dropFirst())
  }
}

/// The largest view, sequence number, timestamp or message number that the language takes.
let maxNumber = 1_000_000_000

/// Parses decimal digits; nil for any other text or a number above `maxNumber`.
package func naturalNumber(_ text: some StringProtocol) -> Int? {
  let digits = text.unicodeScalars
  guard !digits.isEmpty, digits.allSatisfy({ ("0"..."9").contains($0) }) else { return nil }
  guard let number = Int(text), number <= maxNumber else { return nil }
  return number
}

extension Principal {
  /// The replica; nil for a client.
  package var replicaID: ReplicaID? {
    if case .replica(let replica) = self { replica } else { nil }
  }
}
