internal import Cells
internal import PBFT
internal import Simulation

/// How far the log of a replica is scrolled, at one moment.
struct LogScroll: Hashable {
  let replica: ReplicaID
  /// So many of the newest lines, at the foot, are left out.
  let lines: Int
  /// The lasting number of the branch, and the step.
  let branch: Int
  let step: Int
}

/// The wheel scrolls the log that is under the pointer, where a pane has one that scrolls.
extension Model {
  mutating func scrollClusterLog(by distance: Int, at position: Position, _ bodyLayout: BodyLayout)
  {
    let scene = Scene(self)
    guard bodyLayout.rest.contains(position) else {
      if bodyLayout.inFlight.contains(position) { select(by: distance) }
      return
    }
    if isZoomed, focus == .messages {
      select(by: distance)
    } else if isBig {
      notice = Notice(refusal: "large panes have no log; - returns to the normal size")
    } else if isZoomed {
      scrollLog(
        of: replica, scene.zoomLayout(bodyLayout.rest.inset(by: 1), replica).log, by: distance)
    } else if let card = scene.cards(in: scene.clusterLayout(bodyLayout.rest).cards).first(where: {
      $0.region.contains(position)
    }) {
      scrollLog(of: card.id, card.log, by: distance)
    } else {
      notice = Notice(
        refusal: "there is no log to scroll here; L shows the full history in the Ladder tab")
    }
  }

  private mutating func scrollLog(of id: ReplicaID, _ region: Region, by distance: Int) {
    let scene = Scene(self)
    let count = scene.logLines(of: .replica(id), width: region.columns, atMost: .max).count
    let most = max(count - region.rows, 0)
    let target = scene.seenOfLog(of: .replica(id), region).first - distance
    if target < 0 {
      notice = Notice(refusal: "this is the newest line in the log of \(id)")
    } else if target > most {
      notice = Notice(
        refusal: most == 0
          ? "all recent events at \(id) are already on the screen"
          : "this log has only recent events at \(id); L shows the full history in the Ladder tab")
    } else {
      logScroll =
        target == 0
        ? nil
        : LogScroll(
          replica: id, lines: target, branch: history.branches[history.branch].id,
          step: history.step)
    }
  }

  /// After every input: at another moment every log ends with the present again.
  mutating func refreshLogScroll() {
    guard let scroll = logScroll else { return }
    if scroll.step != history.step || scroll.branch != history.branches[history.branch].id {
      logScroll = nil
    }
  }
}
