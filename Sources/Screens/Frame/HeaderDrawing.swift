internal import Language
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
  var protocolsWithViolations: [ReplicationProtocol] = []

  /// From this width on, the program's name and the cluster's size stand before the view.
  ///
  /// A narrower header has to drop the size at times, so it comes last, where that moves nothing.
  private static let minColumnsForTitle: Int = 120

  func screenPart(_ region: Region) -> ScreenPart {
    ScreenPart("header", region, hitTest: { target(at: $0, region) }) { drawHeader(&$0, region) }
  }

  /// A click on "paused" or "running" does what Space does.
  private func target(at position: Position, _ region: Region) -> ClickTarget? {
    let items: [Span] = leftItems(
      leftWidth(in: region, beside: rightSpans(in: region)), of: region.columns)
    guard let index = items.firstIndex(of: playbackLabel) else { return nil }
    let start: Int = items[..<index].reduce(region.x + 1) { $0 + $1.columns + 2 }
    let isOnLabel: Bool = (start..<start + playbackLabel.columns).contains(position.x)
    return isOnLabel ? .action(.continueOrPause) : nil
  }

  private func rightSpans(in region: Region) -> [Span] {
    let gap: Span = Span(" ", Style(.header))
    let warning: [Span] = autosaveWarning.map { [$0, gap] } ?? []
    return warning + faultStatusSpans(region.columns - warning.columns) + [gap]
  }

  var autosaveWarning: Span? {
    scene.scenarioLibrary.isAutosaveFailing ? Span(" no autosave ", Style(.alert)) : nil
  }

  private func leftWidth(in region: Region, beside rightSpans: [Span]) -> Int {
    region.columns - rightSpans.columns
  }

  private var playbackLabel: Span {
    switch scene.playback.direction {
    case .forwards where scene.playback.animation?.skipsTime ?? false:
      item("\(text(glyphs.running)) time skips")
    case .forwards: item("\(text(glyphs.running)) running \(scene.preferences.speed.label)")
    case .backwards: item("\(text(glyphs.arrowLeft)) back \(scene.preferences.speed.label)")
    case nil: item("\(text(glyphs.paused)) paused")
    }
  }

  /// Returns the items that a stop points at, and in any case a violation.
  func itemsOfStop(isShort: Bool) -> [Span] {
    let pointed: LessonHighlights = scene.pointedItems
    let level: Int = isShort ? 3 : 1
    var items: [Span] = []
    if pointed.includes(.cluster(.members)) {
      let labels: [String] = clusterSizeLabels
      items.append(item(labels[isShort ? labels.count - 1 : 0], .members))
    }
    if pointed.includes(.cluster(.time)) { items.append(timeLabel) }
    if pointed.includes(.cluster(.faults)) { items.append(faultCount(abbreviationLevel: level)) }
    if settings.rulesDisabledByUser.contains(where: { pointed.includes(.rule($0)) }) {
      items += [disabledRulesWarning(abbreviationLevel: level)].compactMap(\.self)
    }
    let isViolated: Bool = world.gravestViolation != nil || !protocolsWithViolations.isEmpty
    if isViolated || pointed.includes(.cluster(.safety)) {
      items.append(safety(abbreviationLevel: level))
    }
    return items
  }

  /// Returns an item of the header, highlighted if the lesson points at `part`.
  func item(_ text: String, _ part: HighlightTarget.ClusterPart? = nil, _ role: Role = .header)
    -> Span
  {
    item(text, role, isHighlighted: part.map { scene.highlights.includes(.cluster($0)) } == true)
  }

  private func item(_ text: String, _ role: Role, isHighlighted: Bool) -> Span {
    // The header's own styles have a background, which reverse video would take away.
    Span(
      text,
      isHighlighted ? Style(role == .alert ? .fault : .key).highlighted(if: true) : Style(role))
  }

  private func drawHeader(_ buffer: inout CellBuffer, _ region: Region) {
    let headerStyle = Style(.header)
    buffer.fill(region, with: Cell(" ", headerStyle))
    let rightSpans = rightSpans(in: region)
    buffer.put(rightSpans, endingAt: region.endX, y: region.y)
    let availableWidth = leftWidth(in: region, beside: rightSpans)
    var usedColumns = 1
    for item in leftItems(availableWidth, of: region.columns) where usedColumns < availableWidth {
      buffer.put(
        [item], at: Position(x: region.x + usedColumns, y: region.y),
        maxWidth: availableWidth - usedColumns + 1, ellipsis: glyphs.ellipsis)
      usedColumns += item.columns + 2
    }
  }

  /// Returns the labels for the left side of the header, such as the view and the time.
  ///
  /// Labels are shortened or omitted if space is short. The step, history branch and seed are left
  /// to the timeline row.
  private func leftItems(_ availableWidth: Int, of columns: Int) -> [Span] {
    let labels = scene.currentViewLabels
    let view = item(labels.viewLabel)
    let shortView = item(labels.shortLabel)
    let sizes: [Span] = clusterSizeLabels.map { item($0, .members) }
    let steady = steadyItems(columns)
    let withoutTitle = steadyItems(0)
    var candidates: [[Span]] = [columns >= Self.minColumnsForTitle ? steady : steady + [sizes[0]]]
    // During and after a reconfiguration, keep the membership visible even in a narrow header.
    if showsEpoch || scene.pointedItems.includes(.cluster(.members)) {
      for rest in [withoutTitle, [view, timeLabel, playbackLabel], [shortView, playbackLabel]] {
        candidates += sizes.map { rest + [$0] }
      }
    }
    // The logs also mark the primary, but nothing else says whether the cluster runs.
    let shorter: [[Span]] = [[view, timeLabel], [shortView, timeLabel], [view], [shortView]]
    candidates += [withoutTitle] + shorter.map { $0 + [playbackLabel] }
    return candidates.first { Self.width(of: $0) <= availableWidth } ?? [playbackLabel]
  }

  private var timeLabel: Span { item("\(scene.now.roundedSecondsText) s", .time) }

  /// Returns the labels that keep their places in a header of this width, whatever the faults.
  private func steadyItems(_ columns: Int) -> [Span] {
    let labels = scene.currentViewLabels
    let title =
      columns >= Self.minColumnsForTitle
      ? [item("PBFTScope"), item(clusterSizeLabels[0], .members)] : []
    return title + [item(labels.viewLabel), item(labels.primaryLabel), timeLabel, playbackLabel]
  }

  private static func width(of items: [Span]) -> Int { items.reduce(0) { $0 + $1.columns + 2 } }

  /// Whether the members have changed or are changing, or a lesson is about to change them.
  private var showsEpoch: Bool {
    world.members.epoch > 0 || world.pendingMembers != nil || settings.spare > 0 && scene.isInLesson
  }

  /// Alternative labels for the cluster size, such as `4 replicas`, from most to least detailed.
  ///
  /// With a reconfiguration, the labels also show the epoch number and any pending
  /// membership change.
  var clusterSizeLabels: [String] {
    let count: Int = scene.cluster.replicaCount
    let sizeText: String = "\(count) replicas"
    guard showsEpoch else { return [sizeText] }
    let epoch = world.members.epoch
    guard let nextMembers = world.pendingMembers else {
      return ["epoch \(epoch), \(sizeText)", "e\(epoch) \(sizeText)", "e\(epoch) n=\(count)"]
    }
    let sizeChange = "\(count)\(text(glyphs.arrowRight))\(nextMembers.cluster.replicaCount)"
    let (currentMembers, upcomingMembers) = (world.members, nextMembers)
    let membershipChangeLabels =
      upcomingMembers.replicas.filter { !currentMembers.contains($0) }.map { "+\($0)" }
      + currentMembers.replicas.filter { !upcomingMembers.contains($0) }.map { "-\($0)" }
    let changeList: String = membershipChangeLabels.joined(separator: " ")
    let epochStartText: String = "after \(nextMembers.since.label)"
    let detailedLabels =
      membershipChangeLabels.count > 4
      ? []
      : [
        "epoch \(epoch), \(sizeText), \(changeList) \(epochStartText)",
        "epoch \(epoch), \(changeList) \(epochStartText)",
        "e\(epoch) \(changeList) \(epochStartText)", "epoch \(epoch), \(changeList)",
        "e\(epoch) \(changeList)",
      ]
    return detailedLabels + [
      "epoch \(epoch), \(sizeChange) replicas \(epochStartText)",
      "e\(epoch) \(sizeChange) replicas \(epochStartText)",
      "e\(epoch) \(sizeChange) replicas", "e\(epoch) n=\(sizeChange)",
    ]
  }

  /// Returns the right side of the header: the faults, whether the protocol tolerates them,
  /// disabled rules and any violation.
  ///
  /// The wording is shortened to leave room for the left side. Network faults are abbreviated if
  /// necessary, but never omitted.
  func faultStatusSpans(_ columns: Int) -> [Span] {
    let statuses: [[Span]] = (0...3).map(faultStatusSpans(abbreviationLevel:))
    let networkLabels: [String] =
      NetworkSummary.isEmpty(for: world) ? [] : scene.network.faultLabels
    let prefixes: [[Span]] = networkLabels.isEmpty ? [[]] : networkLabels.map(styledNetworkLabel)
    let candidates: [[Span]] = prefixes.flatMap { prefix in statuses.map { prefix + $0 } }
    // If the steady labels cannot all stay, the view and the word for running or pausing do.
    for left in [steadyItems(columns), [item(scene.currentViewLabels.shortLabel), playbackLabel]] {
      let room = columns - Self.width(of: left) - 1
      if let fitting = candidates.first(where: { $0.columns <= room }) { return fitting }
    }
    return candidates[candidates.count - 1]
  }

  private func styledNetworkLabel(_ text: String) -> [Span] {
    [Span(text, Style(.header).underline), Span("  ", Style(.header))]
  }

  /// Returns the header's text on faults and safety.
  ///
  /// `abbreviationLevel` 0 gives the full text, and each higher level shortens it further:
  /// - Level 1 omits the name of a violated invariant, which appears lower on the screen.
  /// - Level 2 shortens the warning about too many faults.
  /// - Level 3 uses the shortest form of each warning.
  private func faultStatusSpans(abbreviationLevel: Int) -> [Span] {
    let gap = Span(" ", Style(.header))
    let warning = disabledRulesWarning(abbreviationLevel: abbreviationLevel)
    return [faultCount(abbreviationLevel: abbreviationLevel), gap] + (warning.map { [$0] } ?? [])
      + [gap, safety(abbreviationLevel: abbreviationLevel)]
  }

  private func faultCount(abbreviationLevel: Int) -> Span {
    let faultTolerance = world.guarantee
    let faultCountText =
      "\(faultTolerance.faultyReplicaCount)"
      + (faultTolerance.faultsTolerated.map { scene.omits(.neededVotes) ? "" : "/\($0)" } ?? "")
    if faultTolerance.countsByzantineSeparately, faultTolerance.status == .noGuarantee {
      // This protocol tolerates no Byzantine replicas, so show their count separately from the
      // crashes.
      let (crashCountText, byzantineCountText) = (
        "\(faultTolerance.crashCount)", "\(faultTolerance.byzantineCount)"
      )
      let toleratedCount = faultTolerance.faultsTolerated ?? 0
      let hasByzantine: Bool = faultTolerance.byzantineCount > 0
      let excessFaultsText: String =
        hasByzantine
        ? "\(byzantineCountText) Byzantine, 0 tolerated"
        : "\(crashCountText) crashed, \(toleratedCount) tolerated"
      let shortExcessFaultsText: String =
        hasByzantine
        ? "Byzantine \(byzantineCountText)/0" : "crashed \(crashCountText)/\(toleratedCount)"
      let allFaultsText: String =
        hasByzantine && faultTolerance.crashCount > 0
        ? "crashed \(crashCountText)/\(toleratedCount), \(shortExcessFaultsText)" : excessFaultsText
      let warningsByAbbreviationLevel: [String] = [
        " \(allFaultsText): no guarantee ", " \(allFaultsText): no guarantee ",
        " \(shortExcessFaultsText): no guarantee ",
        " no guarantee ",
      ]
      return item(warningsByAbbreviationLevel[abbreviationLevel], .faults, .alert)
    }
    if faultTolerance.exceedsTolerance {
      let riskText: String =
        switch faultTolerance.status {
        case .noProgress: "no progress"
        case .mayStall: "may stall"
        case .holds, .noGuarantee: "no guarantee"
        }
      let text: String =
        abbreviationLevel < 2
        ? " faulty \(faultCountText): \(riskText) " : " \(faultCountText) \(riskText) "
      return item(text, .faults, .alert)
    }
    guard scene.followsScript, abbreviationLevel < 3, !scene.omits(.neededVotes),
      let tolerated = faultTolerance.faultsTolerated
    else { return item("faulty \(faultCountText)", .faults) }
    return item("\(faultTolerance.faultyReplicaCount) faulty, \(tolerated) tolerated", .faults)
  }

  private func disabledRulesWarning(abbreviationLevel: Int) -> Span? {
    let warnings = scene.disabledRulesWarnings
    guard let text = abbreviationLevel < 3 ? warnings.first : warnings.last else { return nil }
    let isHighlighted: Bool = settings.rulesDisabledByUser.contains {
      scene.highlights.includes(.rule($0))
    }
    return item(text, .alert, isHighlighted: isHighlighted)
  }

  private func safety(abbreviationLevel: Int) -> Span {
    if let violation = world.gravestViolation {
      let name = abbreviationLevel == 0 && !scene.hasAudience ? " \(violation.invariant.name)" : ""
      // A stop has had no "safe" in this place, which would say what is violated.
      let subject = scene.followsScript && abbreviationLevel < 3 ? " SAFETY" : ""
      return item("\(subject) VIOLATED\(name) ", .safety, .alert)
    }
    guard !protocolsWithViolations.isEmpty else {
      return item("safe \(text(glyphs.done))", .safety)
    }
    let names = protocolsWithViolations.map(\.name).joined(separator: ", ")
    return Span(abbreviationLevel < 3 ? " VIOLATED in \(names) " : " VIOLATED ", Style(.alert))
  }
}
