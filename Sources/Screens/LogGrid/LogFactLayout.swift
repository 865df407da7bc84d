internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Places the ``ReplicaFactList`` of a stop beside the logs or, if one does not fit, below them.
struct LogFactLayout {
  /// The distance of the facts beside the logs from the start of the axis.
  private(set) var x: Int = 0
  private(set) var linesBeside: [ReplicaID: [[Span]]] = [:]
  /// Each line names its replicas.
  private(set) var linesBelow: [[Span]] = []

  init(_ grid: LogGridDrawing, logs: [ReplicaLog], width: Int) {
    let scene = grid.scene
    guard scene.followsScript || scene.showsValues || !scene.pointedItems.isEmpty else { return }
    x = logs.map { grid.row(of: $0).freeX }.max() ?? 0
    let room = Size(columns: width - grid.labelWidth - x, rows: grid.size.cellHeight)
    let facts = logs.map { ReplicaFactList(scene: scene, id: $0.id, width: max(room.columns, 44)) }
    let notes = logs.map { log in
      LogRowLabels(scene: scene, log: log).notes(isTall: grid.size.isTall).prefix(1).map { [$0] }
    }
    // The facts come before the note, so that they start in one column.
    var required = zip(notes, facts).map { $1.pointed + $0 }
    if required.contains(where: { Self.lines(of: $0, in: room) == nil }) {
      linesBelow = Self.linesBelow(scene, width: width)
      required = notes
    }
    for index in logs.indices {
      let background = facts[index].background(showsVotes: !grid.size.isTall)
      linesBeside[logs[index].id] =
        Self.lines(of: required[index] + background, in: room)
        ?? Self.lines(of: required[index], in: room)
    }
  }

  /// Returns the facts in one line, or else one below the other; nil if they do not fit.
  private static func lines(of facts: [ReplicaFactList.Fact], in room: Size) -> [[Span]]? {
    guard !facts.isEmpty else { return [] }
    let line = Array(facts.joined(separator: [ReplicaFactList.gap]))
    if line.columns <= room.columns { return [line] }
    let fits = facts.count <= room.rows && facts.allSatisfy { $0.columns <= room.columns }
    return fits ? facts : nil
  }

  /// Replicas with the same facts share a line.
  private static func linesBelow(_ scene: Scene, width: Int) -> [[Span]] {
    let ids = scene.world.machines
    let facts = ids.map { ReplicaFactList(scene: scene, id: $0, width: width - 5).pointed }
    return facts.uniqued().filter { !$0.isEmpty }.flatMap { shared in
      let names = ids.filter { facts[$0.index] == shared }.map(\.description)
      let label = names.count == ids.count ? "all" : names.joined(separator: " ")
      return ([Span(label, .plain.bold), "  "] + shared.joined(separator: [ReplicaFactList.gap]))
        .wrapped(width: width)
    }
  }
}
