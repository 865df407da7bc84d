internal import Language
internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Formats the cells of the Quorums tab's vote table.
extension QuorumsDrawing {
  /// The symbol for a vote status.
  func glyph(_ voteStatus: VoteStatus) -> Unicode.Scalar {
    switch voteStatus.state {
    case .counts: scene.glyph(of: voteStatus.arrivedAfterQuorum ? .notNeeded : .counted)
    case .otherDigest, .early, .later, .withoutRequests: scene.glyph(of: .kept)
    case .copy(let status): scene.glyph(of: status.category)
    case .absent: glyphs.empty
    case .discarded, .unexpected: " "
    }
  }

  /// Formats a vote to fit in `width` columns.
  ///
  /// As space allows, the cell shows a status symbol, the letter (A, B, …) that labels the request,
  /// and a remark. A vote from another view than the column's `view` names its own.
  func voteCell(_ voteStatus: VoteStatus, _ digests: [Digest], in view: View, width: Int) -> Span {
    let mark = text(glyph(voteStatus))
    switch voteStatus.state {
    case .discarded, .unexpected: return Span("")
    case .absent: return Span(mark, .muted)
    default: break
    }
    let requestLabel = voteStatus.digest.map(scene.requestLabel) ?? ""
    let isFromOtherView = voteStatus.view.map { $0 != view } ?? false
    let viewLabel =
      isFromOtherView && voteStatus.state != .later ? voteStatus.view?.description : nil
    let markAndLabel = [mark, requestLabel, viewLabel ?? ""].filter { !$0.isEmpty }.joined(
      separator: " ")
    let reasons: [String] = rejectionReasons(voteStatus)
    // When space is short, keep the rejection reason and omit the letter that identifies the
    // request.
    let texts: [String] =
      reasons.map { "\(markAndLabel) \($0)" } + reasons.flatMap { ["\(mark) \($0)", mark + $0] }
      + remarks(voteStatus).map { "\(markAndLabel) \($0)" }
    return Span(
      firstFitting(width, texts + [markAndLabel, mark + requestLabel, mark]),
      style(voteStatus, digests))
  }

  /// Returns alternative texts for why a vote was rejected, from longest to shortest; empty if it
  /// was not rejected.
  private func rejectionReasons(_ voteStatus: VoteStatus) -> [String] {
    voteStatus.state.deliveryStatus?.rejection.map { formatter.briefReasons(rejectedBy: $0.rule) }
      ?? []
  }

  private func style(_ voteStatus: VoteStatus, _ digests: [Digest]) -> Style {
    let colourRole = scene.requestColour(of: voteStatus.digest, among: digests)
    switch voteStatus.state.deliveryStatus?.category {
    case .notNeeded: return .muted
    case .rejected, .lost, .withheld: return .fault
    default:
      return voteStatus.state.isCounted && !voteStatus.arrivedAfterQuorum
        ? Style(colourRole, .bold) : Style(colourRole)
    }
  }

  /// Returns a remark about the vote in wordings of decreasing length, such as `["not needed",
  /// "extra"]`.
  ///
  /// The cell shows the first wording that fits.
  private func remarks(_ voteStatus: VoteStatus) -> [String] {
    if let secondVote = voteStatus.conflictingVote, secondVote.digest != voteStatus.digest {
      let secondVoteText =
        "\(text(scene.glyph(of: secondVote.result.deliveryCategory)))\(scene.requestLabel(secondVote.digest))"
      return voteStatus.isOwn ? ["own \(secondVoteText)", secondVoteText] : [secondVoteText]
    }
    switch voteStatus.state {
    case .counts(let count) where count > 1: return ["x\(count)"]
    case .counts where voteStatus.isOwn && voteStatus.kind != .prePrepare: return ["own"]
    case .counts: return voteStatus.arrivedAfterQuorum ? ["not needed", "extra"] : []
    case .otherDigest: return voteStatus.isOwn ? ["own"] : []
    case .early where voteStatus.kind == .prePrepare: return ["unverified"]
    case .early: return voteStatus.isOwn ? ["own"] : ["early"]
    case .later: return voteStatus.view.map { ["for \($0)", "\($0)"] } ?? []
    case .withoutRequests: return ["digest only", "digest"]
    case .copy(let status): return remarks(status, voteStatus.messageID)
    case .absent, .discarded, .unexpected: return []
    }
  }

  private func remarks(_ status: DeliveryStatus, _ id: Int?) -> [String] {
    let idText = id.map { "#\($0)" } ?? ""
    switch status.category {
    case .inFlight where !display.showsDetails: return [idText]
    case .inFlight:
      return ["\(idText) \(status.arrivalTime.map(\.roundedSecondsText) ?? "")", idText]
    case .held: return ["\(idText) held", idText]
    case .rejected: return ["rejected"]
    case .notNeeded: return ["too late", "late"]
    case .withheld: return ["withheld", "unsent"]
    case .lost: return ["lost"]
    case .counted, .kept, .unsentOrGone, .unknown: return []
    }
  }

