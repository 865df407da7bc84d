internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// One replica: its role, its numbers, its phases and its log.
extension Scene {
  /// Draws it; `kept` columns at the right end of its lower edge are for something else.
  func drawPane(
    _ buffer: inout CellBuffer, _ region: Region, _ replica: Replica, keeping kept: Int = 0
  ) {
    let isFocused = model.focus == .replicas && model.replica == replica.id
    let title = title(replica.id, width: region.columns - 4)
    let inside = buffer.box(
      region, title: title,
      lines: isFocused ? glyphs.heavy : glyphs.light, style: Style(isFocused ? .focus : .frame),
      ellipsis: glyphs.ellipsis)
    let parts = paneParts(inside, replica)
    for (row, line) in parts.status.enumerated() where row < inside.rows {
      buffer.put(line, at: Position(x: inside.x, y: inside.y + row), maxWidth: inside.columns)
    }
    drawGrid(&buffer, parts.grid, replica)
    if let told = secondCopy(replica.id, width: parts.second.columns), parts.second.rows > 0 {
      buffer.put(told, at: parts.second.origin, maxWidth: parts.second.columns)
    }
    drawLog(&buffer, parts.log, of: .replica(replica.id))
    // The frame's left edge is the margin in which changes are marked.
    markRows(&buffer, inside, at: region.x)
    if title.haveChanged { buffer[region.x + 1, region.y] = changedMark }
    drawFoot(&buffer, region, replica, keeping: kept)
  }

  /// What stands inside a pane, for drawing and for clicking alike.
  func paneParts(
    _ inside: Region, _ replica: Replica
  ) -> (status: [[Span]], grid: Region, second: Region, log: Region) {
    let status = statusLines(replica, width: inside.columns)
    let rest = inside.split(top: status.count).rest
    let (grid, below) = rest.split(top: gridRows(replica, of: rest.rows) + 1)
    let (second, log) = below.split(top: world.twin(of: replica.id) == nil ? 0 : 1)
    return (status, grid, second, log)
  }

  /// Name, marks and one word.
  func title(_ id: ReplicaID, width: Int) -> [Span] {
    let isActive = world.stand(of: id)?.isActive != false
    let isCrashed = world.isCrashed(id)
    let isFaulty = world.isFaulty(id)
    let leads = world.leads(id)
    var spans = [
      Span(width < 14 ? "\(id)" : " \(id)", leads ? Style(.leader) : Style(.plain, .bold))
    ]
    func add(_ glyph: Unicode.Scalar, _ style: Style, _ look: (World) -> Bool) {
      guard look(world) else { return }
      if width >= 14 { spans.append(Span(" ", style)) }
      spans.append(Span(text(glyph), style.changed(if: hasChanged(look))))
    }
    add(glyphs.primary, Style(.leader)) { $0.leads(id) }
    add(glyphs.crashed, .fault) { $0.isCrashed(id) }
    add(glyphs.faulty, .fault) { $0.isFaulty(id) }
    let style: Style =
      isCrashed || isFaulty
      ? .fault : !isActive ? Style(.viewChange, .bold) : leads ? Style(.leader) : .plain
    let room = width - spans.columns - 1
    let words = String(fitting(room, conditionWords(id, world)).prefix(max(room, 0)))
    let areNew = hasChanged { conditionWords(id, $0) }
    spans += [Span(" ", style), Span(words, style.changed(if: areNew))]
    if spans.columns < width { spans.append(Span(" ", style)) }
    return spans
  }

  /// What is to be said of a replica after its name, the longest first.
  func conditionWords(_ id: ReplicaID, _ world: World) -> [String] {
    if world.isCrashed(id) { return ["CRASHED"] }
    let acts =
      world.misbehaviours(of: id).map(\.word) + (world.hasTwin(id) ? ["two copies"] : [])
    if let first = acts.first {
      let several = acts.count > 1 ? ["\(first) +\(acts.count - 1)"] : []
      return [acts.joined(separator: ", ")] + several + [first, "faulty"]
    }
    if world.isFaulty(id) { return ["was faulty", "faulty"] }
    guard let replica = world.pbft(id) else { return [world.summary(of: id).role] }
    if let words = outsideWords(id, world) { return words }
    if !replica.isActive { return ["view change", "changing"] }
    if replica.transfer != nil { return ["catches up", "behind"] }
    let role = replica.isPrimary ? "primary" : "backup"
    guard let next = replica.pendingMembers else { return [role] }
    return [
      "\(role), epoch \(next.epoch) after \(next.since)", "\(role), then e\(next.epoch)", role,
    ]
  }

