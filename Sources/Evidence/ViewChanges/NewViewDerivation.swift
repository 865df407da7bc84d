package import PBFT
package import Simulation

/// One sequence number of a NEW-VIEW, with the certificates that the VIEW-CHANGEs report for it,
/// the expected proposal and the actual proposal.
package struct NewViewRow: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The prepared certificates in V for this sequence number, highest view first, with the replicas
  /// that reported them.
  package let certificates: [Certificate]
  /// The proposal computed from the VIEW-CHANGEs in V; nil if they yield none, for example because
  /// a protocol rule is disabled.
  package let expectedProposal: Selection.Row?
  /// The digest that the NEW-VIEW proposes; nil if it omits this sequence number or has not been
  /// sent.
  package let proposedDigest: Digest?
  /// Whether the NEW-VIEW's proposal differs from the one that follows from V.
  ///
  /// It is false if there is no NEW-VIEW yet, or if V does not determine the proposals.
  package let hasWrongProposal: Bool
  /// What the VIEW-CHANGEs claim to have prepared at this sequence number.
  ///
  /// With MACs, such unproven claims replace prepared certificates. With signatures, this property
  /// is nil.
  package let claimsInViewChanges: ClaimDecision.Row?

  package struct Certificate: Hashable, Sendable {
    package let view: View
    package let digest: Digest
    package internal(set) var reportingReplicas: [ReplicaID]
  }
}

/// The computation of a NEW-VIEW's proposals (the set O) from its VIEW-CHANGEs (the set V).
///
/// If no NEW-VIEW has been sent yet, the computation uses the VIEW-CHANGEs collected so far.
package struct NewViewDerivation: Sendable {
  /// The VIEW-CHANGEs on which the NEW-VIEW is based (the paper's set V).
  package let viewChanges: [ViewChange]
  /// The set O as computed from V; empty while ``areProposalsDetermined`` is false.
  package let expectedProposals: Selection
  /// The outcome of the procedure that chooses the proposals when the cluster uses MACs.
  ///
  /// It is nil if the cluster uses signatures.
  package let decisionWithMACs: ClaimDecision?
  /// Whether there are enough VIEW-CHANGEs to determine the proposals.
  ///
  /// This can be false only if the cluster uses MACs.
  package let areProposalsDetermined: Bool
  package let newView: TrackedMessage<NewView>?
  package let rows: [NewViewRow]
  /// The rules that were disabled when O was computed.
  package let rulesOff: RuleSet

  /// The maximum number of rows, beyond which a table is too long to read.
  package static let maxRows = 200

  /// Derives O from V with the same function that the primary uses to propose and the backups use
  /// to verify (§4.4).
  package init(
    from viewChanges: [ViewChange], _ newView: TrackedMessage<NewView>?, rulesOff: RuleSet,
    under settings: Settings
  ) {
    self.viewChanges = viewChanges
    self.newView = newView
    self.rulesOff = rulesOff
    let decision: ClaimDecision? =
      settings.usesMACs
      ? ClaimDecision(
        viewChanges, members: settings.members, logSize: settings.logSize, rulesOff: rulesOff) : nil
    let determinedProposals: Selection? =
      switch decision?.choice {
      case nil: Selection(from: viewChanges, rulesOff: rulesOff)
      case .decided(let proposals): proposals
      case .waits: nil
      }
    let proposals: Selection = determinedProposals ?? Selection(from: [], rulesOff: rulesOff)
    (self.expectedProposals, self.decisionWithMACs, areProposalsDetermined) = (
      proposals, decision, determinedProposals != nil
    )
    let sentProposals = newView?.content.prePrepares
    var sequences = Set(proposals.rows.prefix(Self.maxRows).map(\.sequence))
    for proposal in sentProposals?.prefix(Self.maxRows) ?? [] {
      sequences.insert(proposal.sequence)
    }
    for row in decision?.rows.prefix(Self.maxRows) ?? [] { sequences.insert(row.sequence) }
    // Also show the sequence numbers between min-s and max-s that have no proposal. The primary
    // should have filled these gaps with null requests.
    let lastSequence = min(proposals.maxS, proposals.minS + Self.maxRows).number
    for n in proposals.minS.number..<max(lastSequence, proposals.minS.number) {
      sequences.insert(SequenceNumber(n + 1))
    }
    rows = sequences.sorted().prefix(Self.maxRows).map { n in
      let expectedProposal = proposals.rows.first { $0.sequence == n }
      let proposedDigest = sentProposals?.first { $0.sequence == n }?.digest
      return NewViewRow(
        sequence: n, certificates: Self.certificates(of: n, in: viewChanges),
        expectedProposal: expectedProposal,
        proposedDigest: proposedDigest,
        hasWrongProposal: sentProposals != nil && determinedProposals != nil
          && proposedDigest != expectedProposal?.digest,
        claimsInViewChanges: decision?.rows.first { $0.sequence == n })
    }
  }

  private static func certificates(
    of n: SequenceNumber, in viewChanges: [ViewChange]
  ) -> [NewViewRow.Certificate] {
    var certificates: [NewViewRow.Certificate] = []
    for viewChange in viewChanges {
      for certificate in viewChange.prepared where certificate.sequence == n {
        if let index = certificates.firstIndex(where: {
          $0.view == certificate.view && $0.digest == certificate.digest
        }) {
          certificates[index].reportingReplicas.append(viewChange.replica)
        } else {
          certificates.append(
            NewViewRow.Certificate(
              view: certificate.view, digest: certificate.digest,
              reportingReplicas: [viewChange.replica]))
        }
      }
    }
    for index in certificates.indices { certificates[index].reportingReplicas.sort() }
    return certificates.sorted {
      ($1.view, $0.reportingReplicas[0]) < ($0.view, $1.reportingReplicas[0])
    }
  }

  /// Whether the NEW-VIEW proposes exactly the set O that follows from V; true if there is no
  /// NEW-VIEW yet.
  package var isCorrect: Bool {
    guard let sentProposals = newView?.content.prePrepares else { return true }
    return areProposalsDetermined
      && sentProposals.map(\.sequence) == expectedProposals.rows.map(\.sequence)
      && sentProposals.map(\.digest) == expectedProposals.rows.map(\.digest)
  }
}

