public import PBFT

extension FaultKind {
  /// A one-line description of the fault for menus.
  public var title: String { titleAndExplanation.title }

  /// A phrase that says what the faulty replica does, such as "withholds every message of the given
  /// type".
  ///
  /// The phrase starts with a verb and has no full stop.
  public var explanation: String { titleAndExplanation.explanation }

  private var titleAndExplanation: (title: String, explanation: String) {
    switch self {
    case .wrongDigest:
      (
        "proposes with a wrong digest",
        "proposes each request with a digest that does not match it"
      )
    case .secondProposal:
      (
        "reuses a sequence number",
        "follows each PRE-PREPARE with a conflicting one for the same sequence number "
          + "and the same backup"
      )
    case .repeatRequest:
      (
        "proposes a request twice",
        "proposes each request a second time at the next sequence number"
      )
    case .inventRequest:
      (
        "invents requests",
        "replaces each request that it proposes with one that the client never sent"
      )
    case .skipNumber:
      (
        "skips a sequence number",
        "skips one sequence number and continues with the next"
      )
    case .beyondWindow:
      (
        "proposes above the high watermark",
        "proposes each request at H + 1, just above the high watermark"
      )
    case .censor:
      (
        "censors a client",
        "drops the given client's requests from its proposals, and proposes the null "
          + "request if no others remain"
      )
    case .slow:
      (
        "proposes slowly",
        "delays each PRE-PREPARE by the given time, and sends at most one in that time"
      )
    case .wrongView:
      (
        "proposes in the wrong view",
        "labels each PRE-PREPARE with the next view instead of its current view"
      )
    case .withhold:
      (
        "withholds one message type", "withholds every message of the given type"
      )
    case .usurp:
      ("proposes as a backup", "sends PRE-PREPAREs although it is a backup")
    case .wrongVotes:
      (
        "sends wrong votes",
        "puts a wrong digest, view or sequence number in each of its PREPAREs and COMMITs"
      )
    case .repeatVotes:
      (
        "repeats its votes", "sends each PREPARE and COMMIT the given number of times"
      )
    case .lieToClients: ("lies to clients", "replies to every request with the false result LIE")
    case .askForView:
      (
        "requests a needless view change",
        "requests a change to the given view, and repeats the request after each resend period"
      )
    case .hideProofs:
      (
        "hides prepared certificates",
        "leaves all prepared certificates (the set P) out of its VIEW-CHANGEs"
      )
    case .inventProofs:
      (
        "forges prepared certificates",
        "puts a forged prepared certificate for a different request in its "
          + "VIEW-CHANGEs, signed only with its own key"
      )
    case .inventCheckpoint:
      (
        "forges a stable checkpoint",
        "puts a forged checkpoint proof for a made-up state in its VIEW-CHANGEs, "
          + "signed only with its own key"
      )
    case .twoFaced:
      (
        "sends conflicting VIEW-CHANGEs",
        "sends its real VIEW-CHANGE to some replicas and one without prepared "
          + "certificates to the rest"
      )
    case .wrongCheckpoints:
      (
        "sends wrong CHECKPOINTs", "sends CHECKPOINTs with a digest that matches no state"
      )
    case .bogusState:
      (
        "serves a bogus state",
        "answers a FETCH with a made-up state (with `checkpoint`, its CHECKPOINTs also "
          + "vouch for that state)"
      )
    case .forgeSender:
      (
        "impersonates another replica",
        "sends a copy of each of its messages in the given replica's name, signed with "
          + "its own key"
      )
    case .byHand:
      (
        "has its messages altered by hand",
        "follows the protocol, except for the messages that you alter by hand"
      )
    case .omitInNewView:
      (
        "omits prepared requests",
        "sends a NEW-VIEW with no PRE-PREPAREs (an empty O), even if the VIEW-CHANGEs "
          + "contain prepared certificates"
      )
    case .twoNewViews:
      (
        "sends conflicting NEW-VIEWs",
        "sends different backups two valid NEW-VIEWs built from different sets of VIEW-CHANGEs"
      )
    case .thinNewView:
      (
        "starts a view without a quorum",
        "sends a NEW-VIEW with too few VIEW-CHANGEs, two from the same sender, or one "
          + "for another view"
      )
    case .falseVotes:
      (
        "sends false acknowledgements",
        "acknowledges the next sequence number without having received it, and does so "
          + "again after each resend period"
      )
    case .hideLog:
      (
        "hides its log",
        "reports an empty log to the next leader"
      )
    case .inventLog:
      (
        "invents a log entry",
        "reports a made-up request to the next leader as the most recent log entry"
      )
    case .replaceLog:
      (
        "replaces a log entry",
        "replaces the first inherited request with a made-up one when it becomes the leader"
      )
    case .badMAC:
      (
        "sends invalid MACs",
        "puts an invalid MAC for the given receivers, or for all, into each of its authenticators"
      )
    case .inventPrepared:
      (
        "invents a prepared request",
        "claims in its VIEW-CHANGEs (the sets P and Q) to have prepared a different request"
      )
    case .inventPrePrepared:
      (
        "invents a pre-prepared request",
        "claims in its VIEW-CHANGEs (the set Q) to have pre-prepared a different request"
      )
    case .privateViewChange:
      (
        "hides its VIEW-CHANGE from backups",
        "sends its VIEW-CHANGE only to the new primary, with a MAC for no other replica"
      )
    case .inventViewChanges:
      (
        "invents VIEW-CHANGEs",
        "puts made-up VIEW-CHANGEs into its NEW-VIEW, in which no replica has prepared anything"
      )
    }
  }

