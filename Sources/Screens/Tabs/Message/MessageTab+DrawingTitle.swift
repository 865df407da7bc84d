internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Builds the title of the Message tab.
extension MessageDrawing {
  /// Returns the paper's tuple and who authenticated it, in one row or two; other messages get one row.
  func titleLines(_ sentMessage: SentMessage, _ copy: SentCopy, width: Int) -> [[Span]] {
    let tuples = MessageTuple.Limits.all.compactMap { tuple(of: copy.message, limits: $0) }
    guard !tuples.isEmpty else { return [plainTitle(sentMessage, copy, width)] }
    let fittingTuple = firstFitting(width, tuples)
    let origin = originSpans(copy.message, sentMessage) + versionCountSpans(sentMessage)
    let delivery = Span("   to \(recipient(copy)), \(deliveryStatusText(copy))")
    let shortRow = fittingTuple + ["   "] + origin
    guard shortRow.columns <= width else {
      return [fittingTuple, firstFitting(width, [origin + [delivery], origin])]
    }
    return [firstFitting(width, [shortRow + [delivery], shortRow])]
  }

  /// Returns nil for a message that section 4 of the PBFT paper does not define.
  func tuple(of message: Message, limits: MessageTuple.Limits = .none) -> [Span]? {
    let notation = MessageTuple(formatter, symbols: scene.tupleSymbols, limits: limits)
    return notation.pieces(of: message).map { scene.spans(of: $0, in: scene.style(message).bold) }
  }

  /// Says whose key authenticated the message, and who sent it if that is another node.
  private func originSpans(_ message: Message, _ sentMessage: SentMessage) -> [Span] {
    let sender = [Span("\(sentMessage.from)", .plain.bold), faultyMark(sentMessage)]
    let hasMACs = !message.authenticator.isEmpty
    guard let signer = message.signedBy else {
      return [Span(hasMACs ? "invalid MACs" : "invalid signature", .fault), Span(", from ")]
        + sender
    }
    let verb = Span(hasMACs ? "MACs from " : "signed by ")
    let pretence = Span(signer == message.author ? "" : ", posing as \(message.author)", .fault)
    guard signer != sentMessage.from else { return [verb] + sender + [pretence] }
    return [verb, Span("\(signer)", .plain.bold), pretence, Span(", relayed by ")] + sender
  }

  private func faultyMark(_ sentMessage: SentMessage) -> Span {
    Span(world.isFaultySender(sentMessage.from) ? " \(text(glyphs.faulty)) faulty" : "", .fault)
  }

  /// Counts the different contents that the recipients were sent; empty if all got the same.
  private func versionCountSpans(_ sentMessage: SentMessage) -> [Span] {
    let count = Set(sentMessage.copies.map(\.message)).count
    return count > 1 ? [Span("  \(text(glyphs.notEqualSign)) \(count) versions", .fault)] : []
  }

  /// Returns the title of a message without a tuple: its name, its sender and perhaps its send time.
  private func plainTitle(_ sentMessage: SentMessage, _ copy: SentCopy, _ width: Int) -> [Span] {
    let message = copy.message
    let name = scene.colouringRequestLabels(
      message, in: Span(heading(message), scene.style(message).bold))
    let abbreviation = Span(" (\(message.kind.abbreviation))", .muted)
    let senderSpans = [
      Span("  from "), Span("\(sentMessage.from)", Style(.plain, .bold)),
      faultyMark(sentMessage),
      claimedSenderNote(message, sentMessage),
    ]
    let wasJustSent = sentMessage.step == world.step
    let sendTimeSpan = Span(
      "  sent \(sentMessage.time.roundedSecondsText) s", .plain.markedAsChanged(if: wasJustSent))
    let stepSpan = Span(", step \(sentMessage.step)", .muted)
    let versionCountSpans = versionCountSpans(sentMessage)
    return firstFitting(
      width,
      [
        name + [abbreviation] + senderSpans + [sendTimeSpan, stepSpan] + versionCountSpans,
        name + senderSpans + [sendTimeSpan, stepSpan] + versionCountSpans,
        name + senderSpans + [sendTimeSpan] + versionCountSpans,
        name + senderSpans + versionCountSpans,
      ])
  }

  /// Returns a note such as "relayed for R1" or "posing as R1" for a message sent in another node's
  /// name.
  ///
  /// The span is empty for any other message.
  private func claimedSenderNote(_ message: Message, _ sentMessage: SentMessage) -> Span {
    guard message.author != sentMessage.from else { return Span("") }
    return message.isFromClaimedSender
      ? Span(", relayed for \(message.author)")
      : Span(", posing as \(message.author)", .fault)
  }

  /// Returns a short name for the message.
  ///
  /// The contents of a VIEW-CHANGE or NEW-VIEW are left out, because the details pane shows them.
  private func heading(_ message: Message) -> String {
    switch message {
    case .viewChange, .newView: "\(message.kind.rawValue) \(message.view?.description ?? "")"
    default: formatter.shortLabel(message)
    }
  }
}

extension Scene {
  var tupleSymbols: MessageTuple.Symbols { glyphs.isASCII ? .ascii : .unicode }

  /// Returns the pieces of a tuple, with each request in its own colour.
  func spans(of pieces: [MessageTuple.Piece], in style: Style) -> [Span] {
    pieces.map { Span($0.text, $0.digest.map { Style(requestColour(of: $0), .bold) } ?? style) }
  }
}