  /// Formats a replica's vote count, followed by the phase once it is reached, as in `2 of 2
  /// prepared`.
  func voteCountCell(
    _ kind: VoteKind, of n: SequenceNumber, _ column: QuorumColumn, width: Int
  ) -> Span {
    let tally = column.tally(kind)
    if kind != .checkpoint, column.isDiscarded {
      return Span(firstFitting(width, ["discarded", "gone"]), .muted)
    }
    if kind == .checkpoint, column.isStable, tally.have == 0 {
      return Span(firstFitting(width, ["stable, discarded", "stable"]), .muted)
    }
    let voteCount = min(tally.have, tally.need)
    let (longText, shortText) = ("\(voteCount) of \(tally.need)", "\(voteCount)/\(tally.need)")
    let doneSymbol = text(glyphs.done)
    let (phaseName, isReached) = phaseStatus(from: kind, n, column)
    guard isReached else {
      let style: Style = tally.have > 0 ? .plain : .muted
      return Span(firstFitting(width, [longText, shortText]), style)
    }
    return Span(
      firstFitting(
        width,
        [
          "\(longText) \(phaseName)", "\(longText) \(doneSymbol)", "\(shortText)\(doneSymbol)",
          shortText,
        ]),
      Style(.success, .bold))
  }

  /// Returns the state that a quorum of these votes leads to, such as `prepared`, and whether the
  /// replica has reached it.
  private func phaseStatus(
    from kind: VoteKind, _ n: SequenceNumber, _ column: QuorumColumn
  ) -> (word: String, isReached: Bool) {
    func status(_ phase: Phase) -> (String, Bool) {
      (phase.name, world.replicaState(of: column)?.phase(of: n) ?? .empty >= phase)
    }
    switch kind {
    case .prePrepare: return status(.prePrepared)
    case .prepare: return status(.prepared)
    case .commit: return status(.committed)
    case .checkpoint: return ("stable", column.isStable)
    }
  }

  /// Formats the table cell for one replica's reply, to fit in `width` columns.
  func replyCell(_ row: ReplyRow, at index: Int, width: Int) -> Span {
    guard row.statuses.indices.contains(index) else { return Span("") }
    let voteStatus = row.statuses[index]
    let mark = text(glyph(voteStatus))
    switch voteStatus.state {
    case .absent
    where world.pbftReplica(voteStatus.sender)?.hasPendingRead(named: row.request) == true:
      return Span(firstFitting(width, ["\(mark) waiting", mark]), Style(.notice))
    case .absent: return Span(mark, .muted)
    case .counts, .otherDigest:
      let reply: Reply? = row.replies[index]
      let resultText: String =
        reply?.isDigest == true
        ? "\(mark) digest" : row.results[index].map { "\(mark) \"\($0)\"" } ?? mark
      let tentativeReplyTexts: [String] =
        reply.flatMap { $0.kind == .tentative ? $0.view : nil }.map {
          ["\(resultText) tentative \($0)", "\(resultText) tentative", "\(resultText) tent."]
        } ?? []
      let abbreviatedTexts: [String] =
        reply?.isDigest == true ? ["\(mark) dig.", "\(mark) \(Scene.digestReplyMark)"] : []
      return Span(
        firstFitting(width, tentativeReplyTexts + [resultText] + abbreviatedTexts + [mark]),
        voteStatus.state.isCounted ? Style(.success) : Style(.fault))
    default:
      // A reply is shown as late if the client already had enough replies. A forged reply is shown
      // as rejected, even if it is also late.
      let style: Style =
        switch voteStatus.state.deliveryStatus?.category {
        case .rejected: .fault
        case .notNeeded: .muted
        default: .plain
        }
      let texts: [String] = (rejectionReasons(voteStatus) + remarks(voteStatus)).map {
        "\(mark) \($0)"
      }
      return Span(firstFitting(width, texts + [mark]), style)
    }
  }
}

extension QuorumsDrawing {
  /// Returns one cell of the table, highlighted if the lesson points at it.
  func cell(_ line: QuorumLine, column index: Int, _ table: QuorumTable, width: Int) -> Span {
    let column: QuorumColumn = table.columns[index]
    func isHighlighted(_ kind: VoteKind) -> Bool {
      kind.resultingPhase.map { scene.highlights.includes($0, table.sequence, of: column.replica) }
        ?? scene.highlights.includes(.checkpoint, of: column.replica)
    }
    switch line {
    case .header(let kind):
      return voteCountCell(kind, of: table.sequence, column, width: width).highlighted(
        if: isHighlighted(kind))
    case .voteStatuses(.reply(let request)):
      guard let row = table.replies.first(where: { $0.request == request }) else { return Span("") }
      return replyCell(row, at: index, width: width).highlighted(
        if: scene.highlights.includes(.client(request.client)))
    case .voteStatuses(.vote(let kind, let sender)):
      guard let vote = table.voteStatus(.vote(kind, sender), in: index) else { return Span("") }
      let wasSent: Bool =
        switch vote.state {
        case .absent, .unexpected: false
        default: true
        }
      let copy: MessageCopy = MessageCopy(
        id: vote.messageID, kind: vote.kind, from: .replica(sender), to: .replica(column.replica))
      return voteCell(vote, digests(of: vote.kind, table), in: column.view, width: width)
        .highlighted(
          if: kind == .prePrepare && isHighlighted(kind)
            || wasSent && scene.highlights.includes(copy, column.view, table.sequence))
    }
  }
}
