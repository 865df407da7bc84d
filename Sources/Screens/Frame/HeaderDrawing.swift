internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Draws the top row of the screen: the cluster's size, current view, faults, and whether the
/// invariants hold.
struct HeaderDrawing: Drawing {
  let scene: Scene
  /// The protocols on the Compare tab whose simulations have violated an invariant.
  var violatedProtocols: [ReplicationProtocol] = []

  func part(_ region: Region) -> ScreenPart {
    ScreenPart("header", region) { drawHeader(&$0, region) }
  }

  private func drawHeader(_ buffer: inout CellBuffer, _ region: Region) {
    let plain = Style(.header)
    buffer.fill(region, with: Cell(" ", plain))
    let right = health(region.columns) + [Span(" ", plain)]
    buffer.put(right, endingAt: region.endX, y: region.y)
    let availableWidth = region.columns - right.columns - 2
    var used = 1
    for piece in leftItems(availableWidth) where used < availableWidth {
      buffer.put(
        piece, at: Position(x: region.x + used, y: region.y), style: plain,
        maxWidth: availableWidth - used + 1, ellipsis: glyphs.ellipsis)
      used += piece.columns + 2
    }
  }

  /// Returns the most detailed set of items that fits on the left side of the header.
  ///
  /// The step, branch and seed are shown in the timeline row instead.
  private func leftItems(_ availableWidth: Int) -> [String] {
    let views = scene.views
    let running =
      switch scene.playback.direction {
      case .forwards: "\(text(glyphs.running)) running \(scene.preferences.speed.label)"
      case .backwards: "\(text(glyphs.arrowLeft)) back \(scene.preferences.speed.label)"
      case nil: "\(text(glyphs.paused)) paused"
      }
    let essential = [views.viewLabel, views.leader, "\(scene.now.rounded) s"]
    let sizes = sizeLabels
    // If the cluster can be reconfigured, keep its membership visible even in a narrow header.
    let membershipVariants =
      !world.settings.isReconfigurable
      ? []
      : sizes.map { [$0] + essential + [running] } + sizes.map { [$0] + essential }
        + [[sizes[sizes.count - 1], views.short]]
    let candidates: [[String]] =
      [["PBFTScope", sizes[0]] + essential + [running], [sizes[0]] + essential + [running]]
      + membershipVariants + [
        essential + [running], essential, [views.viewLabel, views.leader],
        [views.short, "\(scene.now.rounded) s"],
        [views.short],
      ]
    let fitting = candidates.first { $0.reduce(0) { $0 + $1.columns + 2 } <= availableWidth }
    return fitting ?? candidates[candidates.count - 1]
  }

  /// Alternative labels for the cluster size, such as `4 replicas`, from longest to shortest.
  ///
  /// If replicas can be added or removed, the labels include the epoch (the membership's number)
  /// and any pending membership change.
  var sizeLabels: [String] {
    let count: Int = scene.cluster.replicaCount
    let size: String = "\(count) replicas"
    guard world.settings.isReconfigurable else { return [size] }
    let epoch = world.members.epoch
    guard let next = world.pendingMembers else {
      return ["epoch \(epoch), \(size)", "e\(epoch) \(size)", "e\(epoch) n=\(count)"]
    }
    let sizeChange = "\(count)\(text(glyphs.arrowRight))\(next.cluster.replicaCount)"
    let (current, upcoming) = (world.members, next)
    let changes =
      upcoming.replicas.filter { !current.contains($0) }.map { "+\($0)" }
      + current.replicas.filter { !upcoming.contains($0) }.map { "-\($0)" }
    let changeList: String = changes.joined(separator: " ")
    let effectivePoint: String = "after \(next.since.label)"
    let detailedLabels =
      changes.count > 4
      ? []
      : [
        "epoch \(epoch), \(size), \(changeList) \(effectivePoint)",
        "epoch \(epoch), \(changeList) \(effectivePoint)",
        "e\(epoch) \(changeList) \(effectivePoint)", "epoch \(epoch), \(changeList)",
        "e\(epoch) \(changeList)",
      ]
    return detailedLabels + [
      "epoch \(epoch), \(sizeChange) replicas \(effectivePoint)",
      "e\(epoch) \(sizeChange) replicas \(effectivePoint)",
      "e\(epoch) \(sizeChange) replicas", "e\(epoch) n=\(sizeChange)",
    ]
  }

