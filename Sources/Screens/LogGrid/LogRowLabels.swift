internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// The texts around one replica's cells: its name, its view, its timer and a note.
struct LogRowLabels: Drawing {
  let scene: Scene
  let log: ReplicaLog

  /// Returns the name with its marks, or `foldedName` for a row that stands for several replicas.
  func name(foldedName: String?, width: Int) -> Span {
    let id: ReplicaID = log.id
    if let foldedName {
      return Span(foldedName, world.isFaulty(id) || world.isCrashed(id) ? .fault : .plain.bold)
    }
    return scene.markedName(id, width: width).highlighted(
      if: scene.highlights.includes(.log, of: id))
  }

  /// Returns the view, such as `view 0`, `v0` or `v0►1`; empty if no views are shown.
  func view(width: Int) -> Span {
    guard scene.shownParts.views, world.viewStatus(of: log.id) != nil else { return "" }
    let view: ReplicaView = log.view
    let style: Style =
      view.isOld
      ? Style(.notice, .underline) : view.isChanging ? Style(.viewChange, .bold) : .plain.bold
    return Span(firstFitting(width, viewTexts), style).highlighted(
      if: scene.highlights.includes(.view, of: log.id))
  }

  /// The wordings of the view, longest first.
  private var viewTexts: [String] {
    let view: ReplicaView = log.view
    let prefixes: [String] = ["\(formatter.terms.view) ", "\(formatter.terms.viewLetter)"]
    guard view.isChanging else { return prefixes.map { $0 + view.view.name } }
    let arrow: String = text(glyphs.arrowRight)
    let changes: [String] =
      view.previous.map { previous in prefixes.map { $0 + previous.name + arrow + view.view.name } }
      ?? []
    return changes + prefixes.map { arrow + $0 + view.view.name }
  }

  // MARK: Notes

  /// What is unusual about the replica, longest first; empty if nothing is.
  func notes(isTall: Bool) -> [Span] {
    if log.status == .crashed { return isTall ? [] : [Span("crashed", .fault)] }
    let isPointedAt: Bool =
      log.stableCheckpoint == nil && log.status != nil
      && scene.highlights.includes(.checkpoint, of: log.id)
    let withSide: [String] = side.map { side in noteTexts.prefix(1).map { "\(side), \($0)" } } ?? []
    let texts: [String] = withSide + noteTexts + [side].compactMap(\.self)
    return texts.map { Span($0, Style(.notice, .bold)).highlighted(if: isPointedAt) }
  }

  /// The replica's side of a partition, unless its pointed links name that.
  private var side: String? {
    guard let index = scene.partitionSide(of: log.id),
      !scene.pointedItems.includes(.links, of: log.id)
    else { return nil }
    // A stop has no line that says who is on which side.
    let sides = scene.network.partitionSides
    guard scene.followsScript, sides.count == 2,
      let alone = sides.firstIndex(where: { $0.count == 1 })
    else { return "side \(index + 1)" }
    return index == alone ? "cut off" : nil
  }

  private var noteTexts: [String] {
    if world.settings.isReconfigurable, !world.members.contains(log.id) {
      if world.pbftReplica(log.id)?.newMembersWithState != nil {
        return ["handing over", "leaving"]
      }
      return [log.lastExecuted > .zero ? "has left" : "spare"]
    }
    let oldView: String = "old \(formatter.terms.view)"
    guard let status = log.status else {
      if world.summary(of: log.id).isRecovering { return ["recovering", "recovers"] }
      return log.view.isOld ? [oldView, "old"] : []
    }
    let full: String = formatter.name(of: status)
    let short: String =
      switch status {
      case .gap: "gap"
      case .full: "full"
      case .behind, .fetchingState, .crashed: "behind"
      }
    return (log.view.isOld ? ["\(oldView), \(full)"] : []) + [full, short]
  }

  // MARK: Tall rows

  /// Returns the lines below the name, as many as there is room for.
  ///
  /// `note` is the replica's note if it has found no room beside the cells. A stop has timers and
  /// votes only among the ``ReplicaFactList``.
  func details(note: Span?, size: Size) -> [[Span]] {
    let role: Span = note ?? scene.roleLabel(log.id, width: size.columns)
    guard !scene.followsScript else { return [[role]] }
    let lines: [[Span]] = [timer(width: size.columns), viewChangeVotes(width: size.columns)]
      .compactMap(\.self)
    return lines.count < size.rows ? [[role]] + lines : Array(lines.prefix(size.rows))
  }

  private func viewChangeVotes(width: Int) -> [Span]? {
    guard log.status != .crashed, let votes = world.viewChangeVotes(at: log.id) else { return nil }
    return [Span(scene.voteLabel(votes, width: width).text, Style(.viewChange))]
  }

  private func timer(width: Int) -> [Span]? {
    guard scene.viewChangeTimer(of: log.id) != nil else { return nil }
    let prefix: String = width >= 14 ? "timer " : ""
    return [Span(prefix, .muted), scene.timerBar(log.id, width: width - prefix.columns)]
  }
}
