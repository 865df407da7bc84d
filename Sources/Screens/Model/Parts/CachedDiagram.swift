internal import Evidence
internal import Simulation

/// The diagram of the followed request, which all frames of an animation share.
struct CachedDiagram: Sendable {
  fileprivate let key: (branchID: Int, step: Int, request: RequestName)
  let diagram: MessageDiagram?
}

extension DiagramDrawing {
  /// The diagram of the request in focus.
  var wholeDiagram: CachedDiagram? {
    guard let request = scene.focus.request else { return nil }
    let key: (Int, Int, RequestName) = (history.branches[history.branch].id, history.step, request)
    if let cached = scene.historyCache.diagram, cached.key == key { return cached }
    return CachedDiagram(key: key, diagram: log.wholeDiagram(of: request, in: world))
  }
}
