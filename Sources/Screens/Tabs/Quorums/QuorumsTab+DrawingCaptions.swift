internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Builds the title of the Quorums tab.
extension QuorumsDrawing {
  private var garbageCollectedNotice: String {
    // With MACs, do not call the CHECKPOINTs a proof: a third party cannot verify them.
    "discarded by every replica (section 4.3). "
      + (settings.usesMACs ? "The stable checkpoint:" : "The checkpoint proof:")
  }

  private var emptyNotice: String {
    world.machines.contains { world.lastExecuted(of: $0) >= shownSequence }
      ? "no messages stored" : "no messages yet"
  }

  /// Returns the tab's title for the line-based `--plain` mode.
  func plainModeTitle(_ content: QuorumsContent) -> [String] {
    guard content.hasVotes else {
      return [shownSequence.label, garbageCollectedNotice]
    }
    let table: QuorumTable = content.table
    let digestDescriptions: [String] = table.digests.map { legend($0, table, isLong: true).text }
    return [
      shownSequence.label, ([viewDescription(table)] + digestDescriptions).joined(separator: " "),
    ]
      + (digestDescriptions.isEmpty ? [emptyNotice] : [])
  }

  /// Returns the title lines, which show the sequence number, the view, and the requests for each
  /// digest.
  ///
  /// If every replica has discarded the sequence number, the title says so instead.
  func titleLines(_ content: QuorumsContent, width: Int, atMost rows: Int) -> [[Span]] {
    let n = shownSequence
    let table = content.table
    let viewText = viewDescription(table)
    var spans = [
      Span(" \(n.label) ", Style(.focus, .reverse)), Span("  \(viewText)", .label),
    ]
    if !content.hasVotes {
      return Array(
        ([spans[0], Span("  \(garbageCollectedNotice)", .label)]).wrapped(width: width).prefix(rows)
      )
    }
    if table.digests.isEmpty { spans.append(Span("   " + emptyNotice, .muted)) }
    // Prefer a title that includes each request's operation. If that does not fit, just name the
    // requests.
    let titleAlternatives = [true, false].map { isLong in
      (spans + table.digests.flatMap { [Span("  ")] + legend($0, table, isLong: isLong) }).wrapped(
        width: width)
    }
    let lines = titleAlternatives[0].count <= rows ? titleAlternatives[0] : titleAlternatives[1]
    guard lines.count > rows else { return lines }
    return Array(lines.prefix(rows - 1))
      + [lines[rows - 1] + [Span(" " + lines[rows].text)]]
  }

  /// Returns a digest's coloured label, its requests, and the replicas that prepared it in an
  /// earlier view.
  private func legend(_ digest: Digest, _ table: QuorumTable, isLong: Bool) -> [Span] {
    let style = Style(scene.requestColour(of: digest, among: table.digests), .bold)
    var spans = [
      Span(scene.requestLabel(digest), style),
      Span(" = \(requestDescription(digest, table, isLong: isLong))"),
    ]
    let certified = table.columns.filter { $0.certificate?.digest == digest }
    let left = certified.first { !$0.isActive || $0.certificate?.view != $0.view }
    if let view = left?.certificate?.view {
      let prepared = table.columns.filter {
        world.hasPrepared(digest, in: view, $0, table.sequence)
      }
      let names =
        prepared.count == table.columns.count ? "all" : prepared.map(\.name).joined(separator: " ")
      spans.append(Span(", prepared in \(view) at \(names)", Style(.viewChange)))
    }
    return spans
  }

  /// Describes the view that the table's votes belong to.
  private func viewDescription(_ table: QuorumTable) -> String {
    guard table.hasSingleView else { return "views differ" }
    let viewChangingReplicaNames = table.columns.filter { !$0.isActive }.map(\.name)
    let viewText = "view \(table.view.name)"
    guard !viewChangingReplicaNames.isEmpty else {
      return "\(viewText), primary \(world.settings(of: table.view).primary(of: table.view))"
    }
    return viewChangingReplicaNames.count == table.columns.count
      ? "\(viewText), left by all"
      : "\(viewText), left by \(viewChangingReplicaNames.joined(separator: " "))"
  }

  /// Describes the requests that have the given digest.
  private func requestDescription(_ digest: Digest, _ table: QuorumTable, isLong: Bool) -> String {
    if digest == Batch.null.digest { return isLong ? "the null request" : "null" }
    if formatter.isUnproposedBogusDigest(digest) { return "no request" }
    guard let batch = table.batches.first(where: { $0.digest == digest }) else {
      return isLong ? "an unknown request" : "unknown"
    }
    return batch.requests.map { isLong ? "\($0.operation.phrase) (\($0))" : "\($0)" }
      .joined(separator: isLong ? ", " : "+")
  }
}

