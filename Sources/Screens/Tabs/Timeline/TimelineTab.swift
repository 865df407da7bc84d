internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

extension Tab {
  package static var timeline: Tab { Tab(TimelineTab.self) }
}

/// The Timeline tab: the tree of branches.
enum TimelineTab: TabDefinition {
  static let title = "Timeline"
  static let purpose = "the tree of branches you have explored"

  static let keys: [KeyBinding] = [
    key([.up], "↑", TimelineAction.move(-1), "branch", "select the previous branch"),
    key(
      [.down, .character("j")], "↓ j", TimelineAction.move(1), "branch", "select the next branch",
      rank: 1),
    key(
      [.enter], "Enter", TimelineAction.goThere, "go to", "go to the end of the selected branch",
      rank: 0),
  ]

  static func selection(in model: Model) -> SelectedItem { .other(name: "a branch") }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.above, draw: Scene.drawTimelineTab, click: Scene.branchTarget)]
  }

  static func open(_ model: inout Model) { model.showTimeline() }

  static func refresh(_ model: inout Model) { model.refreshTimelineTab() }
}

/// What the linear mode tells of branches.
extension TimelineTab {
  static let queries: [TabQuery] = [
    TabQuery("branches", "list the branches and how each ends") { model, _ in model.branchLines },
    TabQuery("notes", "list the notes on the current branch") { model, _ in model.noteLines },
  ]
}

extension Model {
  fileprivate var branchLines: [String] {
    let formatter = plainFormatter
    return history.branches.indices.map { index in
      let branch = history.branches[index]
      let origin =
        branch.parent.map { "branched from \(history.branches[$0].name) after step \(branch.fork)" }
        ?? "the first branch"
      let here = index == history.branch ? " (current)" : ""
      return "\(branch.name)\(here), \(origin), ends at step \(branch.end): "
        + formatter.summary(summary(of: index))
    }
  }

  fileprivate var noteLines: [String] {
    let notes = history.notes(along: history.line(of: history.branch))
    return notes.isEmpty ? ["there are no notes"] : notes.map { "step \($0.step): \($0.text)" }
  }
}
