internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The Quorums tab: the votes for one sequence number at each replica.
struct QuorumsTab: TabDefinition {
  /// The table row of the selected vote.
  ///
  /// The selected replica determines the column.
  var selectedVoteRow: VoteRow?
  /// Whether the user has selected a replica since opening the tab.
  var isReplicaChosen: Bool = false
  /// The trace events that explain missing votes and replies.
  ///
  /// They cover votes that were lost or not accepted, and replies that were received or lost.
  private(set) var voteAndReplyEvents: EventArchive = EventArchive(of: .strayVotes)

  static let title = "Quorums"
  static let shortDescription =
    "each replica's votes for one sequence number, the paper's predicates, and the message cost"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    keyBinding(
      [.up], "↑", QuorumsAction.changeSequenceNumber(-1), "seq", "show the previous sequence number"
    ),
    keyBinding(
      [.down, .character("j")], "↓ j", QuorumsAction.changeSequenceNumber(1), "seq",
      "show the next sequence number, and then the one in progress",
      rank: 10),
    keyBinding(
      [.character("/")], "/", QuorumsAction.selectNextVote, "vote",
      "explain the replica's next vote, and then the missing ones",
      rank: 11
    ).withNameInSettingsFile("quorums-lamp"),
  ]

  static func messageSelectionHint(_ keys: KeyMap) -> String {
    "press \(keys.name(of: .onTab(QuorumsAction.selectNextVote))) to select a vote"
  }

  func selection(in scene: Scene) -> SelectedItem {
    guard scene.world.supports(.certificates) else { return .other(name: "a sequence number") }
    guard let row = selectedVoteRow,
      let vote = drawing(scene).quorumsContent.table.voteStatus(row, at: scene.replica)
    else { return .replica(scene.replica) }
    let recipient: Principal =
      if case .reply(let request) = row { .client(request.client) } else { .replica(scene.replica) }
    return .messageCopy(
      MessageCopy(id: vote.messageID, kind: vote.kind, from: .replica(vote.sender), to: recipient))
  }

  mutating func clearSelection() { (selectedVoteRow, isReplicaChosen) = (nil, true) }

  mutating func open(from selection: SelectedItem, _ context: inout ActionContext) {
    isReplicaChosen = false
  }

  /// Returns the replica that the predicates are about; a crashed one only if the user chose it.
  func replicaOfPredicates(in state: some SharedState) -> ReplicaID {
    guard state.world.isCrashed(state.replica), !isReplicaChosen, selectedVoteRow == nil else {
      return state.replica
    }
    let running: [ReplicaID] = state.world.members.replicas.filter { !state.world.isCrashed($0) }
    return running.first { !state.world.isFaulty($0) } ?? running.first ?? state.replica
  }

  func actions(in scene: Scene) -> [OfferedAction] {
    guard scene.world.supports(.certificates) else { return [] }
    return [
      OfferedAction(
        action: .onTab(QuorumsAction.explainProgress),
        title: "Explain \(drawing(scene).shownSequence.label) at \(scene.replica)")
    ]
  }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    let (drawing, tabRegion): (QuorumsDrawing, Region) = (drawing(scene), bodyLayout.tabArea)
    // In PBFT, every replica collects votes. In VR and Multi-Paxos, only the leader counts them.
    return scene.world.supports(.certificates)
      ? [drawing.screenPart(tabRegion)]
      : [
        ScreenPart("page", tabRegion) {
          drawing.drawTextTables(&$0, tabRegion, drawing.tallyTables)
        }
      ]
  }

  func drawing(_ scene: Scene) -> QuorumsDrawing {
    QuorumsDrawing(scene: scene, tab: self, sequence: scene.cursor.sequence)
  }

  var requiredHistoryData: [HistoryLookup] { [.costs] }

  mutating func refresh(_ context: inout ActionContext) {
    guard context.cursor.tab == .quorums, context.world.supports(.certificates) else { return }
    voteAndReplyEvents.follow(context.history, atMost: HistoryLookupCache.historyChunksPerUpdate)
    context.lastScannedStep = voteAndReplyEvents.lastVisitedStep(of: context.history)
  }

  static let plainModeCommands: [TabQuery] = [
    query(
      "quorums", as: "quorums 2", requiresPBFT: true, needs: [.costs],
      "show each replica's votes for one sequence number"
    ) { tab, context, words in words.sequenceArgument.map { tab.lines(for: $0, in: context.scene) }
    },
    query(
      "cost", as: "cost [alice/1]", needs: [.costs],
      "count the message delays, messages, signatures and MACs of a request"
    ) { tab, context, words in tab.drawing(context.scene).costLines(words) },
  ]

  private mutating func lines(for n: SequenceNumber, in scene: Scene) -> [String] {
    guard scene.world.supports(.certificates) else {
      return scene.formatter.voteTables(of: n, in: scene.world).flatMap(\.plainLines)
    }
    let loggedSequences: [SequenceNumber] = QuorumTable.sequenceNumbers(in: scene.world)
    let (first, last): (Int, Int) = (
      loggedSequences[0].number, loggedSequences[loggedSequences.count - 1].number
    )
    guard (first...last).contains(n.number) else {
      return ["\(n.label) is not in any log; choose a sequence number from \(first) to \(last)"]
    }
    voteAndReplyEvents.follow(scene.history)
    return QuorumsDrawing(scene: scene, tab: self, sequence: n).plainTextQuorumLines
  }
}

