package import Cells
internal import Evidence
internal import Explanations
internal import Language
package import PBFT
internal import Scenarios
package import Simulation

/// The nodes, links and messages of the Network tab at one step, without their positions.
package struct NetworkSnapshot: Sendable {
  package struct Node: Sendable {
    package let principal: Principal
    /// The name and the lines below it; empty if the lesson omits the node.
    package let lines: [[Span]]
    /// The same for a replica in words, without its name.
    let facts: [String]
  }

  package let nodes: [Node]
  package let links: [Link]
  package let messages: [(envelope: Envelope, label: [Span])]
  package let captionLines: [[Span]]
  package let omitsDetails: Bool

  /// Fails unless the lesson shows the Network tab for a cluster that is small enough to draw.
  init?(_ model: Model) {
    guard model.currentLessonDisplay.tabSelection == .network, model.totalReplicaCount <= 4,
      model.world.clients.count <= 3
    else { return nil }
    var model: Model = model
    model.cursor.tab = .network
    let scene: Scene = Scene(model)
    let drawing: NetworkDrawing = NetworkDrawing(scene: scene)
    let replicas: [Principal] = scene.world.machines.map(Principal.replica)
    let principals: [Principal] = replicas + scene.world.clients.map { .client($0.id) }
    nodes = principals.map {
      scene.omits(.node($0))
        ? Node(principal: $0, lines: [], facts: [])
        : Node(principal: $0, lines: drawing.lines(of: $0), facts: drawing.facts(about: $0))
    }
    links = replicas.flatMap { replica in
      principals.filter { replica < $0 && !scene.omitsLink(replica, $0) }.map { Link(replica, $0) }
    }
    messages = scene.inFlight.filter { !scene.omitsLink($0.from, $0.to) }.map {
      (
        $0,
        drawing.messageName($0, scene.style($0.message)).highlighted(
          if: scene.highlights.includes($0))
      )
    }
    (captionLines, omitsDetails) = (drawing.pointedClientLines, scene.omitsDetails)
  }
}

extension NetworkDrawing {
  fileprivate func facts(about node: Principal) -> [String] {
    guard case .replica(let id) = node else { return [] }
    if world.isCrashed(id) { return ["crashed"] }
    let role: [String] =
      world.isLeading(id) && !scene.omits(.roles) ? [formatter.terms.primary] : []
    let contents: [String] = boxLines(id, scene.focusedSequence, width: 60).map(\.text)
    return role + (world.isFaulty(id) ? ["faulty"] : []) + contents.filter { !$0.isEmpty }
  }

  fileprivate func lines(of node: Principal) -> [[Span]] {
    guard case .replica(let id) = node else {
      return [
        [
          Span("\(node)", Style(.client, .bold)).highlighted(
            if: scene.highlights.includes(node: node))
        ]
      ]
    }
    let width: Int = 20
    let timer: Span = scene.timerBar(id, width: 0)
    let details: [[Span]] = [
      scene.shownParts.views ? [scene.viewLabel(id, width: 10)] : [],
      scene.shownParts.timer(of: id) && !timer.text.isEmpty ? ["timer", timer] : [],
      scene.linkLabel(id, width: width),
    ]
    let lines: [[Span]] =
      [[scene.title(id, width: width)]] + boxLines(id, scene.focusedSequence, width: width)
    return (lines + (scene.omitsDetails ? [] : details)).filter { $0.columns > 0 }
  }
}