  /// Returns the right side of the header: the faults, whether the protocol tolerates them,
  /// disabled rules and any violation.
  ///
  /// It uses the longest wording that fits. Faults are abbreviated if necessary, but never omitted.
  func health(_ columns: Int) -> [Span] {
    let leftSideWidth = 19
    let variants = [0, 1, 2, 3].map(health(abbreviationLevel:))
    let networkLabels = scene.network.labels
    guard let shortestLabel = networkLabels.last else {
      return variants.first { $0.columns + leftSideWidth <= columns } ?? variants[3]
    }
    // Name the faulty links only if the left side of the header still has room for the time and the
    // leader.
    let detailedLabel = networkLabels.dropLast(2).first {
      variants[0].columns + $0.columns + 2 + 2 * leftSideWidth <= columns
    }
    if let detailedLabel { return networkSpans(detailedLabel) + variants[0] }
    // If rules are disabled, use the shortest status, to leave room for the more important view and
    // leader.
    let forms: [[Span]] = scene.disabledRulesWarnings.isEmpty ? variants : [variants[3]]
    let compactVariants = networkLabels.suffix(3).flatMap { word in
      forms.map { networkSpans(word) + $0 }
    }
    return compactVariants.first { $0.columns + leftSideWidth <= columns } ?? networkSpans(
      shortestLabel) + variants[3]
  }

  private func networkSpans(_ text: String) -> [Span] {
    [Span(text, Style(.header).underline), Span("  ", Style(.header))]
  }

  /// Returns the fault and safety status, abbreviated to a level from 0 (full) to 3.
  ///
  /// The violation is shortened first, since the text below the tab describes it in full. The
  /// warning about too many faults is shortened next, and the disabled rules last.
  private func health(abbreviationLevel: Int) -> [Span] {
    let plain = Style(.header)
    let guarantee = world.guarantee
    let count = "\(guarantee.count)" + (guarantee.faultsTolerated.map { "/\($0)" } ?? "")
    var spans: [Span] = []
    if guarantee.countsByzantineSeparately, guarantee.status == .noGuarantee {
      // This protocol tolerates no Byzantine replicas, so show their count separately from the
      // crashes.
      let (crashes, byzantineCount) = ("\(guarantee.crashCount)", "\(guarantee.byzantineCount)")
      let tolerated = guarantee.faultsTolerated ?? 0
      let hasByzantine: Bool = guarantee.byzantineCount > 0
      let cause: String =
        hasByzantine
        ? "\(byzantineCount) Byzantine, 0 tolerated" : "\(crashes) crashed, \(tolerated) tolerated"
      let short: String =
        hasByzantine ? "Byzantine \(byzantineCount)/0" : "crashed \(crashes)/\(tolerated)"
      let fullText: String =
        hasByzantine && guarantee.crashCount > 0
        ? "crashed \(crashes)/\(tolerated), \(short)" : cause
      let texts: [String] = [
        " \(fullText): no guarantee ", " \(fullText): no guarantee ", " \(short): no guarantee ",
        " no guarantee ",
      ]
      spans.append(Span(texts[abbreviationLevel], Style(.alert)))
    } else if guarantee.exceedsTolerance {
      let risk: String =
        switch guarantee.status {
        case .noProgress: "no progress"
        case .mayStall: "may stall"
        case .holds, .noGuarantee: "no guarantee"
        }
      let text: String = abbreviationLevel < 2 ? " faulty \(count): \(risk) " : " \(count) \(risk) "
      spans.append(Span(text, Style(.alert)))
    } else {
      spans.append(Span("faulty \(count)", plain))
    }
    spans.append(Span(scene.disabledRulesWarnings.isEmpty ? "  " : " ", plain))
    if !scene.disabledRulesWarnings.isEmpty {
      let text =
        abbreviationLevel < 3
        ? scene.disabledRulesWarnings[0]
        : scene.disabledRulesWarnings[scene.disabledRulesWarnings.count - 1]
      spans.append(Span(text, Style(.alert)))
      spans.append(Span(" ", plain))
    }
    if let violation = world.gravestViolation {
      let name = abbreviationLevel == 0 ? " \(violation.invariant.name)" : ""
      spans.append(Span(" VIOLATED\(name) ", Style(.alert)))
    } else if !violatedProtocols.isEmpty {
      let names = violatedProtocols.map(\.name).joined(separator: ", ")
      spans.append(
        Span(abbreviationLevel < 3 ? " VIOLATED in \(names) " : " VIOLATED ", Style(.alert)))
    } else {
      spans.append(Span("safe \(text(glyphs.done))", plain))
    }
    return spans
  }
}
