/// How the settings for MACs and the optimisations of section 5 affect a rule's catalogue entry.
extension Rule {
  /// The settings without which the rule is never applied, as a `world` line spells them; nil for other rules.
  package var enablingSettings: String? {
    switch self {
    case .ownWords, .keyCurrent, .requestVouched, .prePreparedSet, .claimsInWindow, .viewChangeAck,
      .checkpointChoice, .noConflict, .vouchedPrepared, .bodyHeld, .nullBelow, .preparedNullKept:
      "auth=macs"
    case .decisionVouched: "auth=macs, reads=fast or replies=quorum"
    case .tentativePrepared, .tentativeQuorum, .tentativeSameView, .rollBack: "tentative=on"
    case .digestReply: "digest-replies=on"
    case .onlyReads, .readCommitted, .readAfterRollBack, .readQuorum, .noReadsAtChange: "reads=fast"
    case .writeQuorum: "reads=fast or replies=quorum"
    default: nil
    }
  }

  /// Its title in a cluster with these settings.
  package func title(under settings: Settings) -> String {
    switch self {
    case .authentic where settings.usesMACs: "Valid MAC or signature"
    case .requestsAuthentic where settings.requestsUseMACs: "Authentic requests"
    default: title
    }
  }

  /// What it says in a cluster with these settings.
  package func sentence(under settings: Settings) -> String {
    guard settings.usesMACs else { return sentence(in: settings.protocol) }
    return switch self {
    case .authentic:
      "A message counts only if it has a valid MAC for the receiver, or a signature, from the sender that it names."
    case .requestsAuthentic where settings.requestsUseMACs:
      "A backup accepts a request only if the client's MAC for it is valid, or if other replicas vouch for the request."
    case .proofsInViewChange:
      "A VIEW-CHANGE lists in P every batch that the sender has prepared since its last stable checkpoint."
    case .stableProof:
      "With MACs, a VIEW-CHANGE has no checkpoint proof. The rule checkpoint-choice applies instead."
    case .preparedProofs, .highestView:
      "With MACs, a VIEW-CHANGE has no prepared certificates. The rules no-conflict and vouched-prepared apply instead."
    case .nullRequest:
      "The new primary proposes the null request for each gap below the last batch that it re-proposes."
    case .oldKeysErased: "A replica erases its keys for an epoch when the next epoch starts."
    default: sentence
    }
  }
}
