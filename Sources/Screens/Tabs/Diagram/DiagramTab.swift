internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

extension Tab {
  package static var diagram: Tab { Tab(DiagramTab.self) }
}

/// The Diagram tab: the figure of the PBFT paper, for one request or view change of the run.
enum DiagramTab: TabDefinition {
  static let title: String = "Diagram"
  static let purpose: String =
    "the messages of one request or view change, with time running to the right"

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", DiagramAction.move(-1), "earlier", "show the previous request or view change",
      rank: 1),
    key(
      [.down, .character("j")], "↓ j", DiagramAction.move(1), "later",
      "show the next request or view change; after the last, always show the newest", rank: 2),
    key(
      [.character("/")], "/", DiagramAction.switchAxis, "time",
      "switch between a time axis and one column per phase", rank: 0
    ).optional,
  ]

  static let queries: [TabQuery] = [
    TabQuery(
      "diagram", as: "diagram [2]",
      "list the messages of the current request or view change, or of a sequence number"
    ) { model, rest in
      let scene: Scene = Scene(model.plain)
      guard !rest.isEmpty else { return scene.lines(of: model.shownDiagram) }
      return rest.firstNumber.map {
        model.diagram(of: SequenceNumber($0)).map(scene.lines(of:)) ?? [
          "no recent message is about seq \($0)"
        ]
      }
    }
  ]

  static let listsMessages: Bool = true
  static let messageHint: String = "click an arrow, or press Tab until the messages are listed"

  static func selection(in model: Model) -> SelectedItem { model.replicaOrListedCopy }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [scene.diagramPart("page", bodyLayout.rest)] + scene.inFlightListParts(bodyLayout)
  }

  static func handleEscape(_ model: inout Model) -> Bool { model.diagram.subject.take() != nil }

  static func refresh(_ model: inout Model) {
    let isOnCluster: Bool =
      model.hasRoomForBothPictures || model.hasRoomForPictures && model.prefersDiagram
    if model.tab != .diagram { model.diagram.subject = nil }
    guard model.tab == .diagram || model.tab == .compare || model.tab == .cluster && isOnCluster
    else { return }
    model.diagram.log.follow(model.history)
  }
}