  /// Returns the fault's menu title, worded for the cluster's authentication mode.
  public func title(under settings: Settings) -> String {
    titleAndExplanation(under: settings).title
  }

  /// Returns the description of the faulty behaviour, worded for the cluster's authentication mode.
  public func explanation(under settings: Settings) -> String {
    titleAndExplanation(under: settings).explanation
  }

  /// Returns the title and description, adapted to the authentication mode.
  ///
  /// With MACs, a VIEW-CHANGE contains unsigned claims instead of certificates.
  private func titleAndExplanation(under settings: Settings) -> (title: String, explanation: String)
  {
    switch self {
    case .hideProofs where settings.usesMACs:
      (
        "hides prepared requests",
        "leaves everything above its stable checkpoint out of its VIEW-CHANGEs"
      )
    case .inventCheckpoint where settings.usesMACs:
      (
        "invents a stable checkpoint",
        "claims in its VIEW-CHANGEs (the set C) that a made-up state is stable"
      )
    case .twoFaced where settings.usesMACs:
      (title, "sends its real VIEW-CHANGE to some replicas and one with an empty P to the rest")
    case .forgeSender where settings.usesMACs:
      (
        title,
        "sends a copy of each of its messages in the given replica's name, with MACs made with its own keys"
      )
    case .omitInNewView where settings.usesMACs:
      (title, "sends a NEW-VIEW with no PRE-PREPAREs (an empty O), whatever the VIEW-CHANGEs claim")
    default: titleAndExplanation
    }
  }

  /// A description of the fault's parameter for error messages and completion; empty if it takes
  /// none.
  public var parameterHelp: String {
    switch self {
    case .withhold: "the message type to withhold, such as COMMIT"
    case .censor: "the client to censor"
    case .slow: "the delay per proposal (backups tolerate just under the timeout T)"
    case .repeatVotes:
      "the number of copies of each vote, \(Self.repeatCountRange.lowerBound) to "
        + "\(Self.repeatCountRange.upperBound)"
    case .askForView: "the view to request"
    case .forgeSender: "the replica to impersonate"
    case .wrongVotes: "the field to falsify (digest, view or number)"
    case .bogusState: "data (bogus state only) or checkpoint (bogus CHECKPOINTs too)"
    case .thinNewView:
      "few (2f VIEW-CHANGEs), twice (repeated sender) or other (wrong view)"
    default: ""
    }
  }
}
