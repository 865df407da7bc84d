import Cells
import FileFormats
import GoldenSupport
import PBFT
import Screens
import Simulation
import Testing

/// Records the running program for the top of the README; `UPDATE_GOLDEN=1` writes the picture.
///
/// `export` cannot draw it, because its recordings show a paused cluster, one event at a time.
@Suite struct `The README's animation` {
  static let fileName = "crash-under-traffic.svg"
  /// What a screen reader says, for the picture alone and in the README.
  private static let description = """
    Requests fill the logs of four replicas. The primary R0 crashes, so a client resends its \
    request to all replicas. The backups time out, and R1 starts view 1 as the new primary. The \
    requests then continue, and checkpoint 5 becomes stable.
    """

  /// Presses keys and lets the program's own clock run, as the event loop does.
  private struct Recorder {
    static let size = Size(columns: 100, rows: 28)
    static let timePerScreen = Duration.milliseconds(300)

    private var model: Model
    private(set) var recording: Recording
    private(set) var screenTexts: [String] = []

    init() throws {
      var history = History(Configuration())
      try history.perform(.request(ClientID(0), .append(key: "x", value: "a")))
      model = Model(history: history)
      _ = model.update(.resize(Self.size))
      recording = Recording(
        title: "A crash under traffic in PBFTScope", size: Self.size, theme: model.preferences.theme
      )
    }

    mutating func press(_ key: Character) { _ = model.update(.key(.character(key))) }

    /// Lets the program run for at least this long, and returns the milliseconds that have passed.
    @discardableResult
    mutating func run(for duration: Duration) throws -> Int {
      var microseconds = 0
      while microseconds < duration.microseconds {
        microseconds += try #require(model.tickInterval, "the run has stopped").microseconds
        _ = model.update(.tick)
      }
      return microseconds / 1_000
    }

    mutating func record(until isDone: (World) -> Bool) throws {
      while !isDone(model.world) {
        try #require(recording.durationInMilliseconds < 60_000, "the animation is too long")
        let screen = draw(model, Self.size)
        screenTexts.append(screen.text)
        recording.append(screen, milliseconds: try run(for: Self.timePerScreen))
      }
    }
  }

  @Test func `it shows the program before, during and after a crash of the primary`() throws {
    var recorder = try Recorder()
    recorder.press("a")
    // The first screen already has cells in several phases.
    try recorder.run(for: .seconds(4))
    try recorder.record { $0.lastExecuted(of: ReplicaID(0)) == SequenceNumber(3) }
    recorder.press("c")
    try recorder.record { $0.lastExecuted(of: ReplicaID(1)) == SequenceNumber(8) }

    let sentences = [
      "The primary R0 has crashed.", "resends to all replicas.",
      "The backups time out, and ask for view 1.", "R1 starts view 1 as the new primary.",
      "Checkpoint 5 is stable.",
    ]
    let firstScreens = try sentences.map { sentence in
      try #require(recorder.screenTexts.firstIndex { $0.contains(sentence) }, "\(sentence)")
    }
    #expect(firstScreens == firstScreens.sorted())
    let image = recorder.recording.animatedSVG(description: Self.description)
    try expectGolden(image, at: "demos/pictures/\(Self.fileName)")
    #expect(try RepositoryFiles.text(of: "README.md").contains("![\(Self.description)]"))
  }
}
