internal import Cells
internal import Evidence
package import PBFT
internal import Simulation

/// The state of the View change tab: the selected view and row, the expanded rows, and the branch's
/// VIEW-CHANGE and NEW-VIEW messages.
package struct ViewChangeTabState: Sendable {
  /// The chosen view; nil is the one that was begun last.
  package internal(set) var view: View?
  /// The chosen row; nil while nobody has chosen one.
  package internal(set) var item: ViewChangeItem?
  /// The rows that are opened.
  package internal(set) var opened: Set<ViewChangeItem> = []
  /// All VIEW-CHANGE and NEW-VIEW messages of the present line.
  var memory = EventArchive(of: .viewChanges)
}

/// A row of the page View change that can be chosen.
package enum ViewChangeItem: Hashable, Sendable {
  /// A VIEW-CHANGE of this sender; a liar may have sent several that differ, counted from zero.
  case viewChange(ReplicaID, Int)
  /// A NEW-VIEW; several that differ are counted from zero.
  case newView(Int)
  /// A number of O: of this NEW-VIEW, or as it would be now.
  case number(newView: Int, SequenceNumber)
  /// What a replica waits for.
  case replica(ReplicaID)
  /// A copy of a message.
  case copy(Int)
}

/// What the keys of the page View change do.
enum ViewChangeAction: TabAction {
  /// So many rows down, or up.
  case move(Int)
  /// Opens the chosen row, or closes it.
  case open
  /// The next view that was asked for; after the last the first.
  case nextView
  /// This view.
  case show(View)
  /// Chooses a row, and opens or closes it.
  case choose(ViewChangeItem)

  func perform(on model: inout Model) -> UpdateEffect {
    ViewChangeTab.content(for: model.world).perform(&model, self)
    return .none
  }
}

extension Model {
  mutating func performOnViewChange(_ action: ViewChangeAction) {
    switch action {
    case .move(let distance): moveOnViewChange(by: distance)
    case .open:
      if let item = viewChange.item {
        open(item)
      } else {
        moveOnViewChange(by: 1)
      }
    case .nextView: showNextView()
    case .show(let view):
      viewChange.view = view
      viewChange.item = nil
      viewChange.opened = []
    case .choose(let item):
      viewChange.item = item
      open(item)
    }
  }

  private mutating func moveOnViewChange(by distance: Int) {
    let items = Scene(self).viewChangeItems
    guard !items.isEmpty else {
      notice = Notice(
        refusal: "no view change has started; press f to expire a timer and start one")
      return
    }
    guard let here = viewChange.item.flatMap({ items.firstIndex(of: $0) }) else {
      viewChange.item = distance > 0 ? items.first : items.last
      return
    }
    viewChange.item = items[min(max(here + distance, 0), items.count - 1)]
  }

  private mutating func open(_ item: ViewChangeItem) {
    if case .copy(let id) = item {
      showMessage(id)
      return
    }
    if case .replica(let id) = item {
      replica = id
      focus = .replicas
    }
    if viewChange.opened.remove(item) == nil { viewChange.opened.insert(item) }
  }

  private mutating func showNextView() {
    let scene = Scene(self)
    let (all, shown) = (scene.viewsAskedFor.all, scene.shownView)
    guard all.count > 1 else {
      notice = Notice(
        refusal: all.isEmpty
          ? "no view change has started yet"
          : "the change to view \(all[0].name) is the only view change so far")
      return
    }
    let here = shown.flatMap { all.firstIndex(of: $0) } ?? -1
    performOnViewChange(.show(all[(here + 1) % all.count]))
  }

  /// Looks up what the tab shows; called after every input.
  mutating func refreshViewChangeTab() {
    guard tab == .viewChange else { return }
    viewChange.memory.follow(history, atMost: Self.partsAtOnce)
    wait(for: viewChange.memory.known(of: history))
  }
}
