internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// What keys and clicks do on the Cluster tab.
enum ClusterAction: TabAction {
  /// Swaps the network and the diagram below the cards.
  case swapPicture
  /// On a sequence number in a card.
  case number(ReplicaID, SequenceNumber)
  /// On a line of its log, which tells of that message.
  case logLine(ReplicaID, message: Int)

  func perform(on model: inout Model) -> UpdateEffect {
    switch self {
    case .swapPicture where model.hasRoomForPictures && !model.hasRoomForBothPictures:
      model.prefersDiagram.toggle()
    case .swapPicture:
      model.notice = Notice(
        refusal: model.hasRoomForPictures
          ? "the network and the diagram are both shown already"
          : "the screen is too small to add a picture; N shows the network, D shows the diagram")
    case .number(let id, let n): model.chooseNumber(n, at: id)
    case .logLine(let id, let number): model.chooseLogLine(of: id, number)
    }
    return .none
  }
}

/// What can be clicked inside a card: a sequence number, its phase, a line of the log.
extension Scene {
  func target(at position: Position, in card: ReplicaCard) -> ClickTarget {
    let row: Int = position.y - card.sequences.y
    if card.sequences.contains(position), row < card.lines.count, let n = card.lines[row].sequence {
      guard position.x > card.sequences.x + "\(n.number)".columns, world.supports(.inspection),
        world.askedNumbers(at: card.id).contains(n.number)
      else { return .action(.onTab(ClusterAction.number(card.id, n))) }
      return .why(card.id, WhyCell(n, at: card.id, in: world))
    }
    guard card.log.contains(position),
      let id = seenOfLog(of: .replica(card.id), card.log).lines.dropFirst(position.y - card.log.y)
        .first?.message
    else { return .replica(card.id) }
    return .action(.onTab(ClusterAction.logLine(card.id, message: id)))
  }
}

extension Model {
  /// A number was clicked in the pane of a replica: Quorums shows it, and y asks about it.
  fileprivate mutating func chooseNumber(_ n: SequenceNumber, at id: ReplicaID) {
    replica = id
    focus = .replicas
    quorums.sequence = n
    quorums.voteStatus = nil
    notice = Notice("\(n.label) selected; Q shows its votes, y explains its phase")
  }

  /// A cell was clicked: the window of reasons tells why it is so.
  mutating func ask(_ cell: WhyCell, at id: ReplicaID) {
    replica = id
    focus = .replicas
    quorums.sequence = cell.sequence
    overlay = .why(cell)
  }

  /// A line of a log was clicked: its replica gets the focus; a line of the one that has it opens its message.
  fileprivate mutating func chooseLogLine(of id: ReplicaID, _ number: Int) {
    if replica == id, focus == .replicas {
      showMessage(number)
    } else {
      replica = id
      focus = .replicas
      notice = Notice("\(id) selected; click again to open message #\(number)")
    }
  }

  /// The cell that y asks about: of the number that was chosen, if the replica can be asked about it.
  var askedCell: WhyCell {
    if let n = quorums.sequence, world.askedNumbers(at: replica).contains(n.number) {
      return WhyCell(n, at: replica, in: world)
    }
    return WhyCell(for: replica, in: world)
  }
}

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
