package import PBFT
package import Simulation

/// One sequence number of a NEW-VIEW's set O: what V proves for it, what was proposed, what follows
/// from V, and why.
package struct NewViewRow: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The digests that are proved for it, those of higher views first, and in whose VIEW-CHANGEs.
  package let proofs: [Proof]
  /// What follows from V; nil: nothing, since a rule is off.
  package let computed: Selection.Row?
  /// What the NEW-VIEW proposes; nil: it leaves the number out.
  package let proposed: Digest?
  /// There is a NEW-VIEW, and it does not propose what follows from V.
  package let isWrong: Bool
  /// With MACs: the claims for it in V, and their counts.
  package let claims: ClaimDecision.Row?

  package struct Proof: Hashable, Sendable {
    package let view: View
    package let digest: Digest
    package internal(set) var holders: [ReplicaID]
  }
}

/// How the set O follows from V, for a NEW-VIEW that was sent or for one that would be sent now.
package struct NewViewDerivation: Sendable {
  package let members: [ViewChange]
  /// It is empty while ``isDecided`` is false.
  package let selection: Selection
  /// With MACs: how the claims in V are weighed.
  package let decision: ClaimDecision?
  /// Whether V settles O; with MACs, more VIEW-CHANGEs may be needed.
  package let isDecided: Bool
  package let newView: TrackedMessage<NewView>?
  package let rows: [NewViewRow]
  /// The rules that are off where O is computed.
  package let rulesOff: RuleSet

  /// Nobody reads more.
  package static let mostRows = 200

  /// Computed with the function with which the primary proposes and every backup checks (§4.4).
  package init(
    from members: [ViewChange], _ newView: TrackedMessage<NewView>?, rulesOff: RuleSet,
    under settings: Settings
  ) {
    self.members = members
    self.newView = newView
    self.rulesOff = rulesOff
    let decision: ClaimDecision? =
      settings.usesMACs
      ? ClaimDecision(
        members, members: settings.members, logSize: settings.logSize, rulesOff: rulesOff) : nil
    let decided: Selection? =
      switch decision?.choice {
      case nil: Selection(from: members, rulesOff: rulesOff)
      case .decided(let selection): selection
      case .waits: nil
      }
    let selection: Selection = decided ?? Selection(from: [], rulesOff: rulesOff)
    (self.selection, self.decision, isDecided) = (selection, decision, decided != nil)
    let sent = newView?.content.prePrepares
    var numbers = Set(selection.rows.prefix(Self.mostRows).map(\.sequence))
    for proposal in sent?.prefix(Self.mostRows) ?? [] { numbers.insert(proposal.sequence) }
    for row in decision?.rows.prefix(Self.mostRows) ?? [] { numbers.insert(row.sequence) }
    // Where the null request is left out, the gap is shown.
    let last = min(selection.maxS, selection.minS + Self.mostRows).number
    for n in selection.minS.number..<max(last, selection.minS.number) {
      numbers.insert(SequenceNumber(n + 1))
    }
    rows = numbers.sorted().prefix(Self.mostRows).map { n in
      let computed = selection.rows.first { $0.sequence == n }
      let proposed = sent?.first { $0.sequence == n }?.digest
      return NewViewRow(
        sequence: n, proofs: Self.proofs(of: n, in: members), computed: computed,
        proposed: proposed, isWrong: sent != nil && decided != nil && proposed != computed?.digest,
        claims: decision?.rows.first { $0.sequence == n })
    }
  }

  private static func proofs(
    of n: SequenceNumber, in members: [ViewChange]
  ) -> [NewViewRow.Proof] {
    var proofs: [NewViewRow.Proof] = []
    for member in members {
      for proof in member.prepared where proof.sequence == n {
        if let place = proofs.firstIndex(where: {
          $0.view == proof.view && $0.digest == proof.digest
        }) {
          proofs[place].holders.append(member.replica)
        } else {
          proofs.append(
            NewViewRow.Proof(view: proof.view, digest: proof.digest, holders: [member.replica]))
        }
      }
    }
    for place in proofs.indices { proofs[place].holders.sort() }
    return proofs.sorted { ($1.view, $0.holders[0]) < ($0.view, $1.holders[0]) }
  }

  /// Whether what was proposed is what follows from V.
  package var isRight: Bool {
    guard let sent = newView?.content.prePrepares else { return true }
    return isDecided && sent.map(\.sequence) == selection.rows.map(\.sequence)
      && sent.map(\.digest) == selection.rows.map(\.digest)
  }
}

extension ViewChangeRecord {
  /// O of each NEW-VIEW; before there is one, as it would be now.
  package func derivations(in world: World) -> [NewViewDerivation] {
    newViews.isEmpty
      ? [
        NewViewDerivation(
          from: gathered(in: world), nil, rulesOff: world.rulesOff, under: world.settings(of: view))
      ]
      : newViews.map { derivation(of: $0, in: world) }
  }

  /// O of a NEW-VIEW, by the rules of the moment at which it was sent.
  package func derivation(of newView: TrackedMessage<NewView>, in world: World) -> NewViewDerivation
  {
    NewViewDerivation(
      from: newView.content.viewChanges, newView,
      rulesOff: rulesOff(at: newView.step, in: world), under: world.settings(of: view))
  }

  /// Whether the new primary has never seen the requests of a digest: a PRE-PREPARE in O carries only that.
  package func needsRequests(of digest: Digest, at n: SequenceNumber, in world: World) -> Bool {
    guard let own = newPrimary(in: world) else { return false }
    guard digest != Batch.null.digest, own.view == view || !own.isActive, own.view <= view,
      n > own.lastExecuted
    else { return false }
    return !(own.log[n]?.batches.contains { $0.digest == digest } ?? false)
  }
}
