internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Fills the fields that relate several nodes: the ends of a link, and the sides of a split.
extension FieldFiller {
  mutating func fillLink() {
    let phrases = rest.compactMap(\.phrase).filter { $0.replicas != nil && $0.nodes.count <= 2 }
    var ends = Array(phrases.prefix(phrases.first?.nodes.count == 2 ? 1 : 2))
    if ends.map(\.role) == [.to, .from] { ends.reverse() }
    let replicas = ends.flatMap { $0.replicas ?? [] }
    guard replicas.count == 2, replicas[0] != replicas[1] else { return }
    // "R1 and R2 are slow" is about two replicas, and not about their link.
    let isPlainPair = ends.count == 1 && ends[0].role != .between
    guard !isPlainPair || rest.contains(where: { $0.means("link mutually talk") }) else { return }
    for end in ends { _ = takeReplicas { $0 == end } }
    let isOneWay = ends.map(\.role) == [.from, .to] && !take(words: "mutually")
    if isOneWay { take(words: "way direction only") }
    rows[0] += [.replica(replicas[0]), .peer(replicas[1]), .direction(isOneWay ? .from : .between)]
  }

  /// Takes lists of nodes, with the conjunctions between them; "the others" is an empty list.
  private mutating func takeGroups() -> [[Principal]] {
    let indices = rest.indices.filter { index in
      guard let phrase = rest[index].phrase, !rest[index].isPronoun else { return false }
      return !phrase.nodes.isEmpty || phrase.problem != nil
    }
    guard let first = indices.first, let last = indices.last else { return [] }
    let phrases = indices.compactMap { rest[$0].phrase }
    rest = rest.indices.filter { index in
      let isSeparator =
        rest[index].isConjunction || ["|", "vs", "versus"].contains(rest[index].word)
      return !(indices.contains(index) || isSeparator && (first...last + 1).contains(index))
    }.map { rest[$0] }
    nodeCount += phrases.count
    problem = problem ?? phrases.compactMap(\.problem).first
    isDoubtful = isDoubtful || phrases.contains(where: \.isDoubtful)
    return phrases.map { $0.isEveryone || $0.references == [.backups] ? [] : $0.nodes }
  }

  mutating func fillSides() {
    var filler = self
    var sides = filler.takeGroups().filter { !$0.isEmpty }
    let listed = sides.flatMap(\.self)
    let others = world.machines.map(Principal.replica).filter { !listed.contains($0) }
    if !others.isEmpty { sides.append(others) }
    let hasReplicas = sides.allSatisfy { $0.contains { $0.replicaID != nil } }
    guard sides.count >= 2, hasReplicas, Set(listed).count == listed.count else { return }
    self = filler
    set([.groups(sides)])
  }

  /// Reads "A to R1 and B to R2 and R3", or only the replicas that are deceived.
  mutating func fillEquivocation() {
    fillSubject()
    guard rows.count == 1 else { return }
    let sender = rows[0].first?.faultyReplica ?? item.commands.compactMap(\.faultyReplica).first
    let others = world.members.replicas.filter { $0 != sender }
    var filler = self
    let letters: [Int] = rest.compactMap {
      if case .letter(let index) = $0.value { index } else { nil }
    }
    let nodes = filler.takeGroups()
    var groups = nodes.map { $0.compactMap(\.replicaID) }
    guard nodes.joined().count == groups.joined().count else { return }
    // Words such as "to different backups" choose no groups.
    guard groups.contains(where: { !$0.isEmpty }), groups.count <= 2 else { return }
    if groups.count == 1 { groups.insert([], at: letters == [0] ? 1 : 0) }
    if letters == [1, 0] { groups.reverse() }
    let listed = groups.flatMap(\.self)
    groups = groups.map { $0.isEmpty ? others.filter { !listed.contains($0) } : $0.sorted() }
    let isSplit = Set(listed).count == listed.count && listed.allSatisfy(others.contains)
    guard isSplit, !groups.contains([]), let sender else { return }
    guard world.isLeading(sender) || groups[1].count == 1 else { return }
    self = filler
    rest.removeAll { if case .letter(let index) = $0.value { index <= 1 } else { false } }
    if letters.count == 2 { nodeCount += 1 }
    // A backup's true votes go to all the others, whichever the words name.
    if !world.isLeading(sender), groups.joined().count < others.count { isDoubtful = true }
    set([.audience(0, of: groups)])
  }
}
