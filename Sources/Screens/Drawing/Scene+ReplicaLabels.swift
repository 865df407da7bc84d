internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Builds the labels that the tabs use for a replica's name, role and faults.
extension Scene {
  func isSelected(_ id: ReplicaID) -> Bool {
    replica == id && highlightsSelectedReplica && !followsScript
  }

  /// Returns a client's name and a space, in reverse video if the client is selected.
  func nameLabel(of id: ClientID) -> Span {
    Span("\(id) ", Style(.client, cursor.client == id ? [.bold, .reverse] : .bold))
  }

  /// Returns the view that a client believes in, such as `v0`; empty while there has been only one view.
  func viewLabel(of client: Client) -> Span {
    let isOutdated = world.viewUnknown(to: client) != nil
    guard isOutdated || client.view > View(0) else { return "" }
    return Span(formatter.shortLabel(client.view) + " ", isOutdated ? Style(.viewChange) : .label)
  }

  private var omitsRoles: Bool { tab == .network && omits(.roles) }

  /// Returns a replica's title, such as `R0 ★ primary` or `R0 ✗ CRASHED`; a status that does not
  /// fit is omitted.
  func title(_ id: ReplicaID, width: Int) -> Span {
    markedName(id, width: width, statuses: statusTexts(id))
  }

  /// Returns a replica's name with its marks, such as `R0 ★`, and the first status that fits.
  func markedName(_ id: ReplicaID, width: Int, statuses: [String] = []) -> Span {
    let isPrimary: Bool = world.isLeading(id) && !omitsRoles
    let isOld: Bool = isPrimary && isInOldView(id)
    let statusGlyph: Unicode.Scalar? =
      if world.isCrashed(id) {
        glyphs.crashed
      } else if isPrimary {
        isOld ? glyphs.oldPrimary : glyphs.primary
      } else {
        world.isFaulty(id) ? glyphs.faulty : nil
      }
    let name: String = "\(id)" + (statusGlyph.map { " " + text($0) } ?? "")
    let nameWithFaultMark: String =
      name + (isPrimary && world.isFaulty(id) ? text(glyphs.faulty) : "")
    let style: Style =
      world.isCrashed(id) || world.isFaulty(id)
      ? .fault : isOld ? .muted : isPrimary ? Style(.leader) : .plain.bold
    return Span(
      firstFitting(width, statuses.map { "\(name) \($0)" } + [nameWithFaultMark, name, "\(id)"]),
      style
    ).highlighted(if: highlights.includes(.name, of: id))
  }

  /// Returns a replica's role or fault without its name; empty if it does not fit.
  func roleLabel(_ id: ReplicaID, width: Int) -> Span {
    Span(
      firstFitting(width, statusTexts(id) + [""]),
      world.isCrashed(id) || world.isFaulty(id) ? .fault : .muted)
  }

  private func isInOldView(_ id: ReplicaID) -> Bool {
    ReplicaView(of: id, in: world, clusterView: clusterView).isOld
  }

  /// Returns the title for a replica that is drawn without a border.
  ///
  /// The title is in reverse video if the replica is selected, and underlined if the last step
  /// involved the replica.
  func nameLabel(_ id: ReplicaID, width: Int) -> Span {
    let title: Span = title(id, width: width)
    let tookPartInLastStep: Bool =
      !followsScript
      && history.recentEvents.last?.contains { $0.kind.participant == .replica(id) } == true
    return Span(
      title.text,
      (isSelected(id) ? title.style.reverse : title.style).markedAsChanged(if: tookPartInLastStep))
  }

  /// Draws a border around `content`, with the replica's title in its top edge and `footer` in its
  /// bottom edge.
  ///
  /// The border and the content are dimmed if the replica has crashed.
  func drawReplicaFrame(
    _ buffer: inout CellBuffer, _ region: Region, _ id: ReplicaID, footer: [Span],
    content: (inout CellBuffer, Region) -> Void
  ) {
    let style: Style = Style(world.isFaulty(id) ? .fault : isSelected(id) ? .focus : .frame)
    var borderGlyphs: LineGlyphs = isSelected(id) ? glyphs.heavyLines : glyphs.lightLines
    // A dashed border marks a crashed replica even on terminals that cannot show dimming.
    if world.isCrashed(id) { borderGlyphs.vertical = glyphs.dashedVertical }
    let innerRegion: Region = buffer.drawBox(region, lines: borderGlyphs, style: style)
    content(&buffer, innerRegion)
    if world.isCrashed(id) {
      buffer.restyle(region) { Style(.frame).highlighted(if: $0.isHighlighted) }
    }
    for (spans, row) in [
      ([title(id, width: innerRegion.columns - 1)], 0), (footer, region.rows - 1),
    ]
    where spans.columns > 0 {
      let paddedSpans: [Span] = firstFitting(
        innerRegion.columns, [[" "] + spans + [" "], [" "] + spans, spans])
      putLines(&buffer, [paddedSpans], in: region.row(row).inset(horizontally: 1))
    }
  }