extension ViewChangeRecord {
  /// Returns one derivation of the set O for each NEW-VIEW.
  ///
  /// If no NEW-VIEW has been sent yet, returns a single derivation from the VIEW-CHANGEs collected
  /// so far.
  package func derivations(in world: World) -> [NewViewDerivation] {
    newViews.isEmpty
      ? [
        NewViewDerivation(
          from: provisionalViewChanges(in: world), nil, rulesOff: world.rulesOff,
          under: world.settings(of: view))
      ]
      : newViews.map { derivation(of: $0, in: world) }
  }

  /// Returns the VIEW-CHANGEs collected so far, with the one that the new primary has yet to make.
  ///
  /// V always includes the new primary's own (§4.4), so a forecast without it could be wrong. With
  /// MACs, there is no forecast before a quorum has arrived.
  private func provisionalViewChanges(in world: World) -> [ViewChange] {
    let collected: [ViewChange] = viewChangesForNewView(in: world)
    guard !collected.isEmpty, !world.settings.usesMACs, let primary = newPrimary(in: world),
      !world.isCrashed(primary.id), let own = primary.prospectiveViewChange(for: view)
    else { return collected }
    let othersNeeded: Int = world.settings(of: view).voteThresholds.newView - 1
    return [own] + collected.filter { $0.replica != primary.id }.prefix(othersNeeded)
  }

  /// Returns the derivation of a NEW-VIEW's set O under the rules that applied when it was sent.
  package func derivation(of newView: TrackedMessage<NewView>, in world: World) -> NewViewDerivation
  {
    NewViewDerivation(
      from: newView.content.viewChanges, newView,
      rulesOff: rulesOff(at: newView.step, in: world), under: world.settings(of: view))
  }

  /// Returns whether the new primary still has to fetch the requests for `digest`.
  ///
  /// A NEW-VIEW carries only digests, so the primary may never have seen the requests themselves.
  /// The result is false if the primary has already executed `n`, is still active in an earlier
  /// view, or has moved to a later view.
  package func primaryMustFetchRequests(of digest: Digest, at n: SequenceNumber, in world: World)
    -> Bool
  {
    guard let replica = newPrimary(in: world) else { return false }
    guard digest != Batch.null.digest, replica.view == view || !replica.isActive,
      replica.view <= view,
      n > replica.lastExecuted
    else { return false }
    return !(replica.log[n]?.batches.contains { $0.digest == digest } ?? false)
  }
}