extension [String] {
  /// The first word of the query's arguments, parsed as a sequence number; nil if it is not a valid
  /// one.
  var sequenceArgument: SequenceNumber? {
    firstWordAsNumber.flatMap {
      (1...TabQuery.maxNumericArgument).contains($0) ? SequenceNumber($0) : nil
    }
  }
}

/// Describes the Quorums tab for the line-based `--plain` mode, with one fact per line.
extension QuorumsDrawing {
  /// Text lines with the title, each replica's received and missing votes, and the number of
  /// messages sent.
  ///
  /// If the cluster uses an optimisation from §5, the lines also summarise the replies.
  var plainTextQuorumLines: [String] {
    let content = quorumsContent
    return plainModeTitle(content)
      + world.pbftReplicas.flatMap { plainTextLines($0, content) }
      + content.table.replies.compactMap(quorumFormatter(content).summary)
      + ["message cost: \(messageCountTexts(content)[0])"]
  }

  private func plainTextLines(_ replica: Replica, _ content: QuorumsContent) -> [String] {
    let id: ReplicaID = replica.id
    let table = content.table
    let formatter = quorumFormatter(content)
    let missingVotesText: String = formatter.missingRequirements(at: id, for: shownSequence)
    guard !table.isDiscarded, table.sequence == shownSequence else { return [missingVotesText] }
    let column = table.columns[id.index]
    let phase = replica.phase(of: table.sequence)
    let acceptedRequestText =
      column.acceptedDigest.map { ", accepted \(scene.requestLabel($0))" } ?? ""
    let voteStatuses = [table.proposals, table.prepares, table.commits].flatMap { block in
      block.rows.map { $0.statuses[id.index] }
    }
    if column.isDiscarded {
      return [
        "\(id) in view \(column.view.name) has discarded its messages for \(table.sequence.label)",
        missingVotesText,
      ]
    }
    let phaseText = phase == .empty ? "not pre-prepared" : phase.name
    return ["\(id) in view \(column.view.name): \(phaseText)\(acceptedRequestText)"]
      + [(table.prepares, column.prepares), (table.commits, column.commits)].map { block, tally in
        let voters = block.rows.filter { $0.statuses[id.index].state.isCounted }.map {
          "\($0.sender)"
        }
        let votes: String = block.voteKind.messageKind.pluralName
        let count: String =
          tally.have > tally.need
          ? "\(tally.have) \(votes) (\(tally.need) needed)"
          : "\(tally.have) of \(tally.need) \(votes)"
        return "\(id) has \(count)"
          + (voters.isEmpty ? "" : ", from \(voters.joined(separator: ", "))")
      }
      + voteStatuses.filter(\.needsExplanation).map { formatter.describeVote($0, at: column) } + [
        missingVotesText, predicateSentence(at: id),
      ]
  }
}

extension VoteStatus {
  /// Whether the vote is unusual enough to need a sentence of explanation, for example because it
  /// is for another digest.
  fileprivate var needsExplanation: Bool {
    switch state {
    case .counts: conflictingVote != nil
    case .otherDigest, .early, .later, .withoutRequests: true
    case .copy(let status): ![.inFlight, .notNeeded].contains(status.category)
    case .absent, .discarded, .unexpected: false
    }
  }
}
