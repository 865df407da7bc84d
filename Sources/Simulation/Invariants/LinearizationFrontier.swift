internal import PBFT

/// The possible states of one key in the store, over all linearizations of the client calls
/// examined so far.
///
/// Each write is applied as late as possible: either when it completes, or just before a concurrent
/// call that completes first.
struct LinearizationFrontier: Equatable, Sendable {
  /// One operation of a client.
  struct Call: Equatable, Sendable {
    /// The position of the call's invocation in the history, which also identifies the call.
    let position: Int
    let name: RequestName
    let operation: Operation
    /// The last call on the same key that completed before this call was sent.
    let predecessor: Violation.Call?
    /// Whether the client is still waiting for the call's result.
    var isPending: Bool
    /// The accepted result.
    ///
    /// While it is nil, the call may take effect with any result, or not at all.
    var result: String?
    /// The position in the history at which the call's result was accepted.
    var acceptancePosition: Int = .max

    var isRead: Bool { if case .get = operation { true } else { false } }
    /// Whether the call's result will never be known.
    var isUnobserved: Bool { !isPending && result == nil }
  }

  /// The outcome of searching for an order of the calls that produces a client's accepted result:
  /// found, impossible, or too many states to search.
  enum Outcome { case explained, unexplained, tooManyStates }

  private struct State: Hashable, Sendable {
    /// A store that holds only this key.
    var store: KeyValueStore = KeyValueStore()
    /// The positions of the calls that have taken effect but have not completed, in ascending
    /// order.
    var appliedPositions: [Int] = []

    mutating func markApplied(_ position: Int) {
      let index: Int = appliedPositions.partitionPoint { $0 >= position }
      if index == appliedPositions.count || appliedPositions[index] != position {
        appliedPositions.insert(position, at: index)
      }
    }
  }

  /// The maximum number of states to visit when checking one result.
  ///
  /// Each unfinished call raises this limit by one.
  static let maxStates: Int = 1_000
  /// The maximum number of writes that may still take effect but whose results will never be known.
  static let maxUnobservedWrites: Int = 64

  /// The position, in the key's history, of the next invocation or acceptance to examine.
  private(set) var position: Int = 0
  /// The calls that have been invoked but not completed at this position, in order of completion.
  private(set) var openCalls: [Call] = []
  private var states: Set<State> = [State()]

  /// Advances past the invocation of a call.
  mutating func invoke(_ call: Call) {
    position += 1
    // A read constrains nothing if its result will never be known.
    if call.isRead, call.isUnobserved { return }
    openCalls.insert(
      call, at: openCalls.partitionPoint { $0.acceptancePosition > call.acceptancePosition })
  }

  /// Advances past the completion of the call that was invoked at `callPosition`.
  ///
  /// The set of possible states changes only if the outcome is `.explained`.
  mutating func complete(_ callPosition: Int) -> Outcome {
    guard openCalls.count(where: \.isUnobserved) <= Self.maxUnobservedWrites else {
      return .tooManyStates
    }
    var visitedStates: Set<State> = Set(states.map(applyingReads))
    var unexploredStates: [State] = Array(visitedStates)
    var reachedStates: Set<State> = []
    // A `Set` has no fixed iteration order, but the order affects neither the outcome nor the
    // states reached.
    while var state = unexploredStates.popLast() {
      guard visitedStates.count <= Self.maxStates + openCalls.count else { return .tooManyStates }
      if let index = state.appliedPositions.firstIndex(of: callPosition) {
        state.appliedPositions.remove(at: index)
        reachedStates.insert(state)
        continue
      }
      for nextState in successors(of: state) where visitedStates.insert(nextState).inserted {
        unexploredStates.append(nextState)
      }
    }
    guard !reachedStates.isEmpty else { return .unexplained }
    // Stop tracking a write without a result once it has taken effect in every possible state.
    let settledWrites: [Int] = openCalls.filter { call in
      call.isUnobserved && reachedStates.allSatisfy { $0.appliedPositions.contains(call.position) }
    }.map(\.position)
    states =
      settledWrites.isEmpty
      ? reachedStates
      : Set(
        reachedStates.map {
          State(
            store: $0.store,
            appliedPositions: $0.appliedPositions.filter { !settledWrites.contains($0) })
        })
    openCalls.removeAll { $0.position == callPosition || settledWrites.contains($0.position) }
    position += 1
    return .explained
  }

  /// Returns the states reachable by applying one more write.
  private func successors(of state: State) -> [State] {
    var triedCalls: [Call] = []
    var successors: [State] = []
    for call in openCalls where !call.isRead && !state.appliedPositions.contains(call.position) {
      var nextState: State = state
      let result: String = nextState.store.execute(call.operation)
      // Calls with the same operation and result are interchangeable, so try only the one that
      // completes first.
      guard call.result == nil || call.result == result,
        !triedCalls.contains(where: { $0.operation == call.operation && $0.result == call.result })
      else { continue }
      triedCalls.append(call)
      nextState.markApplied(call.position)
      successors.append(applyingReads(nextState))
    }
    return successors
  }

  /// Marks as applied each read that returned the key's current value.
  ///
  /// A read changes nothing, so it can be applied as early as possible.
  private func applyingReads(_ state: State) -> State {
    var state: State = state
    let value: String = state.store.entries.first?.value ?? KeyValueStore.missingKeyResult
    for call in openCalls where call.isRead && call.result == value {
      state.markApplied(call.position)
    }
    return state
  }
}