/// The text below the table of the Quorums tab.
extension QuorumsDrawing {
  func quorumFormatter(_ content: QuorumsContent) -> QuorumFormatter {
    QuorumFormatter(content.table, in: world, formatter)
  }

  /// Describes the status of the selected vote; nil if none is selected or the table has no status
  /// for it.
  func voteStatusText(_ content: QuorumsContent) -> [Span]? {
    guard let row = tab.selectedVoteRow,
      let voteStatus = content.table.voteStatus(row, at: scene.replica)
    else { return nil }
    let formatter = quorumFormatter(content)
    return switch row {
    case .reply(let request): [Span(formatter.describeReply(voteStatus, replyTo: request))]
    case .vote:
      [Span(formatter.describeVote(voteStatus, at: content.table.columns[scene.replica.index]))]
    }
  }

  /// Describes which votes the selected replica is missing for the displayed sequence number, and
  /// why.
  ///
  /// If the cluster uses an optimisation from §5, the text may also summarise the replies.
  func missingVotesText(_ content: QuorumsContent) -> [Span] {
    let formatter: QuorumFormatter = quorumFormatter(content)
    let rows: [ReplyRow] = content.table.replies
    let row: ReplyRow? = rows.last { !$0.isAccepted } ?? rows.last
    // Omit the summary until the client has a valid reply, to leave more room for the missing
    // votes.
    let repliesText: String? = row.flatMap { $0.tally.have > 0 ? formatter.summary(of: $0) : nil }
    return [
      Span(
        formatter.missingRequirements(at: scene.replica, for: shownSequence)
          + (repliesText.map { ". " + $0 } ?? ""))
    ]
  }
}

/// Describes how many messages were sent to process a request.
extension QuorumsDrawing {
  /// Describes how many messages the requests at the displayed sequence number have used.
  ///
  /// If there is no request, the text gives the usual number of messages for one request. The
  /// result holds several wordings, longest first, so that the caller can pick one that fits.
  func messageCountTexts(_ content: QuorumsContent) -> [String] {
    let table = content.table
    let requests = table.digests.flatMap { digest in
      table.batches.first { $0.digest == digest }?.requests ?? []
    }
    let names = requests.map { RequestName($0) }.uniqued()
    let normalCaseCost = Cost(ofOneRequestIn: world.settings(at: table.sequence).members.cluster)
    guard !names.isEmpty else {
      return [
        "in the normal case, a request costs \(normalCaseCost.total) messages: \(normalCaseCost.breakdown)",
        "in the normal case, a request costs \(normalCaseCost.total) messages",
      ]
    }
    let messageCostsByRequest = names.map {
      ($0, scene.historyCache.messageCosts.cost(of: $0, upTo: world.step))
    }
    if let batchCost: Cost = messageCostsByRequest.first?.1, batchCost.batchSize > 1,
      batchCost.batchSize == messageCostsByRequest.count
    {
      let sharedMessageCount: Int = batchCost.prePrepares + batchCost.prepares + batchCost.commits
      let sharedCostText: String =
        "\(batchCost.batchSize) requests shared \(sharedMessageCount) messages"
      return ["\(sharedCostText) (PRE-PREPARE, PREPARE and COMMIT)", sharedCostText]
    }
    let detailedText: String = messageCostsByRequest.map { "\($0.0) used \($0.1.label)" }.joined(
      separator: ", ")
    let perPhaseText: String = messageCostsByRequest.map {
      "\($0.0) used \($0.1.total) messages (\(phaseBreakdown($0.1)))"
    }
    .joined(separator: ", ")
    let shortText: String = messageCostsByRequest.map { "\($0.0) used \($0.1.total)" }.joined(
      separator: ", ")
    let normalCaseText: String = "normal case: \(normalCaseCost.total)"
    return [
      "\(detailedText); normal case: \(normalCaseCost.label)", "\(detailedText); \(normalCaseText)",
      "\(perPhaseText); \(normalCaseText)", "\(shortText) messages; \(normalCaseText)",
      "\(shortText) messages",
    ]
  }

  /// Returns the message count of each phase, such as `1+3+9+12+4 by phase`.
  private func phaseBreakdown(_ cost: Cost) -> String {
    (cost.reads > 0 ? "\(cost.reads)+" : "")
      + "\(cost.requests)+\(cost.prePrepares)+\(cost.prepares)+\(cost.commits)+\(cost.replies) by phase"
  }
}
