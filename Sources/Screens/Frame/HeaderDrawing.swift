internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The top row: the cluster, its view, its faults and whether it is safe.
struct HeaderDrawing: Drawing {
  let scene: Scene
  /// The compared protocols that have violated an invariant.
  var violatedProtocols: [ReplicationProtocol] = []

  func part(_ region: Region) -> ScreenPart {
    ScreenPart("header", region) { drawHeader(&$0, region) }
  }

  private func drawHeader(_ buffer: inout CellBuffer, _ region: Region) {
    let plain = Style(.header)
    buffer.fill(region, with: Cell(" ", plain))
    let right = health(region.columns) + [Span(" ", plain)]
    buffer.put(right, endingAt: region.endX, y: region.y)
    let room = region.columns - right.columns - 2
    var used = 1
    for piece in place(room) where used < room {
      buffer.put(
        piece, at: Position(x: region.x + used, y: region.y), style: plain,
        maxWidth: room - used + 1, ellipsis: glyphs.ellipsis)
      used += piece.columns + 2
    }
  }

  /// Returns the most detailed set of items that fits on the left side of the header.
  ///
  /// The step, branch and seed are shown in the timeline row instead.
  private func place(_ room: Int) -> [String] {
    let views = scene.views
    let running =
      switch scene.playback.direction {
      case .forwards: "\(text(glyphs.running)) running \(scene.preferences.speed.word)"
      case .backwards: "\(text(glyphs.arrowLeft)) back \(scene.preferences.speed.word)"
      case nil: "\(text(glyphs.paused)) paused"
      }
    let essential = [views.change, views.leader, "\(scene.now.rounded) s"]
    let sizes = sizes
    // If the cluster can be reconfigured, keep its membership visible even in a narrow header.
    let changing =
      !world.settings.isReconfigurable
      ? []
      : sizes.map { [$0] + essential + [running] } + sizes.map { [$0] + essential }
        + [[sizes[sizes.count - 1], views.short]]
    let candidates: [[String]] =
      [["PBFTScope", sizes[0]] + essential + [running], [sizes[0]] + essential + [running]]
      + changing + [
        essential + [running], essential, [views.change, views.leader],
        [views.short, "\(scene.now.rounded) s"],
        [views.short],
      ]
    let fitting = candidates.first { $0.reduce(0) { $0 + $1.columns + 2 } <= room }
    return fitting ?? candidates[candidates.count - 1]
  }

  /// Alternative labels for the cluster size, such as `4 replicas`, the longest first.
  ///
  /// For a reconfigurable cluster they include the epoch and any pending membership change.
  var sizes: [String] {
    let count: Int = scene.cluster.replicaCount
    let size: String = "\(count) replicas"
    guard world.settings.isReconfigurable else { return [size] }
    let epoch = world.members.epoch
    guard let next = world.pendingMembers else {
      return ["epoch \(epoch), \(size)", "e\(epoch) \(size)", "e\(epoch) n=\(count)"]
    }
    let following = "\(count)\(text(glyphs.arrowRight))\(next.cluster.replicaCount)"
    let (now, then) = (world.members, next)
    let changes =
      then.replicas.filter { !now.contains($0) }.map { "+\($0)" }
      + now.replicas.filter { !then.contains($0) }.map { "-\($0)" }
    let who: String = changes.joined(separator: " ")
    let when: String = "after \(next.since.label)"
    let named =
      changes.count > 4
      ? []
      : [
        "epoch \(epoch), \(size), \(who) \(when)", "epoch \(epoch), \(who) \(when)",
        "e\(epoch) \(who) \(when)", "epoch \(epoch), \(who)", "e\(epoch) \(who)",
      ]
    return named + [
      "epoch \(epoch), \(following) replicas \(when)", "e\(epoch) \(following) replicas \(when)",
      "e\(epoch) \(following) replicas", "e\(epoch) n=\(following)",
    ]
  }

