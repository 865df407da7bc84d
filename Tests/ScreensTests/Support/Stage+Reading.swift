import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

extension ScreenDriver {
  /// The program as it starts, with these settings, after some commands.
  init(_ settings: String, _ commands: String...) throws {
    try self.init()
    var history = History(
      try Configuration(parsing: "scheme=ideal " + settings, base: Configuration()))
    try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
    model = Model(history: history)
    model.hasMotion = false
    resize(80, 24)
    for line in commands {
      command(line)
      try #require(model.overlay == nil, "\(line): \(text)")
    }
    press(.function(12))
  }

  /// The rows of one part of the screen at its present size.
  func lines(of name: String) -> [String] {
    parts(of: model, size).first { $0.name == name }.map { draw(model, size).lines(of: $0.region) }
      ?? []
  }

  /// The words of a part, a single blank between them.
  func words(of name: String) -> String {
    lines(of: name).joined(separator: " ").split(separator: " ").joined(separator: " ")
  }

  /// Whether the answer to the last key is on the screen.
  var showsNotice: Bool { model.notice.map { shows(String($0.text.prefix(40))) } ?? false }

  var scene: Scene { Scene(model) }

  var network: NetworkPicture {
    scene.networkPicture(scene.bodyLayout(ScreenLayout(size).body).rest)
  }

  /// Lets time run through the frames that lead to the next event.
  mutating func tickToNextEvent() {
    let step = model.history.step
    _ = seconds { $0.model.history.step != step }
  }

  /// Lets time run until a condition holds; returns the real time that the ticks asked for.
  mutating func seconds(until isDone: (ScreenDriver) -> Bool) -> Double {
    var total = 0
    while !isDone(self), let interval = model.tickInterval, total < 60_000_000 {
      total += interval.microseconds
      _ = model.update(.tick)
    }
    return Double(total) / 1e6
  }
}

extension Scene {
  /// The ladder of the whole run, built in one piece.
  var wholeLadder: SequenceDiagram {
    var piece = SequenceDiagramChunk(from: 1)
    model.history.visit(1...world.step) { piece.append($0) }
    return SequenceDiagram(
      diagramRows: model.foldsStatus ? piece.diagramRows.withStatusFolded : piece.diagramRows,
      pieces: [piece])
  }
}
