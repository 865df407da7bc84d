internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The network at one instant, with each label positioned on its link and clear of the other
/// labels.
struct NetworkPicture {
  struct Label {
    let region: Region
    let spans: [Span]
    let pair: NodePair
    /// The messages that the label represents; empty if it names a link fault.
    let messages: [Envelope]
  }

  let region: Region
  let layout: NetworkLayout
  /// The most severe fault of each faulty link, with the affected direction if only one is
  /// affected.
  var faults: [NodePair: (condition: LinkCondition, only: Link?)] = [:]
  private(set) var labels: [Label] = []
  /// The number of in-flight messages that have no label.
  var unlabelled: Int = 0
  private var taken: LabelPlacer

  init(_ region: Region, _ layout: NetworkLayout) {
    (self.region, self.layout) = (region, layout)
    taken = LabelPlacer(region, obstacles: layout.nodes.map(\.region), gap: 2)
  }

  /// Places a label, using the first of `texts` that fits over one of `cells`; returns false if
  /// none fits.
  ///
  /// `lead` is the fraction of the text that should be left of the cell.
  mutating func add(
    _ texts: [[Span]], over cells: [Position], lead: Double, _ pair: NodePair,
    _ messages: [Envelope]
  ) -> Bool {
    for spans in texts {
      for cell in cells {
        guard let place = taken.claim(width: spans.columns, over: cell, lead: lead) else {
          continue
        }
        labels.append(Label(region: place, spans: spans, pair: pair, messages: messages))
        return true
      }
    }
    return false
  }
}

extension NetworkDrawing {
  /// Lays out the network in `region`, leaving the last row for the caption.
  func networkLayout(_ region: Region) -> NetworkLayout {
    var hub: ReplicaID = scene.replica
    // Move the hub if necessary, so that the selected message stays visible.
    if let chosen = selectedMessage, ![chosen.from, chosen.to].contains(.replica(hub)),
      case .replica(let id) = min(chosen.from, chosen.to)
    {
      hub = id
    }
    return NetworkLayout(
      region.inset(left: 1, right: 1, bottom: 1), replicas: world.machines,
      clients: world.clients.map(\.id), hub: hub)
  }

  var selectedMessage: Envelope? { scene.listedCopy }

  func networkPicture(_ region: Region) -> NetworkPicture {
    var picture: NetworkPicture = NetworkPicture(
      region.inset(left: 1, right: 1, bottom: 1), networkLayout(region))
    for condition in scene.linkConditions.reversed() {
      let links: [NodePair: [Link]] = Dictionary(grouping: condition.links) {
        NodePair($0.from, $0.to)
      }
      for edge in picture.layout.links {
        guard let own = links[edge.pair] else { continue }
        picture.faults[edge.pair] = (condition, own.count == 1 ? own[0] : nil)
      }
    }
    addMessages(to: &picture)
    for edge in picture.layout.links where picture.showsFault(of: edge.pair) {
      guard let (condition, only) = picture.faults[edge.pair] else { continue }
      let mark: String = condition.kind >= .cut ? text(glyphs.refused) + " " : ""
      let texts: [String] =
        (only.map { ["\(condition.text) to \($0.to)"] } ?? []) + [condition.text, condition.word]
      _ = picture.add(
        texts.map { [Span(mark + $0, style(condition))] },
        over: edge.segment.cells(near: 0.5, within: 0.5), lead: 0.5, edge.pair, [])
    }
    return picture
  }

  /// The messages in flight at the instant on the screen, the selected one first.
  private var travelling: [Envelope] {
    let gone: [Envelope] = (scene.playback.stepAnimation?.inFlight ?? []).filter { old in
      !scene.inFlight.contains { $0.id == old.id }
    }
    let all: [Envelope] =
      scene.playback.stepAnimation == nil
      ? scene.inFlight
      : (gone + scene.inFlight).filter { $0.sent <= scene.now && $0.due ?? scene.now >= scene.now }
    guard let chosen = selectedMessage?.id else { return all }
    return all.filter { $0.id == chosen } + all.filter { $0.id != chosen }
  }

