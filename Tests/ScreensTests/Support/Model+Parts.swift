import Evidence
import PBFT
import Simulation

@testable import Screens

/// Short names for the parts of the user interface's state that tests inspect.
extension Model {
  func shownWindow<Kind: Window>(_ kind: Kind.Type) -> Kind? { window as? Kind }

  /// A textual dump of the open window, which tests compare to detect a change.
  var windowStateDump: String { String(describing: (overlay, openOutcome?.isSwapped)) }

  /// The rows of the Ladder tab, which shows a message sequence diagram.
  var ladderTabRows: LadderRowLoader { tabs[LadderTab.self].rowLoader }
  var messageTab: MessageTab { tabs[MessageTab.self] }
  /// The drawing of the message sequence diagram on the Ladder tab.
  var ladderTabDrawing: LadderDrawing {
    LadderDrawing(scene: Scene(self), tab: tabs[LadderTab.self])
  }
  var quorumsTabDrawing: QuorumsDrawing { tabs[QuorumsTab.self].drawing(Scene(self)) }
  var shownSequence: SequenceNumber { quorumsTabDrawing.shownSequence }
  var viewChangeTable: ViewChangeTable { tabs[ViewChangeTab.self].table(in: Scene(self)) }
  var ladderTabFilterOptions: [LadderFilterOption] { LadderFilterWindow().options(in: world) }

  var shownDiagram: MessageDiagram {
    DiagramDrawing(scene: Scene(self), selectedSubject: tabs[DiagramTab.self].selectedSubject)
      .shownDiagram
  }

  func viewChangeLines(for words: [String]) -> [String]? {
    var tab = ViewChangeTab()
    return tab.viewChangeLines(for: words, in: Scene(plainModeModel))
  }

  /// The selected messages that are still in flight, one envelope per recipient.
  var selectedEnvelopes: [Envelope] { envelopes(of: selection) }
}
