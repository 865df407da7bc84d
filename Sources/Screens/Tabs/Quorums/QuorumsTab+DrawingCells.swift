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
    case .counts: scene.glyph(of: voteStatus.isSurplus ? .late : .counted)
    case .otherDigest, .early, .later, .withoutRequests: scene.glyph(of: .kept)
    case .copy(let status): scene.glyph(of: status.category)
    case .absent: glyphs.empty
    case .discarded, .unexpected: " "
    }
  }

  /// Formats a vote in `width` columns: its status symbol, the letter of the request voted for, and
  /// a remark, as space allows.
  func quorumCell(_ voteStatus: VoteStatus, _ digests: [Digest], width: Int) -> Span {
    let mark = text(glyph(voteStatus))
    switch voteStatus.state {
    case .discarded, .unexpected: return Span("")
    case .absent: return Span(mark, .quiet)
    default: break
    }
    let requestLabel = voteStatus.digest.map(scene.requestLabel) ?? ""
    let markAndLabel = requestLabel.isEmpty ? mark : "\(mark) \(requestLabel)"
    let reasons: [String] = reasons(voteStatus)
    // When space is short, keep the rejection reason and omit the letter that identifies the
    // request.
    let texts: [String] =
      reasons.map { "\(markAndLabel) \($0)" } + reasons.flatMap { ["\(mark) \($0)", mark + $0] }
      + remarks(voteStatus).map { "\(markAndLabel) \($0)" }
    return Span(
      fitting(width, texts + [markAndLabel, mark + requestLabel, mark]), style(voteStatus, digests))
  }

  /// Returns alternative texts for why a vote was rejected, from longest to shortest; empty if it
  /// was not rejected.
  private func reasons(_ voteStatus: VoteStatus) -> [String] {
    voteStatus.state.deliveryStatus?.rejection.map { formatter.briefReasons(rejectedBy: $0.rule) }
      ?? []
  }

  private func style(_ voteStatus: VoteStatus, _ digests: [Digest]) -> Style {
    let role = scene.role(of: voteStatus.digest, among: digests)
    switch voteStatus.state.deliveryStatus?.category {
    case .late: return .quiet
    case .rejected, .lost, .withheld: return .fault
    default:
      return voteStatus.state.isCounted && !voteStatus.isSurplus ? Style(role, .bold) : Style(role)
    }
  }

  /// Returns alternative remarks on a vote, such as `not needed` and `extra`, from longest to
  /// shortest.
  private func remarks(_ voteStatus: VoteStatus) -> [String] {
    if let second = voteStatus.conflictingVote, second.digest != voteStatus.digest {
      let secondVoteText =
        "\(text(scene.glyph(of: second.result.deliveryCategory)))\(scene.requestLabel(second.digest))"
      return voteStatus.isOwn ? ["own \(secondVoteText)", secondVoteText] : [secondVoteText]
    }
    switch voteStatus.state {
    case .counts(let count) where count > 1: return ["x\(count)"]
    case .counts where voteStatus.isOwn && voteStatus.kind != .prePrepare: return ["own"]
    case .counts: return voteStatus.isSurplus ? ["not needed", "extra"] : []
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
    let name = id.map { "#\($0)" } ?? ""
    switch status.category {
    case .inFlight: return ["\(name) \(status.arrivalTime.map(\.rounded) ?? "")", name]
    case .held: return ["\(name) held", name]
    case .rejected: return ["rejected"]
    case .late: return ["too late", "late"]
    case .withheld: return ["withheld", "lost"]
    case .lost: return ["lost"]
    case .counted, .kept, .absent, .unknown: return []
    }
  }

  /// Formats a replica's vote count and the phase that it establishes, such as `2 of 2 prepared`.
  func quorumCell(
    _ kind: VoteKind, of n: SequenceNumber, _ column: QuorumColumn, width: Int
  ) -> Span {
    let tally = column.tally(kind)
    if kind != .checkpoint, column.isDiscarded {
      return Span(fitting(width, ["discarded", "gone"]), .quiet)
    }
    if kind == .checkpoint, column.isStable, tally.have == 0 {
      return Span(fitting(width, ["stable, discarded", "stable"]), .quiet)
    }
    let have = min(tally.have, tally.need)
    let (long, short) = ("\(have) of \(tally.need)", "\(have)/\(tally.need)")
    let done = text(glyphs.done)
    let (word, isReached) = conclusion(from: kind, n, column)
    guard isReached else {
      let style: Style = tally.have > 0 ? .plain : .quiet
      return Span(fitting(width, [long, short]), style)
    }
    return Span(
      fitting(width, ["\(long) \(word)", "\(long) \(done)", "\(short)\(done)", short]),
      Style(.done, .bold))
  }

  /// Returns the name of the state that enough votes of this kind establish, and whether the
  /// replica has reached it.
  private func conclusion(
    from kind: VoteKind, _ n: SequenceNumber, _ column: QuorumColumn
  ) -> (word: String, isReached: Bool) {
    func reached(_ phase: Phase) -> (String, Bool) {
      (phase.word, world.replicaState(of: column)?.phase(of: n) ?? .empty >= phase)
    }
    switch kind {
    case .prePrepare: return reached(.prePrepared)
    case .prepare: return reached(.prepared)
    case .commit: return reached(.committed)
    case .checkpoint: return ("stable", column.isStable)
    }
  }

  /// Formats the table cell for one replica's reply, to fit in `width` columns.
  func quorumCell(_ row: ReplyRow, at index: Int, width: Int) -> Span {
    guard row.statuses.indices.contains(index) else { return Span("") }
    let voteStatus = row.statuses[index]
    let mark = text(glyph(voteStatus))
    switch voteStatus.state {
    case .absent where world.pbft(voteStatus.sender)?.isHolding(read: row.request) == true:
      return Span(fitting(width, ["\(mark) waiting", mark]), Style(.notice))
    case .absent: return Span(mark, .quiet)
    case .counts, .otherDigest:
      let reply: Reply? = row.replies[index]
      let result: String =
        reply?.isDigest == true
        ? "\(mark) digest" : row.results[index].map { "\(mark) \"\($0)\"" } ?? mark
      let tentative: [String] =
        reply.flatMap { $0.kind == .tentative ? $0.view : nil }.map {
          ["\(result) tentative \($0)", "\(result) tentative", "\(result) tent."]
        } ?? []
      let abbreviated: [String] =
        reply?.isDigest == true ? ["\(mark) dig.", "\(mark) \(Scene.digestReplyMark)"] : []
      return Span(
        fitting(width, tentative + [result] + abbreviated + [mark]),
        voteStatus.state.isCounted ? Style(.done) : Style(.fault))
    default:
      // A reply is late if the client already had enough replies. A forged reply counts as rejected
      // even then.
      let style: Style =
        switch voteStatus.state.deliveryStatus?.category {
        case .rejected: .fault
        case .late: .quiet
        default: .plain
        }
      let texts: [String] = (reasons(voteStatus) + remarks(voteStatus)).map { "\(mark) \($0)" }
      return Span(fitting(width, texts + [mark]), style)
    }
  }
}
