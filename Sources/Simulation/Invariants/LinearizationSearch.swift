internal import PBFT

/// An incremental search for a linearization of the client calls on one key of the store.
///
/// The search reads invocations and completions in order, and tracks the states that the key could
/// be in. It applies writes lazily: only when a call completes does it try the possible orders of
/// the writes in progress.
struct LinearizationSearch: Equatable, Sendable {
  /// One operation of a client.
  struct Call: Equatable, Sendable {
    /// The position of the call's invocation in the history, which also identifies the call.
    let position: Int
    let name: RequestName
    let operation: Operation
    /// The last call on the same key that completed before this call was sent.
    let previousCompletedCall: Violation.Call?
    /// Whether the client is still waiting for the call's result.
    var isPending: Bool
    /// The result that the client accepted, or nil if it is unknown.
    ///
    /// A call with an unknown result may have returned anything, or may never have executed.
    var result: String?
    /// The position in the history at which the client accepted the result; `Int.max` until then.
    var completionPosition: Int = .max

    var isRead: Bool { if case .get = operation { true } else { false } }
    /// Whether the call's result will never be known.
    var isResultUnknowable: Bool { !isPending && result == nil }
  }

  /// The result of checking whether a completed call is linearizable.
  ///
  /// `tooManyStates` means that the search gave up.
  enum CompletionResult { case linearizable, notLinearizable, tooManyStates }

  private struct State: Hashable, Sendable {
    /// A key-value store that holds only the key being checked.
    var store: KeyValueStore = KeyValueStore()
    /// The positions of the calls that have taken effect but have not completed, in ascending
    /// order.
    var appliedCallPositions: [Int] = []

    mutating func markApplied(_ position: Int) {
      let index: Int = appliedCallPositions.partitionPoint { $0 >= position }
      if index == appliedCallPositions.count || appliedCallPositions[index] != position {
        appliedCallPositions.insert(position, at: index)
      }
    }
  }

  /// The search gives up if it visits more than about this many states while checking one call.
  static let maxStates: Int = 1_000
  /// The search gives up if it has to track more than this many writes whose results will never be
  /// known.
  static let maxWritesWithoutResult: Int = 64

  /// The position of the next event to examine in the key's history of invocations and completions.
  private(set) var position: Int = 0
  /// The calls in progress at `position` that can still affect the search, in order of completion.
  private(set) var openCalls: [Call] = []
  private var states: Set<State> = [State()]

  /// Advances past the invocation of a call.
  mutating func invoke(_ call: Call) {
    position += 1
    // A read constrains nothing if its result will never be known.
    if call.isRead, call.isResultUnknowable { return }
    openCalls.insert(
      call, at: openCalls.partitionPoint { $0.completionPosition > call.completionPosition })
  }

  /// Checks that the result of a completed call is linearizable, and if so advances to the next
  /// event.
  ///
  /// `callPosition` identifies the call.
  mutating func complete(_ callPosition: Int) -> CompletionResult {
    guard openCalls.count(where: \.isResultUnknowable) <= Self.maxWritesWithoutResult else {
      return .tooManyStates
    }
    var visitedStates: Set<State> = Set(states.map(applyingReads))
    var unexploredStates: [State] = Array(visitedStates)
    var statesAfterCompletion: Set<State> = []
    // A `Set` has no fixed iteration order, but the order affects neither the outcome nor the
    // states reached.
    while var state = unexploredStates.popLast() {
      guard visitedStates.count <= Self.maxStates + openCalls.count else { return .tooManyStates }
      if let index = state.appliedCallPositions.firstIndex(of: callPosition) {
        state.appliedCallPositions.remove(at: index)
        statesAfterCompletion.insert(state)
        continue
      }
      for nextState in successors(of: state) where visitedStates.insert(nextState).inserted {
        unexploredStates.append(nextState)
      }
    }
    guard !statesAfterCompletion.isEmpty else { return .notLinearizable }
    // If a client never receives a write's result, the write would stay in `openCalls` forever.
    // Remove it once it has taken effect in all the remaining states.
    let writesAppliedInAllStates: [Int] = openCalls.filter { call in
      call.isResultUnknowable
        && statesAfterCompletion.allSatisfy { $0.appliedCallPositions.contains(call.position) }
    }.map(\.position)
    states =
      writesAppliedInAllStates.isEmpty
      ? statesAfterCompletion
      : Set(
        statesAfterCompletion.map {
          State(
            store: $0.store,
            appliedCallPositions: $0.appliedCallPositions.filter {
              !writesAppliedInAllStates.contains($0)
            })
        })
    openCalls.removeAll {
      $0.position == callPosition || writesAppliedInAllStates.contains($0.position)
    }
    position += 1
    return .linearizable
  }

  /// Returns the states that can be reached by applying one more write.
  ///
  /// In each new state, the reads that returned the new value are marked as applied too.
  private func successors(of state: State) -> [State] {
    var triedCalls: [Call] = []
    var successors: [State] = []
    for call in openCalls where !call.isRead && !state.appliedCallPositions.contains(call.position)
    {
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

  /// Finds the reads in progress whose result equals the value in `state`, and marks them as
  /// applied.
  ///
  /// A read changes nothing, so applying it as early as possible is safe.
  private func applyingReads(_ state: State) -> State {
    var state: State = state
    let value: String = state.store.entries.first?.value ?? KeyValueStore.missingKeyResult
    for call in openCalls where call.isRead && call.result == value {
      state.markApplied(call.position)
    }
    return state
  }
}
