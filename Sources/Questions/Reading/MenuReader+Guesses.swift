internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finds the nearest entries for a text that has no reading, with its moment and size in their fields.
extension MenuReader {
  /// Returns the entries, best first; nil if the text names neither a moment nor the size of a cluster.
  package mutating func guesses(
    for query: MenuQuery, about selection: MenuSelection, in context: QuestionContext
  ) -> [RankedItem]? {
    if let sized = SizedQuestion(query.text), let found = guesses(for: sized, in: context) {
      return found
    }
    let divisions = QuestionText(query.text).momentDivisions.filter { $0.joiner != .none }
    for division in divisions {
      if let found = guesses(for: division, about: selection, in: context) { return found }
    }
    return nil
  }

  private mutating func guesses(for sized: SizedQuestion, in present: QuestionContext)
    -> [RankedItem]?
  {
    guard let cluster = try? SizedCluster(replicaCount: sized.replicaCount, from: present) else {
      return nil
    }
    let query = cluster.query(sized.text)
    guard !query.onlySelects else { return nil }
    let found = withReader(for: cluster) { reader in
      reader.guesses(for: query, about: .nothing, in: cluster.context)
        ?? reader.search(query, about: .nothing, in: cluster.context)
    }
    let faults = found.filter(\.item.actsOnCluster).map { fault in
      var guess = fault.asGuess
      guess.item.newCluster = cluster.configuration
      return guess
    }
    return faults.isEmpty ? nil : faults
  }

  /// Returns nil if the words are no moment, or if that moment does not come.
  private mutating func guesses(
    for division: QuestionText.MomentDivision, about selection: MenuSelection,
    in context: QuestionContext
  ) -> [RankedItem]? {
    guard isMoment(division.moment, in: context) else { return nil }
    let world = context.world
    let query = MenuQuery(
      division.fault.text, about: MenuCatalogue.Subject(replica: context.replica), in: world)
    guard let moment = FaultMoment(division.moment.text, about: query.subject.replica, in: world),
      let reached = try? MomentFinder(world, in: context).find(moment)
    else { return nil }
    let found = search(query, moment: division.moment.text, about: selection, in: context)
    return found.map { fault in
      var guess = fault.asGuess
      if guess.item.takesMoment {
        guess.item.moment = MenuItem.ChosenMoment(moment: reached.moment, words: reached.words)
      } else {
        guess.item.unusedOperands.append(division.moment.text)
      }
      return guess
    }
  }
}