  /// What is to be said of a machine that is no member, or not yet; nil of one that takes part.
  private func outsideWords(_ id: ReplicaID, _ world: World) -> [String]? {
    guard world.settings.isReconfigurable else { return nil }
    guard let replica = world.pbft(id) else { return nil }
    if world.members.contains(id) {
      guard replica.view.epoch < world.members.epoch else { return nil }
      // Who was a member before knows less than the others; who was none is still on its way.
      return world.settings(of: replica.view).members.contains(id)
        ? ["still in epoch \(replica.view.epoch)", "in epoch \(replica.view.epoch)", "late"]
        : ["not arrived", "absent"]
    }
    if replica.successors != nil { return ["hands over", "leaving"] }
    return replica.lastExecuted > .zero ? ["has left", "left"] : ["stands by", "spare"]
  }

  /// The view, what is executed, the timer and the watermarks; in one line only where there is always room for all, so
  /// that nothing moves when a timer starts.
  func statusLines(_ replica: Replica, width: Int) -> [[Span]] {
    let style = world.isCrashed(replica.id) ? Style.quiet : .plain
    func changeSpan<Value: Equatable>(_ text: String, _ look: (Replica) -> Value) -> Span {
      Span(text, style.changed(if: hasChanged { $0.pbft(replica.id).map(look) }))
    }
    func view(_ word: String) -> Span {
      let text = "\(replica.isActive ? "" : "to ")\(word)\(replica.view.name)"
      return changeSpan(text) { [$0.view.number, $0.isActive ? 1 : 0] }
    }
    func executed(_ word: String) -> Span {
      changeSpan("\(word)\(replica.lastExecuted.number)") { $0.lastExecuted }
    }
    func marks(_ h: String, _ H: String, _ cells: Int) -> [Span] {
      let bar = window(replica, cells: cells)
      return [changeSpan("\(h)\(replica.low.number)") { $0.low }, Span(" ", style)] + bar
        + [
          Span(bar.isEmpty ? "" : " ", style), changeSpan("\(H)\(replica.high.number)") { $0.high },
        ]
    }
    let blank = Span(" ", style)
    let timer = timer(replica.id, style)
    let one = fitting(
      width,
      [
        [view("view "), blank, blank, executed("executed "), blank] + timer,
        [view("view "), blank, blank, executed("exec ")] + timer,
        [view("view "), blank, executed("exec ")] + timer,
        [view("v"), blank, executed("exec ")] + timer,
        [view("v"), blank, executed("x")] + timer,
      ])
    let two = fitting(
      width,
      // As many cells in all panes that are about as wide: they are compared.
      [20, 15, 10, 8, 5, 4].flatMap { cells in
        [marks("h ", "H ", cells), marks("h ", "H", cells), marks("h", "H", cells)]
      } + [marks("h", "H", 0)])
    return width >= 64 ? [one + [blank, blank] + two] : [one, two]
  }

  /// Of a replica that runs as two copies, where the second is: the rest of the pane is about the first.
  func secondCopy(_ id: ReplicaID, width: Int) -> [Span]? {
    guard let twin = world.twin(of: id) else { return nil }
    let was = before.twin(of: id)
    let n = twin.lastExecuted.next
    let number = world.facts(of: n, at: twin)
    let (name, digest) = ("\(id)'", number.digest.map { " \(letter($0))" } ?? "")
    let view = "\(twin.isActive ? "" : "to ")v\(twin.view.name)"
    let (votes, commits) = (number.prepares, number.commits)
    let phases = "\(n)\(digest) \(votes.have)/\(votes.need) \(commits.have)/\(commits.need)"
    let isNew =
      was?.view != twin.view || was?.isActive != twin.isActive
      || was?.lastExecuted != twin.lastExecuted || was.map { before.facts(of: n, at: $0) } != number
    let told = fitting(
      width,
      [
        "\(name): \(view) executed \(twin.lastExecuted.number), \(phases)",
        "\(name) \(view) exec \(twin.lastExecuted.number) \(phases)",
        "\(name) \(view) x\(twin.lastExecuted.number) \(phases)",
        "\(name) \(view) x\(twin.lastExecuted.number) \(votes.have)/\(votes.need) "
          + "\(commits.have)/\(commits.need)", "\(name) \(view) x\(twin.lastExecuted.number)",
        "\(name) \(view)",
      ])
    return [Span(told, Style(.fault).changed(if: isNew))]
  }

  /// How long until the view-change timer runs out; nothing where it is not set.
  ///
  /// The passing of time is not a change; a restart of the timer is.
  private func timer(_ id: ReplicaID, _ style: Style) -> [Span] {
    func due(_ alarms: [Alarm]) -> Instant? {
      alarms.first { $0.owner == .replica(id) && $0.name == .viewChange && !$0.isTwin }?.due
    }
    guard let instant = due(alarms) else { return [] }
    let isNew = due(alarmsBefore) != instant
    return [
      Span(" ", style), Span("T\(remaining(until: instant))", style.changed(if: isNew)),
    ]
  }
}
