import Cells
import Evidence
import PBFT
import Simulation
import Testing

@testable import Screens

/// The diagram as the current tab draws it, beside the order of events in the raw trace.
struct DrawnDiagram {
  let diagram: MessageDiagram
  private let segments: [Int: Segment]
  private var sendSteps: [Int: Int] = [:]
  private var arrivalSteps: [Int: Int] = [:]
  private var results: [(client: Principal, repliers: [ReplicaID], step: Int)] = []

  init(_ driver: ScreenDriver) {
    let scene = driver.scene
    let (drawing, cluster) = (DiagramDrawing(scene: scene), ClusterDrawing(scene: scene))
    let region = BodyLayout(scene).tabContent
    let areas = ClusterLayout(region, scene)
    let (diagram, layout) =
      scene.tab == .diagram
      ? drawing.fittedDiagram(in: region)
      : cluster.fittedDiagram(in: areas.diagramRegion)
    self.diagram = diagram
    segments = diagram.arrows.reduce(into: [:]) {
      $0[$1.id] = drawing.segment(of: $1, diagram, layout)
    }
    for event in scene.history.traceEvents(in: 1...scene.history.step).joined() {
      switch event.kind {
      case .send(let id, _, _, _, _): sendSteps[id] = event.step
      case .receive(let id, _, _, _, _): arrivalSteps[id] = event.step
      case .observed(let client, .accepted(_, _, let repliers)):
        results.append((client, repliers, event.step))
      default: break
      }
    }
  }

  func arrows(_ kind: Message.Kind) -> [MessageDiagram.Arrow] {
    diagram.arrows.filter { $0.message.kind == kind && segments[$0.id] != nil }
  }

  func start(of arrow: MessageDiagram.Arrow) -> Int { segments[arrow.id]?.start.x ?? .min }
  func end(of arrow: MessageDiagram.Arrow) -> Int { segments[arrow.id]?.end.x ?? .min }

  private func hadArrived(_ arrow: MessageDiagram.Arrow, by step: Int?) -> Bool {
    arrivalSteps[arrow.id] ?? .max <= step ?? .min
  }

  /// Pairs each message with the votes of later phases that its recipient had sent before it arrived.
  var overtakenMessages: [(message: MessageDiagram.Arrow, vote: MessageDiagram.Arrow)] {
    let phases: [Message.Kind] = [.viewChange, .newView, .prePrepare, .prepare, .commit, .reply]
    return phases.indices.flatMap { index in
      let votes = phases[(index + 1)...].flatMap(arrows)
      return arrows(phases[index]).filter { arrivalSteps[$0.id] != nil }.flatMap { message in
        votes.filter {
          $0.from == message.to && $0.message.view == message.message.view
            && !hadArrived(message, by: sendSteps[$0.id])
        }.map { (message, $0) }
      }
    }
  }

  /// Returns what is not drawn of the replies, COMMITs and PREPAREs behind the first result at n = 4.
  var missingFromQuorum: [String] {
    guard let result = results.first else { return ["a result"] }
    func votes(_ kind: Message.Kind, before sent: MessageDiagram.Arrow) -> [MessageDiagram.Arrow] {
      arrows(kind).filter { $0.to == sent.from && hadArrived($0, by: sendSteps[sent.id]) }
    }
    return result.repliers.flatMap { id -> [String] in
      let reply = arrows(.reply).first {
        $0.from == .replica(id) && $0.to == result.client && hadArrived($0, by: result.step)
      }
      guard let reply else { return ["the reply of \(id)"] }
      let commits = votes(.commit, before: reply)
      guard Set(commits.map(\.from)).count >= 2 else { return ["the COMMITs for \(id)"] }
      return commits.filter { votes(.prepare, before: $0).isEmpty }.map {
        "the PREPAREs for \($0.from)"
      }
    }
  }
}
