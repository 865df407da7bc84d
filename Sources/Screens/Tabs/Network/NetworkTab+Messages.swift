internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Places the messages in flight on their links.
extension NetworkDrawing {
  /// A lesson that points at more messages than this leaves them as short marks.
  private static let maxPointedLabels: Int = 3

  /// The messages in flight at the displayed time, starting with those that a lesson points at.
  var visibleMessages: [Envelope] {
    var messages: [Envelope] = scene.inFlight
    if let animation = scene.playback.stepAnimation {
      let arrived: [Envelope] = animation.inFlight.filter { old in
        !scene.inFlight.contains { $0.id == old.id }
      }
      messages = (arrived + messages).filter {
        $0.sent <= scene.now && $0.due ?? scene.now >= scene.now
      }
    }
    messages.removeAll { scene.omitsLink($0.from, $0.to) }
    return messages.filter(scene.pointedItems.includes)
      + messages.filter { !scene.pointedItems.includes($0) }
  }

  /// Returns the selected message or else, if they are few, those that a lesson points at.
  func fullyLabelled(among messages: [Envelope]) -> [Envelope] {
    if let selectedID = selectedMessage?.id { return messages.filter { $0.id == selectedID } }
    let pointed: [Envelope] = messages.filter(scene.pointedItems.includes)
    return pointed.count <= Self.maxPointedLabels ? pointed : []
  }

  /// Returns how far a message has travelled along its link, from 0 to 1.
  ///
  /// A message that the network is holding back stays near its sender.
  func travelledFraction(_ envelope: Envelope) -> Double {
    envelope.due.map { scene.now.fraction(from: envelope.sent, to: $0) } ?? 0.2
  }

  func addMessages(_ messages: [Envelope], to picture: inout NetworkPicture, hasFullLabels: Bool) {
    let segments: [NodePair: Segment] = Dictionary(
      uniqueKeysWithValues: picture.layout.links.map { ($0.pair, $0.segment) })
    let contested: Set<SequenceNumber> = contestedSequences
    for envelope in messages {
      let pair: NodePair = NodePair(envelope.from, envelope.to)
      guard let segment = segments[pair] else {
        picture.hiddenMessageCount += 1
        continue
      }
      let path: Segment =
        envelope.from < envelope.to ? segment : Segment(from: segment.end, to: segment.start)
      let arrow: Unicode.Scalar = arrowhead(along: path)
      let bodies: [[Span]] =
        hasFullLabels
        ? fullLabels(of: envelope, showsEnds: picture.layout.hub == nil && !scene.omitsDetails)
        : [
          shortMark(
            of: envelope, namesRequest: envelope.message.sequence.map(contested.contains) ?? false)
        ]
      let head: [Span] = [.symbol(arrow, style(of: envelope))]
      let texts: [[Span]] = bodies.map {
        (arrow == glyphs.arrowRight ? $0 + head : head + $0).highlighted(
          if: scene.highlights.includes(envelope))
      }
      let fraction: Double = travelledFraction(envelope)
      let alignment: Double =
        arrow == glyphs.arrowRight ? fraction : arrow == glyphs.arrowLeft ? 1 - fraction : 0.5
      // A full label may go anywhere on its link.
      let cells: [Position] = path.cells(near: fraction, within: hasFullLabels ? 1 : 0.4)
      let isPlaced: Bool = picture.addLabel(
        texts, over: cells, leftFraction: alignment, pair, message: envelope,
        isShortMark: !hasFullLabels)
      if !isPlaced { picture.hiddenMessageCount += 1 }
    }
  }

  /// The sequence numbers for which the messages in flight name different requests.
  private var contestedSequences: Set<SequenceNumber> {
    var firstDigests: [SequenceNumber: Digest] = [:]
    var contested: Set<SequenceNumber> = []
    for message in scene.inFlight.map(\.message) {
      guard let n = message.sequence, let digest = message.requestDigest else { continue }
      if firstDigests[n, default: digest] != digest { contested.insert(n) }
      firstDigests[n] = digest
    }
    return contested
  }

  private func arrowhead(along path: Segment) -> Unicode.Scalar {
    let width: Int = path.end.x - path.start.x
    let height: Int = path.end.y - path.start.y
    let isMostlyHorizontal: Bool = abs(width) > 2 * abs(height)
    if isMostlyHorizontal { return width > 0 ? glyphs.arrowRight : glyphs.arrowLeft }
    return height > 0 ? glyphs.arrowDown : glyphs.arrowUp
  }

  private func style(of envelope: Envelope) -> Style {
    let style: Style = scene.style(envelope.message).bold
    return envelope.id == selectedMessage?.id ? style.reverse : style
  }

  /// Lower case tells a kind of message from a request's letter.
  private func mark(of kind: Message.Kind) -> String { kind.abbreviation.lowercased() }

  /// Without details there is no legend, so the mark is only an arrowhead.
  private func shortMark(of envelope: Envelope, namesRequest: Bool) -> [Span] {
    guard !scene.omitsDetails else { return [] }
    var spans: [Span] = [Span(mark(of: envelope.message.kind), style(of: envelope))]
    if namesRequest, let digest = envelope.message.requestDigest {
      spans.append(scene.colouredLetter(digest, padded: false))
    }
    if envelope.isHeld { spans.append(.symbol(glyphs.held, Style(.notice))) }
    return spans
  }

  /// Returns alternative labels such as `[PREPARE A R1→R2]`, from longest to shortest.
  ///
  /// `showsEnds` adds the sender and the recipient, which a ring needs because its links cross.
  private func fullLabels(of envelope: Envelope, showsEnds: Bool) -> [[Span]] {
    let style: Style = style(of: envelope)
    let name: [Span] = messageName(envelope, style)
    let ends: String =
      showsEnds ? " \(envelope.link.ends.from)\(text(glyphs.sent))\(envelope.link.ends.to)" : ""
    let labels: [[Span]] = [name, Array(name.prefix(1))].map {
      [Span("[", style)] + $0 + [Span(ends + "]", style)]
    }
    return labels + [shortMark(of: envelope, namesRequest: false)]
  }

  /// Explains the short marks in a picture, such as `p PREPARE  c COMMIT`; empty if it has none.
  func markLegend(_ picture: NetworkPicture) -> [Span] {
    let marked: [Envelope] = picture.labels.filter(\.isShortMark).compactMap(\.message)
    var entries: [[Span]] = marked.map(\.message.kind).uniqued().map {
      [Span(mark(of: $0), Style(Role($0), .bold)), Span(" = " + $0.rawValue, .muted)]
    }
    if marked.contains(where: \.isHeld) {
      entries.append([.symbol(glyphs.held, Style(.notice)), Span(" = held", .muted)])
    }
    return Array(entries.joined(separator: ["  "]))
  }
}
