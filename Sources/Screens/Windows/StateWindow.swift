internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What one replica holds: its numbers, its key-value state, its disk, and its second copy if it has one.
extension Scene {
  /// What the window tells, with what the last step has changed marked.
  var stateLines: [[Span]] {
    let then = stateSections(before)
    var lines: [[Span]] = []
    for (place, section) in stateSections(world).enumerated() {
      if let title = section.title { lines += [[], [Span(title, Style(.label, .bold))]] }
      // A line is known by what it says: an entry that comes or goes leaves the others as they were.
      let known = Set(then[place].lines)
      for line in section.lines {
        let isNew = !known.contains(line)
        lines.append(
          line.dropLast() + line.suffix(1).map { Span($0.text, $0.style.changed(if: isNew)) })
      }
    }
    return lines
  }

  /// Lines that belong together; a line ends with the value that it tells.
  private struct StateSection {
    let title: String?
    let lines: [[Span]]

    init(_ title: String?, _ lines: [[Span]], none: String? = nil) {
      self.title = title
      self.lines = lines.isEmpty ? none.map { [[Span($0, .quiet)]] } ?? [] : lines
    }
  }

  private func line(_ name: String, _ value: String) -> [Span] {
    [Span(name.left(14) + " ", .label), Span(value)]
  }

  /// Of a replica of another protocol: what it has executed, and what is on its disk.
  private func guestSections(_ world: World) -> [StateSection] {
    let id = model.replica
    let state = world.state(of: id)
    let stand =
      world.stand(of: id).map { "\($0.isActive ? "" : "to ")\(speaker.viewWord) \($0.view.name)" }
      ?? ""
    let disk = world.disk(of: id).benign
    return [
      StateSection(
        nil,
        [
          line("after", "\(world.lastExecuted(of: id).number) executed, \(stand)"),
          line("guarantee", speaker.sentence(world.guarantee)),
        ]),
      StateSection(
        "Keys and values", state.store.entries.map { line($0.key, $0.value) }, none: "none yet"),
      StateSection(
        "Last replies",
        state.replies.all.map { client, entry in
          line("\(client)/\(entry.timestamp.number)", entry.result)
        }, none: "none yet"),
      StateSection(
        "Disk",
        disk.map {
          [
            line(
              speaker.viewWord,
              $0.view.name
                + (world.protocol == .paxos ? "" : ", last normal \($0.lastNormal.name)")),
            line("entries", "\($0.log.count)"), line("executed", "\($0.executed.number)"),
          ]
        } ?? [], none: "nothing yet"),
    ]
  }

  /// The same sections whatever the world.
  private func stateSections(_ world: World) -> [StateSection] {
    guard let replica = world.pbft(model.replica) else { return guestSections(world) }
    let (stable, low, high) = (replica.stable.sequence, replica.low, replica.high)
    let numbers = [
      line("after", "\(replica.lastExecuted) executed, view \(replica.view.name)"),
      line("stable", "n = \(stable.number); h = \(low.number), H = \(high.number)"),
      line("guarantee", speaker.sentence(world.guarantee)),
      line("state digest", String(replica.state.digest.description.prefix(16))),
    ]
    return [
      StateSection(nil, numbers + twinLines(world)),
      StateSection(
        "Keys and values", replica.state.store.entries.map { line($0.key, $0.value) },
        none: "none yet"),
      StateSection(
        "Last replies",
        replica.state.replies.all.map { client, entry in
          line("\(client)/\(entry.timestamp.number)", entry.result)
        }, none: "none yet"),
      StateSection(
        "Requests that wait",
        replica.waiting.map { line("\($0.request)", $0.request.operation.text) }, none: "none"),
      StateSection("Its disk", diskLines(world)),
      StateSection("Messages spent", spendingLines(world)),
    ]
  }

  /// The messages spent on the clients' last requests, and on one request without a fault.
  private func spendingLines(_ world: World) -> [[Span]] {
    let requests = world.clients.compactMap { client in
      let answered = client.accepted.map { RequestName(client.id, $0.timestamp) }
      return client.outstanding.map { RequestName($0) } ?? answered
    }
    let spending = model.quorums.spending
    return requests.map { line("\($0)", costLabel(spending.cost(of: $0, upTo: world.step))) }
      + [line("without fault", costLabel(Cost(ofOneRequestIn: cluster)))]
  }

  /// The second of two copies, in short.
  private func twinLines(_ world: World) -> [[Span]] {
    guard let twin = world.twin(of: model.replica) else { return [] }
    let used = world.numbersInUse(at: twin).compactMap { number in
      number.digest.map { "\(number.sequence)\(letter($0)) \(number.phase.word)" }
    }
    let log = used.isEmpty ? "nothing in its log" : used.joined(separator: ", ")
    let active = twin.isActive ? "view" : "changing to view"
    return [
      line(
        "second copy",
        "\(twin.lastExecuted) executed, \(active) \(twin.view.name), h = \(twin.low.number); \(log)"
      )
    ]
  }

  /// What would be left after a crash.
  private func diskLines(_ world: World) -> [[Span]] {
    let disk = world.disk(of: model.replica)
    let checkpoints =
      "stable \(disk.stable.sequence)" + disk.checkpoints.map { ", own \($0.sequence)" }.joined()
    let entries = disk.entries.map { entry in
      var words: [String] = []
      if let accepted = entry.accepted {
        words.append("accepted \(accepted.view) \(letter(accepted.digest))")
      }
      if let prepared = entry.prepared {
        words.append("prepared \(prepared.view) \(letter(prepared.digest))")
      }
      if entry.committed != nil { words.append("committed") }
      return line("\(entry.sequence)", words.joined(separator: ", "))
    }
    let view = "\(disk.view.name), \(disk.isActive ? "working" : "changing to it")"
    return [line("view", view), line("checkpoints", checkpoints)] + entries
  }
}
