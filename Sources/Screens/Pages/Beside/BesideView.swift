internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What the page Beside knows: the worlds that follow the one that is shown.
struct BesideView {
  var companions: [Companion] = []
  /// The messages of each, for its diagram.
  var logs: [MessageLog] = []
  /// 0 is the world that all other pages show.
  var choice = 0
  /// The chosen world is shown in full.
  var isOpened = false
}

/// What the keys of the page do.
enum BesideAction: PageAction {
  case move(Int), choose(Int)
  case open

  func perform(on model: inout Model) -> Response {
    let count = model.beside.companions.count + 1
    switch self {
    case .move(let distance):
      model.beside.choice = (model.beside.choice + distance + count) % count
    case .choose(let place): model.beside.choice = place
    case .open: model.beside.isOpened.toggle()
    }
    return .none
  }
}

extension Model {
  /// The protocols of the other worlds: those that the page names, or else all others.
  private var others: [ReplicationProtocol] {
    let named = lesson?.script.beside ?? []
    let own = world.settings.protocol
    return named.isEmpty ? ReplicationProtocol.allCases.filter { $0 != own } : named
  }

  /// Whether the page that is played is about several worlds.
  var namesWorldsBeside: Bool { lesson?.script.beside.isEmpty == false }

  /// The same where another world is opened in full, as if that were the one that all pages show.
  var inOpenedWorld: Model? {
    let place = beside.choice - 1
    guard page == .beside, beside.isOpened, beside.companions.indices.contains(place) else {
      return nil
    }
    var model = showing(companion: place)
    model.before = Self.world(before: model.history)
    return model
  }

  /// The model with another protocol's simulation in the place of its own.
  func showing(companion place: Int) -> Model {
    var model: Model = self
    (model.history, model.diagram.log) = (beside.companions[place].history, beside.logs[place])
    (model.before, model.motion) = (nil, nil)
    if replica.index >= model.machineCount { model.replica = ReplicaID(0) }
    return model
  }

  /// The other protocols on the comparison tab that have violated an invariant.
  var violatedProtocols: [ReplicationProtocol] {
    page == .beside && !beside.isOpened
      ? beside.companions.filter { !$0.world.violations.isEmpty }.map(\.protocol) : []
  }

  /// A world that is opened in full is there to be watched: these keys are for the one that all pages show.
  mutating func refuseWhileWatching(_ action: Action) -> Bool {
    guard page == .beside, beside.isOpened, beside.choice > 0 else { return false }
    switch action {
    case .focus, .inspect, .state, .why, .gauges, .compare, .faults, .crash, .restart, .equivocate,
      .silence, .delay, .fire, .members, .drop, .deliver, .hold, .zoom:
      notice = Notice(
        refusal: "this view is read-only; press Esc, then act on all protocols at once")
      return true
    default: return false
    }
  }

  /// The other worlds go to the moment that this one is at.
  mutating func followBeside() {
    guard world.supports(.inspection) else { return beside.companions = [] }
    let base = world.configuration
    let wanted = others.map(base.playing)
    if beside.companions.map(\.configuration) != wanted {
      beside.companions = wanted.map(Companion.init)
      beside.logs = wanted.map { _ in MessageLog() }
    }
    for index in beside.companions.indices {
      let restarts = beside.companions[index].restarts
      beside.companions[index].follow(history)
      if beside.companions[index].restarts != restarts { beside.logs[index] = MessageLog() }
      beside.logs[index].follow(beside.companions[index].history)
    }
  }
}
