/// Sending and checking the NEW-VIEW (§4.4).
extension Replica {
  /// The new primary starts its view once it has 2f VIEW-CHANGEs from other replicas, and its own (§4.4).
  mutating func sendNewView(_ effects: inout [Effect]) {
    guard !isActive, isPrimary else { return }
    let receivedViewChanges: [ViewChange] = viewChanges.filter { $0.view == view }
    guard receivedViewChanges.count >= voteThresholds.newView,
      let ownViewChange = receivedViewChanges.first(where: { $0.replica == id })
    else { return }
    if settings.usesMACs { return sendNewViewWithMACs(&effects) }
    // The chosen VIEW-CHANGEs form V, from which `Selection` computes O.
    let chosenViewChanges: [ViewChange] =
      [ownViewChange]
      + receivedViewChanges.filter { $0.replica != id }.prefix(voteThresholds.newView - 1)
    multicastNewView(
      chosenViewChanges, Selection(from: chosenViewChanges, rulesOff: settings.rulesOff), &effects)
  }

  /// Multicasts ⟨NEW-VIEW, v, V, O⟩ and enters the view (§4.4).
  mutating func multicastNewView(
    _ chosenViewChanges: [ViewChange], _ selection: Selection, _ effects: inout [Effect]
  ) {
    assert(isPrimary && chosenViewChanges.count >= voteThresholds.newView)
    let prePrepares: [PrePrepare] = selection.rows.map {
      PrePrepare(view: view, sequence: $0.sequence, digest: $0.digest, replica: id, by: signer)
    }
    let newView = NewView(
      view: view, viewChanges: chosenViewChanges, prePrepares: prePrepares, replica: id, by: signer)
    effects.report(
      .newViewSent(view, have: viewChanges.count { $0.view == view }, need: voteThresholds.newView))
    writeToDisk(.durableNewView, .newView(newView), &effects)
    effects.append(.broadcast(.newView(newView)))
    enter(newView, selection, &effects)
  }

  /// Handles ⟨NEW-VIEW, v, V, O⟩, with which the primary starts view v (§4.4).
  mutating func receive(_ newView: NewView, _ effects: inout [Effect]) -> RuleResult {
    let (v, i) = (newView.view, newView.replica)
    // The primary ignores its own NEW-VIEW when another replica sends it back.
    if i == id, newView == self.newView {
      return .staleNewView(v, ownView: view, isRedundant: true)
    }
    // The NEW-VIEW must come from the primary of v.
    guard v > View(0), i != id, satisfies(.newViewFromPrimary, i == settings.primary(of: v)) else {
      return .notFromNewPrimary(i, of: v)
    }
    guard satisfies(.newViewCurrent, canEnter(v)) else {
      return .staleNewView(
        v, ownView: view, isRedundant: v < enteredView || newView == self.newView)
    }
    if settings.usesMACs { return receiveWithMACs(newView, &effects) }
    // Check that V has valid VIEW-CHANGEs for v from 2f + 1 different replicas.
    if let result = checkViewChanges(in: newView) { return result }
    // Check O by repeating the primary's computation.
    let computedSelection = Selection(from: newView.viewChanges, rulesOff: settings.rulesOff)
    if let result = checkPrePrepares(in: newView, against: computedSelection) { return result }
    return accept(newView, computedSelection, &effects)
  }

  func checkViewChanges(in newView: NewView) -> RuleResult? {
    let validViewChanges: [ViewChange] = newView.viewChanges.filter {
      $0.view == newView.view && isEmbeddedMessageAuthentic($0)
        && settings.members.contains($0.replica)
        && rejection(of: $0) == nil
    }
    let senderCount: Int = ReplicaSet(validViewChanges.map(\.replica)).count
    if senderCount >= voteThresholds.newView, senderCount == newView.viewChanges.count {
      return nil
    }
    return .invalidViewChanges(for: newView.view, have: senderCount, need: voteThresholds.newView)
  }

  func checkPrePrepares(in newView: NewView, against selection: Selection) -> RuleResult? {
    if satisfies(.newViewComputed, hasExpectedPrePrepares(newView, selection)) { return nil }
    return .wrongPrePrepares(newView.prePrepares.count, expected: selection)
  }

  private func hasExpectedPrePrepares(_ newView: NewView, _ selection: Selection) -> Bool {
    newView.prePrepares.elementsEqual(selection.rows) { prePrepare, row in
      prePrepare.sequence == row.sequence && prePrepare.digest == row.digest
        && prePrepare.view == newView.view && prePrepare.replica == newView.replica
        && isEmbeddedMessageAuthentic(prePrepare)
    }
  }

  mutating func accept(
    _ newView: NewView, _ computedSelection: Selection, _ effects: inout [Effect]
  )
    -> RuleResult
  {
    var selection: Selection = computedSelection
    if isOff(.newViewComputed), !hasExpectedPrePrepares(newView, computedSelection) {
      selection.unverifiedPrePrepares = newView.prePrepares
    }
    writeToDisk(.durableNewView, .newView(newView), &effects)
    enter(newView, selection, &effects)
    return .newViewAccepted(selection)
  }
}
