internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Finds the nodes that the tokens of a sentence name in one cluster.
struct NodeFinder {
  private let world: World
  private let primary: ReplicaID
  /// The replicas that "a backup" avoids, because other words are about them.
  private var replicasInUse: Set<ReplicaID> = []
  /// The nodes that a pronoun stands for.
  private var subject: [Principal] = []

  /// The words before a verb that show it to be one, as in "and is slow".
  private static let auxiliaries: Set<String> = Terms.set("is does has can goes gets becomes")

  static func findingNodes(in tokens: [QuestionToken], of world: World) -> [QuestionToken] {
    var finder = NodeFinder(world: world, primary: world.currentPrimary ?? ReplicaID(0))
    for case .replica(let index) in tokens.compactMap(\.phrase).flatMap(\.references) {
      finder.replicasInUse.formUnion(world.machines.filter { $0.index == index })
    }
    var result: [QuestionToken] = []
    var hasSubject = false
    for var token in tokens {
      if result.last?.isConjunction == true, !finder.subject.isEmpty, isPredicate(token) {
        let pronoun = NodePhrase(references: [.pronoun], nodes: finder.subject)
        result.append(QuestionToken(word: "it", typed: "", terms: [], value: .nodes(pronoun)))
        hasSubject = true
      }
      finder.findNodes(in: &token)
      if token.isConjunction { hasSubject = false }
      if !hasSubject, let phrase = token.phrase, [.plain, .owner].contains(phrase.role) {
        finder.subject = phrase.nodes
        hasSubject = true
      }
      result.append(token)
    }
    return result
  }

  /// Returns whether a token begins what a clause says of an unnamed subject, as in "and crashes".
  private static func isPredicate(_ token: QuestionToken) -> Bool {
    guard token.value == nil else { return false }
    if let first = token.leadIn.first { return auxiliaries.contains(first) }
    let isPluralNoun = token.means("message link timer")
    return token.word == "never" || token.word.hasSuffix("s") && !isPluralNoun
  }

  private mutating func findNodes(in token: inout QuestionToken) {
    guard var phrase = token.phrase else { return }
    phrase.nodes = []
    phrase.problem = nil
    for reference in phrase.references {
      let found = nodes(for: reference)
      if found.isEmpty { phrase.problem = problem(with: reference) }
      phrase.nodes += found
    }
    if case .replica(let index) = phrase.references[0], phrase.references.count == 1 {
      let isPrimary = phrase.nodes == [.replica(primary)]
      let role = Terms.term(for: isPrimary ? "primary" : "backup")
      // "The primary R1" contradicts itself while R0 is the primary.
      if token.means("primary backup"), token.terms != [role] { phrase.isDoubtful = true }
      if isPrimary { token.terms = [role] }
      // "Backup R1" needs a field, and is not just any wording's "backup".
      if token.means("backup") { token.terms = ["r\(index)"] }
    }
    token.phrase = phrase
  }

  private func problem(with reference: NodePhrase.Reference) -> String? {
    switch reference {
    case .replica(let index):
      "there is no replica R\(index); the replicas are R0 to R\(world.machines.count - 1)"
    case .client(let name): "there is no client \(name)"
    default: nil
    }
  }

  private mutating func nodes(for reference: NodePhrase.Reference) -> [Principal] {
    let members = world.members.replicas
    let clients = world.clients.map(\.id)
    let users = clients.filter { !$0.isAdministrator }.map(Principal.client)
    let replicas: [ReplicaID]
    switch reference {
    case .pronoun: return subject
    case .client(let name): return clients.filter { $0.description == name }.map(Principal.client)
    case .someClient: return Array(users.prefix(1))
    case .clients: return users
    case .countOfClients(let count): return count == users.count ? users : []
    case .replica(let index): replicas = world.machines.filter { $0.index == index }
    case .primary: replicas = [primary]
    case .nextPrimary, .newPrimary: replicas = [world.nextPrimary]
    case .someBackup, .someReplica: replicas = unusedBackups(1)
    case .countOfReplicas(let count): replicas = unusedBackups(count)
    case .backups: replicas = members.filter { $0 != primary }
    case .replicas, .everyone: replicas = members
    case .others: replicas = members.filter { !subject.contains(.replica($0)) }
    }
    if replicas.count == 1 { replicasInUse.formUnion(replicas) }
    return replicas.map(Principal.replica)
  }

  /// Returns the last backups, which do not become the primary soon; none if there are too few.
  private mutating func unusedBackups(_ count: Int) -> [ReplicaID] {
    let unused = world.correctReplicas.filter { $0 != primary && !replicasInUse.contains($0) }
    guard count <= unused.count else { return [] }
    replicasInUse.formUnion(unused.suffix(count))
    return unused.suffix(count)
  }
}
