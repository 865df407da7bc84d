/// The state of every tab.
struct Tabs: Sendable {
  private var states: [Tab: any TabDefinition] = [:]

  subscript(tab: Tab) -> any TabDefinition {
    get { states[tab] ?? tab.definition.init() }
    _modify { yield &states[tab, default: tab.definition.init()] }
  }

  subscript<Owner: TabDefinition>(owner: Owner.Type) -> Owner {
    get { states[Tab(owner)] as? Owner ?? Owner() }
    _modify {
      // Take the state out of the dictionary first, so that mutating the state does not copy its
      // caches.
      var state: Owner = states.removeValue(forKey: Tab(owner)) as? Owner ?? Owner()
      defer { states[Tab(owner)] = state }
      yield &state
    }
  }
}