  /// Returns alternative texts for a replica's role or faults, the most detailed first, so that the
  /// caller can pick one that fits.
  private func statusTexts(_ id: ReplicaID) -> [String] {
    if world.isCrashed(id) { return ["CRASHED"] }
    if omitsDetails, world.isFaulty(id) { return ["FAULTY"] }
    let faultNames: [String] =
      world.activeFaults(of: id).map { $0.label == FaultKind.byHand.keyword ? "faulty" : $0.label }
      + (world.hasTwin(id) ? ["two copies"] : [])
    if let first = faultNames.first {
      // A fault has one name everywhere; where that does not fit, the symbol stands alone.
      let shortText: String = faultNames.count > 1 ? "\(faultNames.count) faults" : first
      return [faultNames.uniqued().joined(separator: ", "), shortText].map { $0.uppercased() }
    }
    if history.hasStoppedBeingByzantine(id) { return ["was Byzantine", "was faulty", "faulty"] }
    if world.isFaulty(id) { return ["faulty"] }
    if omitsRoles { return [] }
    let role: String = world.summary(of: id).role
    if world.isLeading(id), isInOldView(id) { return ["old \(role)"] }
    guard let replica = world.pbftReplica(id) else { return [role] }
    if let membershipTexts = membershipStatusTexts(replica) { return membershipTexts }
    if !replica.isActive { return replica.isPrimary ? ["next primary", "changing"] : ["backup"] }
    if replica.transfer != nil { return ["catching up", "behind"] }
    guard let nextMembers = replica.pendingMembers else { return [role] }
    return ["\(role), epoch \(nextMembers.epoch) after seq \(nextMembers.since.number)", role]
  }

  /// Describes a replica that is joining, leaving, not a member, or still using an old membership.
  ///
  /// Returns wordings from longest to shortest, or nil for an up-to-date member.
  private func membershipStatusTexts(_ replica: Replica) -> [String]? {
    guard world.settings.isReconfigurable else { return nil }
    let id: ReplicaID = replica.id
    if world.members.contains(id) {
      guard replica.view.epoch < world.members.epoch else { return nil }
      // The replica is still in an earlier epoch (membership period). If it was a member in that
      // epoch it is lagging behind; otherwise it has not finished joining.
      return world.settings(of: replica.view).members.contains(id)
        ? ["still in epoch \(replica.view.epoch)", "in epoch \(replica.view.epoch)", "behind"]
        : ["not yet joined", "joining"]
    }
    if replica.newMembersWithState != nil { return ["handing over", "leaving"] }
    return replica.lastExecuted > .zero ? ["has left", "left"] : ["spare"]
  }

  /// Returns a replica's view label, such as `view 0` or `changing to view 1`.
  func viewLabel(_ id: ReplicaID, width: Int) -> Span {
    guard let status = world.viewStatus(of: id) else { return Span("") }
    let viewText: String = "\(formatter.terms.view) \(status.view.name)"
    // Add "primary" here for a faulty primary, because the label beside its name shows the fault
    // instead of the role.
    let textsWithRole: [String] =
      world.isFaulty(id) && world.isLeading(id) ? ["\(viewText), \(formatter.terms.primary)"] : []
    if status.isActive || world.summary(of: id).isRecovering {
      return Span(firstFitting(width, textsWithRole + [viewText])).highlighted(
        if: highlights.includes(.view, of: id))
    }
    return Span(
      firstFitting(width, ["changing to \(viewText)", "to \(viewText)"]), Style(.viewChange, .bold)
    ).highlighted(if: highlights.includes(.view, of: id))
  }

  /// Returns the index of the replica's group in a network partition, or nil if there is no
  /// partition.
  func partitionSide(of id: ReplicaID) -> Int? {
    guard linkConditions.first?.kind == .partitioned else { return nil }
    return network.partitionSides.firstIndex { $0.contains { $0.principal == .replica(id) } }
  }

  func style(ofSide index: Int) -> Style {
    Style(index.isMultiple(of: 2) ? .fault : .notice, .bold)
  }