  /// Returns the right side of the header: network and replica faults, the guarantee, disabled
  /// rules and safety.
  ///
  /// It uses the longest wording that fits. Faults are abbreviated if necessary, but never omitted.
  func health(_ columns: Int) -> [Span] {
    let place = 19
    let variants = [0, 1, 2, 3].map(health(shortness:))
    let words = scene.net.labels
    guard let least = words.last else {
      return variants.first { $0.columns + place <= columns } ?? variants[3]
    }
    // The faulty links are named if that leaves room for the time and the leader.
    let roomy = words.dropLast(2).first {
      variants[0].columns + $0.columns + 2 + 2 * place <= columns
    }
    if let roomy { return netSpans(roomy) + variants[0] }
    // The view and its leader matter more than the name of a disabled rule.
    let forms: [[Span]] = scene.rulesOffMarks.isEmpty ? variants : [variants[3]]
    let tight = words.suffix(3).flatMap { word in forms.map { netSpans(word) + $0 } }
    return tight.first { $0.columns + place <= columns } ?? netSpans(least) + variants[3]
  }

  private func netSpans(_ text: String) -> [Span] {
    [Span(text, Style(.header).underline), Span("  ", Style(.header))]
  }

  /// Returns the fault and safety status, abbreviated to a level from 0 (full) to 3.
  ///
  /// The violation is shortened first, since the commentary gives it in full, then the guarantee,
  /// then the disabled rules.
  private func health(shortness: Int) -> [Span] {
    let plain = Style(.header)
    let guarantee = world.guarantee
    let count = "\(guarantee.count)" + (guarantee.faultsTolerated.map { "/\($0)" } ?? "")
    var spans: [Span] = []
    if guarantee.countsLiars, guarantee.status == .void {
      // This protocol tolerates no Byzantine replicas, so show their count separately from the
      // crashes.
      let (crashes, liars) = ("\(guarantee.crashes)", "\(guarantee.liars)")
      let most = guarantee.faultsTolerated ?? 0
      let hasByzantine: Bool = guarantee.liars > 0
      let cause: String =
        hasByzantine ? "\(liars) Byzantine, 0 tolerated" : "\(crashes) crashed, \(most) tolerated"
      let short: String = hasByzantine ? "Byzantine \(liars)/0" : "crashed \(crashes)/\(most)"
      let whole: String =
        hasByzantine && guarantee.crashes > 0 ? "crashed \(crashes)/\(most), \(short)" : cause
      let texts: [String] = [
        " \(whole): no guarantee ", " \(whole): no guarantee ", " \(short): no guarantee ",
        " no guarantee ",
      ]
      spans.append(Span(texts[shortness], Style(.alarm)))
    } else if guarantee.isVoid {
      let risk: String =
        switch guarantee.status {
        case .noProgress: "no progress"
        case .mayStall: "may stall"
        case .holds, .void: "no guarantee"
        }
      let text: String = shortness < 2 ? " faulty \(count): \(risk) " : " \(count) \(risk) "
      spans.append(Span(text, Style(.alarm)))
    } else {
      spans.append(Span("faulty \(count)", plain))
    }
    spans.append(Span(scene.rulesOffMarks.isEmpty ? "  " : " ", plain))
    if !scene.rulesOffMarks.isEmpty {
      let text =
        shortness < 3 ? scene.rulesOffMarks[0] : scene.rulesOffMarks[scene.rulesOffMarks.count - 1]
      spans.append(Span(text, Style(.alarm)))
      spans.append(Span(" ", plain))
    }
    if let violation = world.gravestViolation {
      let name = shortness == 0 ? " \(violation.invariant.name)" : ""
      spans.append(Span(" VIOLATED\(name) ", Style(.alarm)))
    } else if !violatedProtocols.isEmpty {
      let names = violatedProtocols.map(\.name).joined(separator: ", ")
      spans.append(Span(shortness < 3 ? " VIOLATED in \(names) " : " VIOLATED ", Style(.alarm)))
    } else {
      spans.append(Span("safe \(text(glyphs.done))", plain))
    }
    return spans
  }
}
