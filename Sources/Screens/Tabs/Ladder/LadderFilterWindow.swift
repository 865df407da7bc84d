internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// One option in the window that filters the Ladder tab's message sequence diagram.
enum LadderFilterOption: Hashable {
  case everything
  case sequence
  case view
  case kind(LadderFilter.Kind)
  case node(Principal)

  var heading: String? {
    switch self {
    case .everything, .sequence, .view: nil
    case .kind: "Message types (all if none is ticked)"
    case .node: "Replicas and clients (all if none is ticked)"
    }
  }
}

/// The window that filters the rows of the message sequence diagram on the Ladder tab.
struct LadderFilterWindow: ListWindow {
  var selectedItemIndex: Int = 0
  private var filter: LadderFilter = LadderFilter()
  /// The number of matching rows as text, such as `14 rows`.
  private var matchCountText: String?

  mutating func refresh(from model: Model) -> Bool {
    let rowLoader: LadderRowLoader = model.tabs[LadderTab.self].rowLoader
    (filter, matchCountText) = (rowLoader.filter, rowLoader.countText)
    return true
  }

  mutating func click(line: Int, _ context: inout ActionContext) {
    selectedItemIndex = line
    chooseSelectedItem(&context)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let allOptions: [LadderFilterOption] = options(in: context.world)
    selectedItemIndex = min(selectedItemIndex, allOptions.count - 1)
    switch key {
    case .enter, .character(" "): chooseSelectedItem(&context)
    case .right: change(allOptions[selectedItemIndex], by: 1, &context)
    case .left: change(allOptions[selectedItemIndex], by: -1, &context)
    case .character("/"): context.request(.closeWindow)
    default: return moveSelection(key, among: allOptions.count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    change(options(in: context.world)[selectedItemIndex], by: nil, &context)
  }

  func options(in world: World) -> [LadderFilterOption] {
    let activeClients = world.clients.filter { $0.lastTimestamp.number > 0 }.map {
      Principal.client($0.id)
    }
    let replicas = world.cluster.replicas.map(Principal.replica)
    let kinds: [LadderFilter.Kind] =
      Message.Kind.all(under: world.settings).map(LadderFilter.Kind.message) + [.events]
    return [.everything, .sequence, .view] + kinds.map(LadderFilterOption.kind)
      + (replicas + activeClients).map(LadderFilterOption.node)
  }

  /// Changes a filter option in response to a key press.
  ///
  /// `increment` is 1 for the right arrow and -1 for the left arrow. It is nil for Enter or Space,
  /// which toggle the option.
  private func change(
    _ option: LadderFilterOption, by increment: Int?, _ context: inout ActionContext
  ) {
    let world: World = context.world
    var filter: LadderFilter = filter
    switch option {
    case .everything: filter = LadderFilter()
    case .kind(let kind): updateCheckbox(&filter.kinds, kind, increment)
    case .node(let node): updateCheckbox(&filter.nodes, node, increment)
    case .sequence:
      let highestSequences = world.summaries.map { max($0.lastExecuted, $0.lastLoggedSequence) }
      let newValue = adjustedFilterValue(
        filter.sequence?.number, increment, 1, highestSequences.max()?.number ?? 0, "seq ",
        "no sequence number has been assigned", &context)
      if let newValue { filter.sequence = newValue.value.map { SequenceNumber($0) } }
    case .view:
      // A view is a pair: (membership epoch, view number), or (round, replica) in Multi-Paxos.
      // Convert it to one integer that the arrow keys can increase and decrease.
      let viewsPerEpoch: Int =
        world.settings.protocol.hasBallots ? world.machines.count : View(0, in: 1).number
      func index(_ view: View) -> Int { view.epoch * viewsPerEpoch + view.numberInEpoch }
      let highestViewIndex = world.summaries.map { index($0.view) }.max() ?? 0
      let wordForView: String = world.settings.protocol.terms.view
      let newValue = adjustedFilterValue(
        filter.view.map(index), increment, 0, highestViewIndex, "\(wordForView) ",
        "no \(wordForView) has been requested", &context)
      if let newValue {
        filter.view = newValue.value.map { View($0 % viewsPerEpoch, in: $0 / viewsPerEpoch) }
      }
    }
    if filter == self.filter, context.refusal == nil {
      context.showError("the filter already has this setting")
    }
    context.request(.action(.onTab(LadderAction.setFilter(filter))))
  }

  private func updateCheckbox<Value>(_ values: inout Set<Value>, _ value: Value, _ increment: Int?)
  {
    let isOn = increment.map { $0 > 0 } ?? !values.contains(value)
    if isOn { values.insert(value) } else { values.remove(value) }
  }

  /// Returns the new value of the sequence number filter or the view filter.
  ///
  /// A nil `increment` turns the filter on or off. Going below `minimum` also turns it off. If the
  /// value cannot change as requested, this method shows an error and returns nil.
  private func adjustedFilterValue(
    _ current: Int?, _ increment: Int?, _ minimum: Int, _ maximum: Int, _ valuePrefix: String,
    _ missingValueText: String,
    _ context: inout ActionContext
  ) -> NumericFilterValue? {
    guard let increment = increment ?? (current == nil ? 1 : nil) else {
      return NumericFilterValue(value: nil)
    }
    switch current {
    case nil where increment < 0:
      context.showError("this filter is already set to any; → selects a value")
      return nil
    case nil where maximum < minimum:
      context.showError("\(missingValueText) yet")
      return nil
    case nil: return NumericFilterValue(value: minimum)
    case let current? where increment > 0 && current >= maximum:
      context.showError("\(missingValueText) above \(valuePrefix)\(maximum)")
      return nil
    case let current?:
      return NumericFilterValue(value: current + increment < minimum ? nil : current + increment)
    }
  }

  func listContent(in scene: Scene) -> ListContent {
    let allOptions = options(in: scene.world)
    let selectedIndex = min(max(selectedItemIndex, 0), allOptions.count - 1)
    var lines: [ListContent.Line] = []
    var heading: String?
    for (index, option) in allOptions.enumerated() {
      if let newHeading = option.heading, newHeading != heading {
        lines.append(.init(spans: [Span(newHeading, Style(.label, .bold))], itemIndex: nil))
        heading = newHeading
      }
      lines.append(.init(spans: spans(option, in: scene), itemIndex: index))
    }
    return ListContent(
      title: "Filter the Ladder tab", lines: lines, selectedIndex: selectedIndex,
      detail: filterSummaryLines(in: scene),
      keyHints: "Enter: toggle  ← →: change value  Esc: close")
  }

  private func spans(_ option: LadderFilterOption, in scene: Scene) -> [Span] {
    func checkbox(_ isOn: Bool) -> Span { Span(isOn ? "[x] " : "[ ] ", isOn ? .success : .muted) }
    switch option {
    case .everything: return [checkbox(!filter.isActive), Span("everything")]
    case .sequence:
      return [checkbox(filter.sequence != nil)]
        + numericOptionSpans("sequence", filter.sequence?.label ?? "any", in: scene)
    case .view:
      return [checkbox(filter.view != nil)]
        + numericOptionSpans(scene.formatter.terms.view, filter.view?.name ?? "any", in: scene)
    case .kind(let kind):
      let style: Style = if case .message(let kind) = kind { Style(Role(kind)) } else { .plain }
      let abbreviation = if case .message(let kind) = kind { kind.abbreviation } else { "" }
      let width: Int = Message.Kind.all(under: scene.settings).map(\.rawValue.columns).max() ?? 0
      return [
        checkbox(filter.kinds.contains(kind)),
        Span(kind.name.leftAligned(max(width, 11) + 2), style),
        Span(abbreviation, Style(style.role, .bold)),
      ]
    case .node(let node):
      return [checkbox(filter.nodes.contains(node)), Span(node.description)]
    }
  }

  private func numericOptionSpans(_ name: String, _ value: String, in scene: Scene) -> [Span] {
    [
      Span(name.leftAligned(13)), Span("\(value)".leftAligned(8), Style(.key)),
      Span(scene.asciiIfNeeded("← →"), .muted),
    ]
  }

  private func filterSummaryLines(in scene: Scene) -> [[Span]] {
    guard filter.isActive else {
      return [[Span("All rows are shown. Press Enter on an option to show only matching rows.")]]
    }
    let countSuffix = matchCountText.map { ": \($0)" } ?? ""
    return [
      [Span("Only \(filter.text(in: scene.settings.protocol))\(countSuffix).")],
      [Span("A row must match at least one ticked option in each group.", .muted)],
    ]
  }
}

/// The value of a numeric filter option, where nil means any number.
private struct NumericFilterValue {
  let value: Int?
}