  /// Returns a label for the replica's side of a partition, such as `side 1: R0 R1`, or nil if
  /// there is no partition.
  private func partitionLabel(_ id: ReplicaID, timeout: String?, width: Int) -> Span? {
    guard let index = partitionSide(of: id) else { return nil }
    let sideLabel: String = "side \(index + 1)"
    let names: [String] = network.partitionSides[index].map(\.principal).uniqued().compactMap {
      if case .replica = $0 { "\($0)" } else { nil }
    }
    let membersText: String = names.joined(separator: " ")
    let texts: [String] = [
      "partition \(sideLabel): \(membersText)", "\(sideLabel): \(membersText)", sideLabel,
    ]
    return Span(firstFitting(width, appendingTimeout(timeout, to: texts)), style(ofSide: index))
  }

  func customTimeoutText(of id: ReplicaID) -> String? {
    network.timeoutOverrides.first { $0.replica == id }?.text
  }

  private func appendingTimeout(_ timeout: String?, to texts: [String]) -> [String] {
    timeout.map { timeout in [timeout, "T"].flatMap { end in texts.map { "\($0), \(end)" } } }
      ?? texts
  }

  /// Returns a label for the replica's network problems: its side of a partition, or else its most
  /// severe link fault.
  ///
  /// The label also shows whether the replica has a custom view-change timeout. The result is empty
  /// if there is nothing to show.
  func linkLabel(_ id: ReplicaID, width: Int) -> [Span] {
    linkConditionLabel(id, width: width).highlighted(if: highlights.includes(.links, of: id))
  }

  private func linkConditionLabel(_ id: ReplicaID, width: Int) -> [Span] {
    let node: Principal = .replica(id)
    let timeout: String? = customTimeoutText(of: id)
    if let partitionSpan = partitionLabel(id, timeout: timeout, width: width) {
      return [partitionSpan]
    }
    let conditions: [LinkCondition] = linkConditions.filter {
      $0.links.contains { $0.from == node || $0.to == node }
    }
    guard let condition = conditions.mostSevere else {
      return timeout.map { [Span($0, Style(.notice, .bold))] } ?? []
    }
    let nodes: [Principal] =
      world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
    let recipients: [Principal] = condition.links.filter { $0.from == node }.map(\.to)
    let senders: [Principal] = condition.links.filter { $0.to == node }.map(\.from)
    let isOutgoing: Bool = recipients.count >= senders.count && condition.kind != .partitioned
    let peers: [Principal] = nodes.filter((isOutgoing ? recipients : senders).contains)
    let affectsAllPeers: Bool = peers.count == nodes.count - 1
    let names: String = affectsAllPeers ? "all" : peers.map(\.description).joined(separator: " ")
    let directionText: String = "\(isOutgoing ? "to" : "from") \(names)"
    let conditionName: String = condition.kind == .partitioned ? "cut off" : condition.kindName
    let similarFaults: [LinkCondition] = conditions.filter { $0.kind == condition.kind }
    let namesDirection: Bool =
      similarFaults.areAlike || similarFaults.allSatisfy { $0.links == similarFaults[0].links }
    let labels: [String] = similarFaults.messageLabels
    let directedLabels: [String] = namesDirection ? labels.map { "\($0) \(directionText)" } : labels
    // If space is short, several kinds are named where all links are affected, and counted elsewhere.
    let messageTexts: [String] =
      similarFaults.areAlike || affectsAllPeers
      ? zip(directedLabels, labels).flatMap { [$0, $1] } : directedLabels + labels
    // A fault on one peer's links is that peer's, so here it must not appear without the peer's name.
    let belongsToPeer: Bool =
      peers.count == 1 && similarFaults.areAlike && condition.kind != .partitioned
      && condition.links.contains { $0.from != node && $0.to != node }
      && condition.links.allSatisfy { $0.from == peers[0] || $0.to == peers[0] }
    let linkTexts: [String] = [
      "\(conditionName) link \(directionText)", "\(conditionName) \(directionText)",
      "\(conditionName) links",
    ]
    let exactTexts: [String] =
      similarFaults.areAlike || messageTexts.isEmpty ? ["\(condition.text) \(directionText)"] : []
    let texts: [String] =
      if condition.kind == .partitioned {
        ["\(conditionName) \(directionText)", condition.kindName, conditionName]
      } else if belongsToPeer {
        exactTexts + (labels.isEmpty ? Array(linkTexts.dropLast()) : directedLabels) + [
          directionText
        ]
      } else {
        exactTexts + (messageTexts.isEmpty ? linkTexts : messageTexts) + [conditionName, "links"]
      }
    return [
      Span(
        firstFitting(width, appendingTimeout(timeout, to: texts)),
        condition.kind >= .cut ? .fault : Style(.notice, .bold))
    ]
  }
}
