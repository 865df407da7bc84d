internal import Cells
internal import Evidence
internal import PBFT

/// The Diagram tab: a message diagram in the style of the PBFT paper, for one request or view
/// change of the run.
struct DiagramTab: TabDefinition {
  /// The request or view change that the user chose to display.
  ///
  /// If it is nil, the diagram follows the simulation.
  var selectedSubject: MessageDiagram.Subject?

  static let title: String = "Diagram"
  static let shortDescription: String =
    "a request's messages, through any view change, with time running to the right"

  static let keys: [KeyBinding] = [
    keyBinding(
      [.up], "↑", DiagramAction.moveSelection(-1), "earlier",
      "show the previous request or view change",
      rank: 1),
    keyBinding(
      [.down, .character("j")], "↓ j", DiagramAction.moveSelection(1), "later",
      "show the next request or view change, and then the newest", rank: 2),
    keyBinding(
      [.character("/")], "/", DiagramAction.switchAxis, "time",
      "switch between a time axis and one column per phase", rank: 0
    ).allowedToBeUnbound,
  ]

  static let plainModeCommands: [TabQuery] = [
    query(
      "diagram", as: "diagram [2]",
      "list the messages of the current request or view change, or of a sequence number"
    ) { tab, context, arguments in
      let drawing: DiagramDrawing = DiagramDrawing(
        scene: context.scene, selectedSubject: tab.selectedSubject)
      guard !arguments.isEmpty else { return drawing.lines(of: drawing.shownDiagram) }
      return arguments.firstWordAsNumber.map {
        drawing.diagram(of: SequenceNumber($0)).map(drawing.lines(of:)) ?? [
          "no recent message is about seq \($0)"
        ]
      }
    }
  ]

  static func legend(_ scene: Scene) -> [LegendSection] {
    [DiagramDrawing(scene: scene).legendSection]
  }

  static let listsMessages: Bool = true
  static func messageSelectionHint(_ keys: KeyMap) -> String {
    "click an arrow, or press Tab until the messages are listed"
  }

  func selection(in scene: Scene) -> SelectedItem { scene.selectedReplicaOrMessage }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [
      DiagramDrawing(scene: scene, selectedSubject: selectedSubject).screenPart(
        "page", bodyLayout.tabContent)
    ]
      + InFlightListDrawing(scene: scene).parts(bodyLayout)
  }

  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    defer { (selectedSubject, context.cursor.sequence) = (nil, nil) }
    return selectedSubject != nil || context.cursor.sequence != nil
  }

  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab != .diagram { selectedSubject = nil }
  }
}
