import Cells
import Evidence
import PBFT
import Simulation

@testable import Screens

/// Checks the frames of a run against its trace.
struct FrameJudge {
  /// The requests without a result, oldest first.
  private var waiting: [RequestName] = []
  private var resendingClients: Set<ClientID> = []
  private var lastStep = 0
  /// The wall time at which each request was last the one that had waited longest.
  private var lastTurns: [RequestName: Int] = [:]
  /// The last wall time at which no client was resending.
  private var lastCalm = 0
  private var now = 0

  /// A text stays for 1.5 s, and keeps the picture with it; it then changes with the next step.
  private static let maxLag = 1_900_000

  /// One of these is in every text about a wait.
  private static let wordsOfWait = [
    "has no result", "waits for a result", " for view ", " for ballot ", "regular change",
    "as the new",
    "fetches the state", "state transfer", "learns of",
  ]

  /// Must be called for every frame, with the wall time that the one before has lasted.
  mutating func follow(_ history: History, after interval: Duration) {
    now += interval.microseconds
    readNewSteps(of: history)
    if let first = waiting.first { lastTurns[first] = now }
    if resendingClients.isEmpty { lastCalm = now }
  }

  func problems(in driver: ScreenDriver) -> [String] {
    let scene = driver.scene
    let recent = lastTurns.first { $0.key == scene.focus.request && now - $0.value < Self.maxLag }?
      .key
    guard let request = recent ?? waiting.first ?? scene.focus.request else { return [] }
    let regions = Dictionary(parts(of: driver.model, driver.size).map { ($0.name, $0.region) }) {
      $1
    }
    let screen = draw(driver.model, driver.size)
    func words(of part: String) -> [String] {
      (regions[part].map(screen.lines) ?? []).flatMap { $0.split(separator: " ") }.map(String.init)
    }
    var problems = Self.problems(ofPictureIn: scene, about: request) { words(of: "\($0)") }
    guard driver.model.notice == nil else { return problems }
    let text = words(of: "commentary").joined(separator: " ")
    let named = text.replacing("discard seq", with: "").matches(of: #/[Ss]eq (\d+)/#).map {
      Int($0.1)
    }
    if named.contains(where: { $0 != scene.focusedSequence.number }) {
      problems.append("another seq")
    }
    if scene.world.clients.contains(where: { $0.id != request.client && text.contains("\($0.id)") })
    {
      problems.append("another client")
    }
    if let match = text.firstMatch(of: #/The replicas discard seq \d+ to (\d+)/#),
      let last = Int(match.1)
    {
      let keepers = scene.world.correctReplicas.filter {
        scene.world.replicas[$0.index].lowWatermark.number < last
      }
      if !keepers.isEmpty { problems.append("\(keepers) have not discarded seq \(last)") }
    }
    if now - lastCalm >= Self.maxLag, !Self.wordsOfWait.contains(where: text.contains) {
      problems.append("not about the wait")
    }
    return problems
  }

  /// Checks that the diagram, the highlighted column and the lanes' labels are about a request.
  static func problems(
    ofPictureIn scene: Scene, about request: RequestName, label: (ReplicaID) -> [String]
  ) -> [String] {
    let messages = DiagramDrawing(scene: scene).shownDiagram.arrows.map(\.message)
    var problems: [String] = []
    let isDrawn = messages.contains {
      if case .request(let sent) = $0 { RequestName(sent) == request } else { false }
    }
    if !isDrawn { problems.append("the diagram lacks \(request)") }
    let inColumn = messages.filter { $0.sequence == scene.focusedSequence }
    let letters = inColumn.compactMap(\.digest).map(scene.requestLabel)
    let allLetters = scene.world.requestLabels.map(scene.requestLabel)
    for id in scene.world.correctReplicas {
      let others = label(id).dropFirst().filter { allLetters.contains($0) && !letters.contains($0) }
      if !others.isEmpty { problems.append("\(id) is labelled \(others)") }
    }
    return problems
  }

  private mutating func readNewSteps(of history: History) {
    guard history.step > lastStep else { return }
    for event in history.traceEvents(in: lastStep + 1...history.step).joined() {
      switch event.kind {
      case .observed(_, .requested(let request)): waiting.append(RequestName(request))
      case .observed(.client(let id), .accepted):
        waiting.removeAll { $0.client == id }
        resendingClients.remove(id)
      case .timerFired(.client(let id), .retry): resendingClients.insert(id)
      default: break
      }
    }
    lastStep = history.step
  }
}
