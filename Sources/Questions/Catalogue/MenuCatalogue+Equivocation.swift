internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The entry for equivocation, whose fields say who is told what.
extension MenuCatalogue {
  var equivocationItem: MenuItem {
    equivocationItem(
      "equivocate", "sends conflicting messages", deceiving: subject.peer, words: .equivocate)
  }

  var deceivingOneItem: MenuItem {
    equivocationItem(
      "equivocate to one", "deceives one \(terms.backup)",
      deceiving: subject.peer ?? world.members.replicas.last { $0 != id }, namesGroups: true,
      words: .deceiveOne)
  }

  private func equivocationItem(
    _ tag: String, _ predicate: String, deceiving deceived: ReplicaID?, namesGroups: Bool = false,
    words: SearchWords
  ) -> MenuItem {
    let usual = EquivocationPlan(for: id, in: world, countsCommands: countsCommands, "")
    let typed = subject.audiences.flatMap { $0.joined().contains(id) ? nil : $0 }
    let chosen = typed ?? deceived.flatMap { $0 == id ? nil : world.audiences(of: id, against: $0) }
    var plan = usual
    // The usual groups keep the short command, unless they are what the entry is about.
    let isUsual =
      chosen == usual.audiences
      || !world.isLeading(id) && deceived == usual.audiences?[1].first && typed == nil
    if let chosen, !isUsual || namesGroups {
      plan.choose(chosen, for: id, in: world, countsCommands: countsCommands)
    }
    let explanation =
      world.isLeading(id)
      ? "Both proposals have the same sequence number. In a group's field, a digit moves that replica."
      : plan.explanation.map { "\($0.sentenceCased)." } ?? "It sends false votes."
    return item(
      tag, "\(field(id)) \(self.predicate(for: plan) ?? "\(predicate)")", plan.commands,
      title: "\(name(id)) \(predicate)", words: words, explanation
    ).listed(under: .byzantine, in: .equivocation)
  }

  /// Returns nil if the replica's groups cannot be chosen, as when it colludes with the primary.
  private func predicate(for plan: EquivocationPlan) -> QuestionSentence? {
    guard let groups = plan.audiences else { return nil }
    guard world.isLeading(id) else {
      let names = QuestionSentence(groups[1].joinedAsList(), for: .peer(groups[1][0]))
      return "equivocates against \(names)"
    }
    let fields = groups.indices.map { index in
      let names = groups[index].map(\.description).joined(separator: " ")
      return QuestionSentence(names, for: .audience(index, of: groups))
    }
    // Letters are given in the order of the first proposals, so only the first two are certain.
    let requests = world.requestLabels.isEmpty ? ["A", "B"] : ["one request", "another"]
    return "proposes \(requests[0]) to \(fields[0]) and \(requests[1]) to \(fields[1])"
  }
}
