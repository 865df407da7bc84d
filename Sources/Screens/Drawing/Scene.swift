internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The drawing context of one frame: the model, and values derived from it that all parts of the
/// screen read.
///
/// It is an immutable class, so that the parts share the model instead of copying it.
final class Scene {
  let model: Model
  let world: World
  /// The world one step before; at the beginning the same, so that nothing is new.
  let before: World
  let glyphs: Glyphs
  let formatter: EventFormatter
  let inFlight: [Envelope]
  let pendingTimers: [PendingTimer]
  let pendingTimersBefore: [PendingTimer]
  /// The faults of the network.
  let net: NetworkSummary
  let linkConditions: [LinkCondition]
  /// The instant on the screen, which lies between two events while something moves.
  let now: Instant

  /// Creates a scene that names digests by `letters`, if given, instead of in its own order.
  init(_ model: Model, letters: DigestList? = nil) {
    self.model = model
    world = model.world
    before = model.before ?? model.world
    glyphs = model.glyphs
    var formatter: EventFormatter = EventFormatter(world, rounds: true)
    if let letters { formatter.digests = letters }
    self.formatter = formatter
    inFlight = world.inFlight
    pendingTimers = world.pendingTimers
    pendingTimersBefore = before.pendingTimers
    (net, linkConditions) = (NetworkSummary(world), world.linkConditions)
    now = model.shownInstant ?? world.now
  }

  var settings: Settings { world.settings }
  var cluster: Cluster { world.cluster }

  /// How many machines there are, members or not.
  var machineCount: Int { world.settings.machineCount }

  func text(_ glyph: Unicode.Scalar) -> String { String(Character(glyph)) }

  /// The name of a digest: its letter, or `null`.
  func letter(_ digest: Digest) -> String { formatter.name(of: digest) }

  /// The same where only a letter has room: `-` stands for null there.
  func sign(_ digest: Digest) -> String {
    digest == Batch.null.digest ? "-" : formatter.name(of: digest)
  }

  /// Who leads, and where.
  var views: ViewLabels { world.viewLabels(arrow: text(glyphs.arrowRight)) }

  /// `3C`, or what names the message otherwise; without blanks between them.
  func subject(_ message: Message) -> String {
    switch message {
    case .request(let request): return request.description
    case .benign(let message):
      guard let n = message.sequence else { return formatter.short(message.view) }
      return "\(n.number)" + (message.digest.map(sign) ?? "")
    case .reply(let reply): return "\(reply.client)/\(reply.timestamp.number)"
    case .prePrepare, .prepare, .commit, .decided:
      let number: String = message.sequence.map { "\($0.number)" } ?? ""
      return number + (message.digest.map(sign) ?? "")
    case .viewChange(let change): return "\(change.view) P=\(change.preparedDigests.count)"
    case .newView(let newView): return "\(newView.view) O=\(newView.prePrepares.count)"
    case .checkpoint, .fetch, .data: return message.sequence.map { "\($0.number)" } ?? ""
    case .status(let status): return status.view.description
    case .epoch(let epoch): return "\(epoch.number)"
    case .read(let read): return read.request.description
    case .viewChangeAck(let ack): return "\(ack.view) \(ack.subject)"
    case .newKey(let newKey): return "\(newKey.counter % Authenticator.keyCount)"
    }
  }

  /// `3.42`: seconds with two decimals, fewer where the time is long.
  func time(_ instant: Instant) -> String { instant.rounded }

  /// `1.94`: how long until then.
  func remaining(until instant: Instant) -> String {
    time(Instant(microseconds: max(instant.microseconds - world.now.microseconds, 0)))
  }

  /// The first of several texts that fits; the last, whatever it is, where none does.
  func fitting(_ width: Int, _ texts: [String]) -> String {
    texts.first { $0.columns <= width } ?? texts.last ?? ""
  }

  /// The same with styles.
  func fitting(_ width: Int, _ texts: [[Span]]) -> [Span] {
    texts.first { $0.columns <= width } ?? texts.last ?? []
  }

  /// Writes lines from the top of a region; one that is too long ends in an ellipsis.
  func put(_ buffer: inout CellBuffer, _ lines: [[Span]], in region: Region) {
    for (row, line) in lines.prefix(region.rows).enumerated() {
      buffer.put(
        line, at: region.origin.moved(down: row), maxWidth: region.columns,
        ellipsis: glyphs.ellipsis)
    }
  }

  /// The mark of what was made of a message: it counts, it is kept, it was not needed, it is refused.
  func mark(_ finding: RuleResult) -> Span {
    let mark = text(glyph(of: finding.mark))
    return switch finding.mark {
    case .counts: Span(mark, .done)
    case .refused: Span(mark, .fault)
    default: Span(mark, .quiet)
    }
  }

  func style(_ message: Message) -> Style { Style(Role(message.kind)) }

  /// A replica's view-change timer, if it is running.
  func viewChangeTimer(of id: ReplicaID) -> PendingTimer? {
    pendingTimers.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }
  }
}

extension String {
  /// With blanks before it up to a width.
  func right(_ width: Int) -> String {
    String(repeating: " ", count: max(0, width - columns)) + self
  }

  /// Filled with blanks up to a width.
  func left(_ width: Int) -> String {
    self + String(repeating: " ", count: max(0, width - columns))
  }
}
