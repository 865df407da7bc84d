public import PBFT

/// The kinds of Byzantine fault that a replica can be given.
///
/// The cases are in menu order. The basic PBFT faults come first, grouped by ``Role``.
public enum FaultKind: String, Hashable, Sendable, CaseIterable {
  case wrongDigest = "wrong-digest"
  case secondProposal = "second-proposal"
  case repeatRequest = "repeat-request"
  case inventRequest = "invent-request"
  case skipNumber = "skip-number"
  /// The primary proposes a sequence number above the high watermark.
  case beyondWindow = "beyond-window"
  case censor = "censor"
  case slow = "slow"
  case wrongView = "wrong-view"

  case withhold = "withhold"
  /// A backup sends PRE-PREPAREs as if it were the primary.
  case usurp = "usurp"
  /// The replica's votes carry a wrong digest, view or sequence number.
  case wrongVotes = "wrong-votes"
  case repeatVotes = "repeat-votes"
  case lieToClients = "lie-to-clients"
  /// The replica requests a needless view change.
  case askForView = "ask-for-view"
  case hideProofs = "hide-proofs"
  case inventProofs = "invent-proofs"
  case inventCheckpoint = "invent-checkpoint"
  /// The replica sends conflicting VIEW-CHANGEs to different replicas.
  case twoFaced = "two-faced"
  case wrongCheckpoints = "wrong-checkpoints"
  case bogusState = "bogus-state"
  case forgeSender = "forge-sender"
  /// The replica follows the protocol, but the user may alter its messages.
  case byHand = "by-hand"

  /// The new primary leaves all PRE-PREPAREs out of its NEW-VIEW.
  case omitInNewView = "omit-in-new-view"
  case twoNewViews = "two-new-views"
  /// The primary sends a NEW-VIEW without a valid quorum of VIEW-CHANGEs.
  case thinNewView = "thin-new-view"
  // The following faults exist only in VR and Multi-Paxos.
  /// The replica acknowledges a sequence number without having received its proposal.
  case falseVotes = "false-votes"
  case hideLog = "hide-log"
  case inventLog = "invent-log"
  case replaceLog = "replace-log"
  // The following faults exist only in PBFT with MACs.
  case badMAC = "bad-mac"
  /// The replica's VIEW-CHANGEs falsely claim that it prepared a request.
  case inventPrepared = "invent-prepared"
  /// The replica's VIEW-CHANGEs falsely claim that it pre-prepared a request.
  case inventPrePrepared = "invent-pre-prepared"
  /// The replica sends its VIEW-CHANGE only to the new primary, with no MACs for the backups.
  case privateViewChange = "private-view-change"
  case inventViewChanges = "invent-view-changes"

  /// The role that a replica must have for a fault to take effect.
  public enum Role: String, Hashable, Sendable, CaseIterable {
    case primary = "as primary"
    case replica = "as any replica"
    case newPrimary = "as primary of a new view"
  }

  /// The type of parameter that a fault takes.
  public enum ParameterForm: Hashable, Sendable {
    case none
    case message, client, time, count, view, replica
    /// One of the listed keywords; the first is the default.
    case words([String])
  }

  /// The fault's name in the scenario language.
  public var keyword: String { rawValue }

  public var role: Role {
    switch self {
    case .wrongDigest, .secondProposal, .repeatRequest, .inventRequest, .skipNumber, .beyondWindow,
      .censor, .slow, .wrongView:
      .primary
    case .omitInNewView, .twoNewViews, .thinNewView, .replaceLog, .inventViewChanges: .newPrimary
    case .withhold, .usurp, .wrongVotes, .repeatVotes, .lieToClients, .askForView, .hideProofs,
      .inventProofs, .inventCheckpoint, .twoFaced, .wrongCheckpoints, .bogusState, .forgeSender,
      .byHand, .falseVotes, .hideLog, .inventLog, .badMAC, .inventPrepared, .inventPrePrepared,
      .privateViewChange:
      .replica
    }
  }

  /// Whether this fault exists in the given protocol.
  public func applies(to protocol: ReplicationProtocol) -> Bool {
    switch self {
    // These faults need a protocol whose replicas trust votes and logs without a certificate.
    case .falseVotes, .hideLog, .inventLog, .replaceLog: !`protocol`.hasCertificates
    case .withhold, .lieToClients, .askForView, .forgeSender, .inventRequest, .byHand: true
    default: !`protocol`.toleratesOnlyCrashes
    }
  }

  /// Whether this fault exists only with `auth=macs`.
  public var needsMACs: Bool {
    switch self {
    case .badMAC, .inventPrepared, .inventPrePrepared, .privateViewChange, .inventViewChanges: true
    default: false
    }
  }

  /// Whether this fault is available with the cluster's protocol and authentication mode.
  public func isAvailable(under settings: Settings) -> Bool {
    applies(to: settings.protocol) && (settings.usesMACs ? self != .inventProofs : !needsMACs)
  }

