package import PBFT

/// Finds the Byzantine fault that withholds or delays a message, or makes it unusable.
extension World {
  /// Passes the message through a copy of each of the sender's faults.
  package func fault(of id: ReplicaID, blocking message: Message, to recipient: Principal)
    -> ActiveFault.Behaviour?
  {
    faultsWithholdingFirst(of: id).first { fault in
      // A logged message need not have the MACs with which it was sent.
      if fault.adversary is BadMAC {
        return fault.canBlock(message.kind, to: recipient, in: settings.protocol)
          && fault.scope.covers(message, to: recipient, in: summary(of: id).view)
      }
      var copy: ActiveFault = fault
      let isEquivocation: Bool = if case .equivocation = fault.behaviour { true } else { false }
      return (isEquivocation || fault.canBlock(message.kind, to: recipient, in: settings.protocol))
        && !copy.replacementMessages(
          for: message, to: recipient, from: corruptibleReplica(id), at: now
        )
        .contains(OutgoingMessage(message))
    }?.behaviour
  }

  /// Decides by the kind of a message that its sender has not kept; a nil recipient means all.
  package func fault(
    of id: ReplicaID, blocking kind: Message.Kind, for n: SequenceNumber? = nil,
    to recipient: Principal?
  ) -> ActiveFault.Behaviour? {
    faultsWithholdingFirst(of: id).first {
      $0.canBlock(kind, to: recipient, in: settings.protocol)
        && $0.scope.covers(n, to: recipient, in: summary(of: id).view)
    }?.behaviour
  }

  /// How a fault would alter a message does not matter if another one withholds it.
  private func faultsWithholdingFirst(of id: ReplicaID) -> [ActiveFault] {
    func withholds(_ fault: ActiveFault) -> Bool {
      fault.adversary is MessageWithholder || fault.adversary is Equivocator
    }
    return activeFaults(of: id).filter(withholds) + activeFaults(of: id).filter { !withholds($0) }
  }
}

extension ActiveFault {
  /// A fault that only adds messages, or whose altered messages are valid, blocks nothing.
  fileprivate func canBlock(
    _ kind: Message.Kind, to recipient: Principal?, in replicationProtocol: ReplicationProtocol
  ) -> Bool {
    let isProposal: Bool = kind.role(in: replicationProtocol) == .propose
    guard case .misconduct(let fault) = behaviour else {
      return (adversary as? Equivocator).map { isProposal || $0.hasFallenSilent }
        ?? (behaviour == .silence)
    }
    return switch fault.kind {
    case .wrongDigest, .inventRequest, .skipNumber, .beyondWindow, .censor, .slow, .wrongView:
      isProposal
    case .withhold: fault.parameter == .message(kind)
    case .wrongVotes: [.prepare, .commit, .decided].contains(kind)
    case .lieToClients: kind == .reply
    case .inventProofs, .inventCheckpoint, .privateViewChange: kind == .viewChange
    case .wrongCheckpoints: kind == .checkpoint
    case .bogusState:
      kind == .data || kind == .checkpoint && (adversary as? BogusState)?.variant == .checkpoint
    case .omitInNewView, .thinNewView, .inventViewChanges: kind == .newView
    case .badMAC: fault.target.recipients.map { recipient.map($0.contains) == true } ?? true
    case .secondProposal, .repeatRequest, .usurp, .repeatVotes, .askForView, .hideProofs, .twoFaced,
      .forgeSender, .byHand, .twoNewViews, .falseVotes, .hideLog, .inventLog, .replaceLog,
      .inventPrepared, .inventPrePrepared:
      false
    }
  }
}
