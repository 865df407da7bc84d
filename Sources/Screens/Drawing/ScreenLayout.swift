internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The regions of the screen, shared by drawing and hit testing so that the two cannot disagree.
struct ScreenLayout {
  /// The region of the tab bar, which is empty at a stop, in big mode and below 22 rows.
  let tabBar: Region
  /// The row of the time bar, which a stop keeps free for a notice, and big mode leaves out.
  let timeline: Region
  let header, body, footer: Region

  /// Lays out the screen at its current size, or at the minimum size if that is not known yet.
  init(_ scene: Scene) {
    let size = scene.display.size.isEmpty ? minimumScreenSize : scene.display.size
    let isBigMode = scene.display.isBigMode
    let hasTabBar = size.rows >= 22 && !isBigMode && !scene.followsScript
    // A screen that is merely small keeps the time bar in free play.
    let isForAudience = scene.display.wantsBigMode || isBigMode && scene.followsScript
    let hasTimeline = !isForAudience || scene.pointedItems.includes(.cluster(.branches))
    let (headerRow, underHeader) = Region(size: size).split(top: 1)
    let (tabRow, belowTabBar) = underHeader.split(top: hasTabBar ? 1 : 0)
    tabBar = tabRow
    let (footerRow, aboveFooter) = belowTabBar.split(bottom: 1)
    let (timelineRow, bodyRegion) = aboveFooter.split(bottom: hasTimeline ? 1 : 0)
    (header, body, timeline, footer) = (headerRow, bodyRegion, timelineRow, footerRow)
  }
}

/// Something on the screen that can be clicked.
enum ClickTarget: Hashable, Sendable {
  case replica(ReplicaID)
  case client(ClientID)
  /// A message in flight, by its ID.
  case message(Int)
  case action(Action)
  /// A selectable item inside a tab.
  ///
  /// The associated action selects the item.
  case selectableItem(Action)
  /// A sequence number in one replica's log.
  case sequence(SequenceNumber, at: ReplicaID)
  /// A step on the timeline of the current branch.
  case timelineStep(Int)
  /// The open window, which handles its own clicks.
  case window
  /// The cell that shows one phase of a sequence number at a replica.
  ///
  /// Clicking it explains why the replica has or has not reached that phase.
  case phaseCell(ReplicaID, PhaseGridCell)
}