  /// Returns the protocol's faults that do not need MACs, in menu order.
  public static func all(in protocol: ReplicationProtocol) -> [FaultKind] {
    allCases.filter { $0.applies(to: `protocol`) && !$0.needsMACs }
  }

  /// Returns the faults that are available with the given settings.
  public static func all(under settings: Settings) -> [FaultKind] {
    allCases.filter { $0.isAvailable(under: settings) }
  }

  public var parameterForm: ParameterForm {
    switch self {
    case .withhold: .message
    case .censor: .client
    case .slow: .time
    case .repeatVotes: .count
    case .askForView: .view
    case .forgeSender: .replica
    case .wrongVotes: .words(WrongVotes.Field.allCases.map(\.rawValue))
    case .bogusState: .words(BogusState.Variant.allCases.map(\.rawValue))
    case .thinNewView: .words(InsufficientNewView.Flaw.allCases.map(\.rawValue))
    default: .none
    }
  }

  /// The minimum and maximum number of times that the `repeat-votes` fault can send each vote.
  public static let repeatCountRange = 2...20

  /// Whether a replica can have several faults of this kind with different parameters.
  ///
  /// Otherwise a new fault replaces the earlier one.
  var allowsMultipleInstances: Bool {
    switch self {
    case .withhold, .censor, .forgeSender, .wrongVotes: true
    default: false
    }
  }
}

extension FaultSpecification {
  /// The filter that selects the messages passed to the adversary.
  var messageFilter: FaultTarget {
    switch kind {
    // Match every sequence number: after skipping one, the adversary must also renumber the later
    // proposals.
    case .skipNumber: FaultTarget(to: target.recipients, views: target.views)
    // Do not filter by recipient: every replica must get the same list of MACs, including the
    // invalid ones.
    case .badMAC: FaultTarget(numbers: target.sequences, views: target.views)
    default: target
    }
  }

  /// The adversary that implements this fault.
  ///
  /// Validation has already rejected any parameter of the wrong type.
  var adversary: any Adversary {
    switch (kind, parameter) {
    case (.wrongDigest, _): WrongDigest()
    case (.secondProposal, _): DoubleProposingPrimary()
    case (.repeatRequest, _): DuplicatingPrimary()
    case (.inventRequest, _): InventedRequest()
    case (.skipNumber, _): SequenceSkippingPrimary(skippableRange: target.sequences)
    case (.beyondWindow, _): AboveWatermarkProposer()
    case (.censor, .client(let client)): Censor(client: client)
    case (.slow, .time(let pause)): SlowPrimary(pause: pause)
    case (.wrongView, _): WrongViewPrimary()
    case (.withhold, .message(let kind)): MessageWithholder(kind: kind)
    case (.usurp, _): ProposingBackup()
    case (.wrongVotes, .word(let word)):
      WrongVotes(field: WrongVotes.Field(rawValue: word) ?? .digest)
    case (.wrongVotes, _): WrongVotes(field: .digest)
    case (.repeatVotes, .count(let count)): RepeatedVotes(count: count)
    case (.lieToClients, _): WrongReplies()
    case (.askForView, .view(let view)): NeedlessViewChange(view: view)
    case (.hideProofs, _): HiddenCertificates()
    case (.inventProofs, _): InventedProofs()
    case (.inventCheckpoint, _): InventedCheckpoint()
    case (.twoFaced, _): ConflictingViewChanges(hasExplicitRecipients: target.recipients != nil)
    case (.wrongCheckpoints, _): WrongCheckpoints()
    case (.bogusState, .word(let word)):
      BogusState(variant: BogusState.Variant(rawValue: word) ?? .data)
    case (.bogusState, _): BogusState(variant: .data)
    case (.forgeSender, .replica(let claimedSender)): ForgedSender(claimedSender: claimedSender)
    case (.omitInNewView, _): NewViewWithoutPrePrepares()
    case (.twoNewViews, _): ConflictingNewViews(hasExplicitRecipients: target.recipients != nil)
    case (.thinNewView, .word(let word)):
      InsufficientNewView(flaw: InsufficientNewView.Flaw(rawValue: word) ?? .few)
    case (.thinNewView, _): InsufficientNewView(flaw: .few)
    case (.falseVotes, _): PrematureVoter()
    case (.hideLog, _): LogHidingReplica()
    case (.inventLog, _): LogForger()
    case (.replaceLog, _): LogReplacingLeader()
    case (.badMAC, _): BadMAC(receivers: target.recipients)
    case (.inventPrepared, _): ViewChangeEntryForger(forgesPreparedEntry: true)
    case (.inventPrePrepared, _): ViewChangeEntryForger(forgesPreparedEntry: false)
    case (.privateViewChange, _): PrimaryOnlyViewChange()
    case (.inventViewChanges, _): InventedViewChanges()
    case (.byHand, _), (.censor, _), (.slow, _), (.withhold, _), (.repeatVotes, _),
      (.askForView, _), (.forgeSender, _):
      ManualAdversary()
    }
  }
}

/// An adversary that does nothing by itself, so that the user can alter the replica's messages
/// manually (the `by-hand` fault).
struct ManualAdversary: Adversary {}
