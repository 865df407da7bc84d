import Foundation
import Language
import PBFT
import Screens
import SeedSupport
import Simulation
import Testing

/// Compares the coordinates in exported figures with the order of events in the trace.
@Suite struct `Crashes and restarts in figures` {
  private static func randomRun(seed: UInt64) throws -> ExportedRun {
    var random = RandomSource(seed)
    let settings = ["n=4", "n=4 tentative=on", "protocol=vr", "protocol=paxos"][Int(seed % 4)]
    var lines = ["world \(settings) seed=\(seed) scheme=ideal", "request alice append x a"]
    var crashed: Set<Int> = []
    for _ in 0..<6 {
      let replica = random.integerBelow(3)
      lines.append("run \(random.randomElement(of: [1, 20, 60, 130, 700]))ms")
      lines.append("\(crashed.contains(replica) ? "restart" : "crash") R\(replica)")
      crashed.formSymmetricDifference([replica])
    }
    lines += crashed.sorted().map { "restart R\($0)" } + ["run 2s"]
    return try ExportedRun(scenario: lines.joined(separator: "\n"))
  }

  private static func number(after name: String, in text: String) throws -> Double {
    try #require(
      text.components(separatedBy: " \(name)=\"").dropFirst().first.flatMap {
        Double($0.prefix { $0 != "\"" })
      })
  }

  /// Expects as many marks between two contacts with a replica's line as the trace has crashes and
  /// restarts between them.
  ///
  /// Returns the number of pairs that such an event separates.
  private func checkOrder(_ run: ExportedRun, _ options: String) throws -> Int {
    var contacts: [(id: Int, node: Principal, isSend: Bool, eventsBefore: Int)] = []
    var eventCounts: [Principal: Int] = [:]
    run.model.history.visit(1...run.model.history.end) { events in
      for event in events {
        switch event.kind {
        case .crash(let id), .restart(let id): eventCounts[.replica(id), default: 0] += 1
        case .send(let id, _, let from, _, _):
          contacts.append((id, from, true, eventCounts[from] ?? 0))
        case .receive(let id, _, _, let to, _):
          contacts.append((id, to, false, eventCounts[to] ?? 0))
        default: break
        }
      }
    }
    var separatedPairCount = 0
    for panel in try run.text(.svg, options).components(separatedBy: "<g transform") {
      let labels = panel.components(separatedBy: "<text")
      let marks = try labels.filter { $0.contains(">crash<") || $0.contains(">restart<") }.map {
        (x: try Self.number(after: "x", in: $0), y: try Self.number(after: "y", in: $0))
      }
      var counts: [Principal: [(drawn: Int, actual: Int)]] = [:]
      for arrow in panel.components(separatedBy: " data-message=\"").dropFirst() {
        let id = Int(arrow.prefix(while: \.isNumber))
        for contact in contacts where contact.id == id {
          // An arrow starts where its line does, and ends at the first corner of its head.
          let coordinates =
            contact.isSend
            ? try ["x1", "y1"].map { try Self.number(after: $0, in: arrow) }
            : arrow.components(separatedBy: "d=\"M")[1].split(separator: " ").prefix(2).compactMap {
              Double($0)
            }
          let marksBefore = marks.count { abs($0.y - coordinates[1]) < 23 && $0.x < coordinates[0] }
          counts[contact.node, default: []].append((marksBefore, contact.eventsBefore))
        }
      }
      for (node, pairs) in counts {
        #expect(
          Set(pairs.map { $0.actual - $0.drawn }).count == 1, "\(node) with \(options): \(pairs)")
        separatedPairCount += Set(pairs.map(\.actual)).count - 1
      }
    }
    return separatedPairCount
  }

  @Test(arguments: ["--axis phases", "--axis time"])
  func `each is in its true order with the arrows on its replica's line`(options: String) throws {
    var separatedPairCount = 0
    for seed in Seeds.sweep(1...40) {
      separatedPairCount += try checkOrder(Self.randomRun(seed: seed), options)
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(separatedPairCount > Sweep.threshold(19))
  }

  @Test func `a restart after the client's result stands after the reply phase`() throws {
    let figure = try ExportedRun(demo: "2-primary-crash").text(.svg, "--seq 3 --view 1")
    let labels = try #require(figure.components(separatedBy: ">Seq 3 in view 1<").last).components(
      separatedBy: "<text")
    let xs = try [">reply<", ">restart<"].map { word in
      try Self.number(after: "x", in: #require(labels.first { $0.contains(word) }))
    }
    #expect(xs[0] < xs[1])
  }
}
