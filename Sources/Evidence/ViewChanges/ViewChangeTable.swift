package import PBFT
package import Simulation

/// The data of a table that shows one view change.
///
/// There are rows for the replicas' VIEW-CHANGEs (DO-VIEW-CHANGEs in VR, PROMISEs in Multi-Paxos)
/// and for the new primary's proposals. The columns show the latest sequence numbers, and which
/// replicas have received each row's message.
package struct ViewChangeTable: Sendable {
  package enum RowID: Hashable, Sendable {
    /// The row of a replica's VIEW-CHANGE, or of the corresponding VR or Multi-Paxos message.
    ///
    /// A Byzantine replica may send several different messages; `version` is the zero-based index
    /// among them.
    case viewChange(ReplicaID, version: Int)
    /// The row of a NEW-VIEW, or of the new leader's proposals in VR or Multi-Paxos.
    ///
    /// A Byzantine primary may send several conflicting NEW-VIEWs; the associated value is the
    /// zero-based index among them.
    case newView(Int)
  }

  /// The status shown for a row, such as why its message was sent or why it has no message.
  package enum Status: Hashable, Sendable {
    case timedOut, regularChange, joined, forged
    /// The replica asked for a view change because it rejected the NEW-VIEW of the given earlier
    /// view.
    case rejectedNewView(View)
    /// A Byzantine replica omitted part of its genuine VIEW-CHANGE.
    case altered
    /// The message came from the replica's twin, a second instance with the same identity.
    case sentByTwin
    case notStarted, crashed
    /// The replica entered the view, or moved on to a later one, without sending a VIEW-CHANGE or
    /// its equivalent.
    case entered, movedOn(View)
    /// The new primary has not announced the view yet; the row shows what it would propose from the
    /// messages collected so far.
    case provisional
    case sent, withheld
  }

  /// A table cell, which shows what the row's message says about one sequence number.
  package enum Entry: Hashable, Sendable {
    /// The sender prepared or accepted this digest in the given view.
    ///
    /// The view is nil in VR, which does not record a view for each log entry.
    case preparedOrAccepted(Digest, View?)
    /// With MACs: the VIEW-CHANGE lists the digest as pre-prepared (set Q) but not as prepared (set
    /// P).
    case prePrepared(Digest)
    case proposed(Digest)
    /// The NEW-VIEW proposes this digest (nil if it proposes none), but its VIEW-CHANGEs require a
    /// different proposal.
    case wrongProposal(Digest?)
    /// With MACs: the new primary needs another VIEW-CHANGE before it can choose a proposal for
    /// this sequence number.
    case undecided
  }

  /// A column that shows the deliveries of one kind of message to one recipient.
  package struct Column: Hashable, Sendable {
    package let kind: Message.Kind
    package let recipient: ReplicaID
  }

  /// The delivery status of a row's message at one recipient.
  package struct Delivery: Hashable, Sendable {
    package let kind: Message.Kind
    package let record: DeliveryRecord
    /// With MACs: whether the new primary has the VIEW-CHANGE but too few VIEW-CHANGE-ACKs to use
    /// it.
    package var needsAcknowledgement: Bool = false
    /// The later view whose VIEW-CHANGE from the same sender the recipient holds instead.
    package var laterView: View?
  }

  package struct Row: Hashable, Sendable {
    package let id: RowID
    package let sender: ReplicaID
    package var status: Status
    /// Whether `entries` is known; false for a replica that has not sent its VIEW-CHANGE or
    /// equivalent.
    package var hasEntries: Bool = false
    /// The sequence number of the stable checkpoint that the row's message refers to (PBFT only).
    package var checkpoint: SequenceNumber?
    /// The last view in which a VR replica was in normal operation.
    package var lastNormalView: View?
    package var entries: [SequenceNumber: Entry] = [:]
    /// Whether the new primary computed its proposals without this row's message.
    package var isUnusedByPrimary: Bool = false
    package var deliveries: [Column: Delivery] = [:]
    /// The step at which the row's message was sent.
    package var step: Int?
    /// The row's PBFT message; nil if none has been made.
    package var message: Message?
    /// For a NEW-VIEW, what the backups have found.
    package var check: NewViewCheck?

    /// Whether a faulty node forged or altered the row's message.
    package var isFalsified: Bool { status == .forged || status == .altered }
  }

  package let record: ViewChangeRecord
  /// Whether any replica has requested this view change; if not, the table is only a preview.
  package let hasBegun: Bool
  /// Every view to which a view change has been requested, in order.
  package let views: [View]
  /// The new primary; nil before the first election of Multi-Paxos, where any replica may become
  /// the leader.
  package let primary: ReplicaID?
  package let members: [ReplicaID]
  /// The rows for the replicas' VIEW-CHANGEs (DO-VIEW-CHANGEs in VR, PROMISEs in Multi-Paxos).
  package internal(set) var viewChangeRows: [Row] = []
  package internal(set) var newViewRows: [Row] = []
  /// The columns that show which replicas have received each row's message.
  ///
  /// The new primary's column comes first.
  package internal(set) var deliveryColumns: [Column] = []
  package private(set) var sequences: [SequenceNumber] = []
  /// For each PBFT NEW-VIEW row, an explanation of how its proposals follow from the VIEW-CHANGEs.
  package internal(set) var derivations: [NewViewDerivation] = []
  /// The old logs and the fates of their requests; nil until they are added, and except in PBFT.
  package private(set) var requestFates: RequestFates?
  /// The count of view-change votes at each running replica that is still collecting them.
  package private(set) var voteCounts: [ReplicaID: VoteCount] = [:]
  /// How far the requests have come in the new view; nil until a PBFT backup is active in it.
  package internal(set) var resumption: Resumption?
  /// The number of stages before the present one.
  ///
  /// Every protocol has four stages up to entering the view. PBFT has a fifth, to resume requests.
  package internal(set) var completedStageCount: Int = 0
  /// Whether the view can no longer start, because its primary or too many other replicas have
  /// moved to a later view.
  package private(set) var isAbandoned: Bool = false

  package var view: View { record.view }
  package var rows: [Row] { viewChangeRows + newViewRows }

  /// Builds the table for the change to `requestedView`.
  ///
  /// If that change has not begun, the table shows the latest view change instead. Before the first
  /// view change, the table is a preview. `pastEvents` holds the view-change events so far.
  package init(of requestedView: View?, _ pastEvents: ArraySlice<TraceEvent>, in world: World) {
    let recordedViews: (all: [View], latest: View?) = ViewChangeRecord.views(
      in: pastEvents, byzantine: world.machines.filter(world.isFaulty))
    views = recordedViews.all.filter { $0 > View(0) }
    let shownView: View? = [requestedView, recordedViews.latest, views.last].compactMap(\.self)
      .first(
        where: views.contains)
    let view: View = shownView ?? (world.summaries.map(\.view).max() ?? View(0)).next
    let settings: Settings = world.settings(of: view)
    (record, hasBegun) = (ViewChangeRecord(of: view, pastEvents, in: world), shownView != nil)
    primary = settings.protocol.hasBallots && shownView == nil ? nil : settings.primary(of: view)
    members = settings.members.replicas
    if world.supports(.certificates) {
      fillForPBFT(in: world)
    } else {
      fillRowsForVROrPaxos(in: world)
    }
    sequences = Array(Set(rows.flatMap(\.entries.keys)).sorted().suffix(NewViewDerivation.maxRows))
    for id in members where hasBegun && !world.isCrashed(id) {
      voteCounts[id] = voteCount(at: id, in: world)
    }
    let membersThatEnteredView: [ReplicaID] = members.filter {
      record.viewChangeCompletions[$0.index] != nil
    }
    let isLaterViewRequested: Bool = hasBegun && world.highestViews.requested > view
    let isAnyCorrectMemberBehind: Bool = members.contains {
      !membersThatEnteredView.contains($0) && !world.isCrashed($0) && !world.isFaulty($0)
    }
    if world.supports(.certificates) {
      findStageForPBFT(in: world)
    } else if completedStageCount == 3,
      membersThatEnteredView.count >= settings.voteThresholds.quorum,
      isLaterViewRequested || !isAnyCorrectMemberBehind
    {
      completedStageCount = 4
    }
    let membersThatSkippedView: [ReplicaID] = members.filter {
      record.movesToLaterViews[$0.index] != nil && !membersThatEnteredView.contains($0)
    }
    isAbandoned =
      hasBegun && completedStageCount < 4
      && (membersThatSkippedView.contains { $0 == primary }
        || members.count - membersThatSkippedView.count < settings.voteThresholds.quorum)
  }

  /// Puts the old logs on the table's axis.
  package mutating func add(_ fates: RequestFates, in world: World) {
    requestFates = fates
    sequences = Array(
      Set(sequences + fates.oldLogs.keys).sorted().suffix(NewViewDerivation.maxRows))
    findStageForPBFT(in: world)
  }

  /// The table with the new primary's proposals removed, for an exercise in which the student
  /// computes them.
  package var withoutProposals: ViewChangeTable {
    var table: ViewChangeTable = self
    for index in newViewRows.indices {
      table.newViewRows[index].entries = [:]
      table.newViewRows[index].message = nil
      table.newViewRows[index].check = nil
    }
    table.derivations = []
    table.resumption = nil
    return table
  }

  private func voteCount(at id: ReplicaID, in world: World) -> VoteCount? {
    if let replica = world.pbftReplica(id), replica.view < view {
      return VoteCount(
        .viewChange,
        receivedCount: world.settings.usesMACs && id == primary
          ? record.viewChangesForNewView(in: world).count
          : replica.viewChanges.count { $0.view == view },
        requiredCount: world.settings(of: view).voteThresholds.quorum)
    }
    return world.summary(of: id).view == view ? world.viewChangeVotes(at: id) : nil
  }

  /// Returns the new primary, even if it has crashed, followed by the other running members.
  func recipients(in world: World) -> [ReplicaID] {
    (primary.map { [$0] } ?? []) + members.filter { $0 != primary && !world.isCrashed($0) }
  }

  /// Returns a replica's row status from what the replica really did, ignoring any messages forged
  /// in its name.
  func status(of id: ReplicaID, in world: World) -> Status {
    if let viewChangeStart = record.viewChangeStarts[id.index] {
      return Status(viewChangeStart.cause)
    }
    if record.viewChangeCompletions[id.index] != nil { return .entered }
    if world.isCrashed(id) { return .crashed }
    return record.movesToLaterViews[id.index].map { .movedOn($0.view) } ?? .notStarted
  }

  /// Returns the table cells that show whether `message` has reached each recipient.
  ///
  /// `kind` is the message's own kind, and `columnKind` selects the columns to fill.
  func deliveries<Content>(
    of message: TrackedMessage<Content>, _ kind: Message.Kind, under columnKind: Message.Kind
  ) -> [Column: Delivery] {
    Dictionary(
      uniqueKeysWithValues: deliveryColumns.filter { $0.kind == columnKind }.map {
        ($0, Delivery(kind: kind, record: message.deliveryRecord(at: $0.recipient)))
      })
  }
}

extension ViewChangeTable.Status {
  init(_ cause: ViewChangeCause) {
    switch cause {
    case .timeout: self = .timedOut
    case .regularChange: self = .regularChange
    case .joinedOtherReplicas: self = .joined
    case .rejection(let view): self = .rejectedNewView(view)
    }
  }
}

extension ViewChangeTable {
  /// Moves each sender's further VIEW-CHANGEs to the end, where they displace no replica's row.
  package mutating func moveRepeatedSendersToEnd() {
    var senders: Set<ReplicaID> = []
    let isFirst: [Bool] = viewChangeRows.map { senders.insert($0.sender).inserted }
    viewChangeRows = [true, false].flatMap { wanted in
      zip(viewChangeRows, isFirst).filter { $1 == wanted }.map(\.0)
    }
  }
}