  /// Returns the fraction of its link that a message has travelled; a held message stays near its
  /// sender.
  func travelled(_ envelope: Envelope) -> Double {
    envelope.due.map { scene.now.fraction(from: envelope.sent, to: $0) } ?? 0.2
  }

  private func addMessages(to picture: inout NetworkPicture) {
    var groups: [(messages: [Envelope], cell: Position, way: Segment)] = []
    let segments: [NodePair: Segment] = Dictionary(
      uniqueKeysWithValues: picture.layout.links.map { ($0.pair, $0.segment) })
    for envelope in travelling {
      guard let segment = segments[NodePair(envelope.from, envelope.to)] else {
        picture.unlabelled += 1
        continue
      }
      let way: Segment =
        envelope.from < envelope.to ? segment : Segment(from: segment.end, to: segment.start)
      let cell: Position = way.cell(at: travelled(envelope))
      // Messages that are too close together for separate labels share one label.
      let near: Int? = groups.firstIndex {
        $0.cell.y == cell.y && abs($0.cell.x - cell.x) < 20 && $0.messages[0].link == envelope.link
      }
      if let near {
        groups[near].messages.append(envelope)
      } else {
        groups.append(([envelope], cell, way))
      }
    }
    for (messages, _, way) in groups {
      let first: Envelope = messages[0]
      let width: Int = way.end.x - way.start.x
      let isLevel: Bool = abs(width) > 3 * abs(way.end.y - way.start.y)
      let arrow: Unicode.Scalar =
        isLevel
        ? width > 0 ? glyphs.arrowRight : glyphs.arrowLeft
        : way.end.y > way.start.y ? glyphs.arrowDown : glyphs.arrowUp
      let lead: Double = !isLevel ? 0.5 : width > 0 ? travelled(first) : 1 - travelled(first)
      let texts: [[Span]] = messageLabels(
        messages, arrow: arrow, namesEnds: picture.layout.hub == nil)
      // The selected message is placed first, and its label may go anywhere on its link.
      let cells: [Position] = way.cells(
        near: travelled(first), within: first.id == selectedMessage?.id ? 1 : 0.4)
      if !picture.add(texts, over: cells, lead: lead, NodePair(first.from, first.to), messages) {
        picture.unlabelled += messages.count
      }
    }
  }

  /// Returns labels such as `[PREPARE A R1→R2]►`, longest first, with `+2` for two more messages in
  /// the group.
  ///
  /// In a ring, where links cross, the label names the sender and the recipient.
  private func messageLabels(_ messages: [Envelope], arrow: Unicode.Scalar, namesEnds: Bool)
    -> [[Span]]
  {
    let first: Envelope = messages[0]
    let style: Style =
      first.id == selectedMessage?.id
      ? scene.style(first.message).bold.reverse : scene.style(first.message).bold
    let body: [Span] =
      [Span((first.isHeld ? "held " : "") + first.message.kind.rawValue, style)]
      + (first.message.requestDigest.map { [Span(" ", style), scene.badge($0, padded: false)] }
        ?? [])
    let others: String = messages.count > 1 ? " +\(messages.count - 1)" : ""
    let ends: String =
      namesEnds ? " \(first.link.ends.from)\(text(glyphs.sent))\(first.link.ends.to)" : ""
    let held: [[Span]] = first.isHeld ? [[Span("held " + first.message.kind.short, style)]] : []
    return ([body, Array(body.prefix(1))] + held).map { name in
      let label: [Span] = [Span("[", style)] + name + [Span(others + ends + "]", style)]
      return arrow == glyphs.arrowRight
        ? label + [Span(text(arrow), style)] : [Span(text(arrow), style)] + label
    }
  }

  func style(_ condition: LinkCondition) -> Style {
    condition.kind >= .lossy ? .fault : Style(.notice)
  }
}

extension NetworkPicture {
  /// Returns whether a link's fault is drawn; a ring omits it on a client's link if it is also
  /// shown between replicas.
  func showsFault(of pair: NodePair) -> Bool {
    guard let condition = faults[pair]?.condition else { return false }
    guard hasClient(pair), layout.hub == nil else { return true }
    return condition.links.allSatisfy { hasClient(NodePair($0.from, $0.to)) }
  }

  func hasClient(_ pair: NodePair) -> Bool { if case .client = pair.second { true } else { false } }
}
