internal import PBFT

/// Checks incrementally that the clients' operations on one key of the key-value store are
/// linearizable.
///
/// The checker searches for an order of the operations that explains their results.
///
/// A write with a known result usually fits only one place in that order, but a write that still
/// awaits its result could fit anywhere. To avoid an exponential search, the checker considers only
/// a few such pending operations at a time. When one of them gets its result, the checker repeats
/// the search from that operation's invocation.
///
/// Each part of the history is searched again at most once per operation that overlaps it, so the
/// running time is linear in the length of the history.
struct KeyLinearizabilityChecker: Equatable, Sendable {
  enum Status: Equatable, Sendable {
    case checking
    /// The search is paused because too many orders of the operations are possible.
    ///
    /// The result of a pending operation may rule some of them out.
    case blocked
    /// The search has given up, because too many orders of the operations are possible and no
    /// pending result could rule any out.
    case abandoned
    case violated
  }

  private enum Event: Equatable, Sendable {
    case invocation(LinearizationSearch.Call)
    /// A client accepted the result of the call that was invoked at the given position in the
    /// history.
    case resultAccepted(of: Int)
  }

  /// The maximum number of writes with pending results that the linearization search considers at
  /// once.
  static let maxPendingWrites: Int = 4
  /// The search's limit on concurrent calls.
  ///
  /// Once the limit is reached, the search waits for a call's result before considering that call.
  static let maxConcurrentCalls: Int = 16

  let key: String
  private(set) var status: Status = .checking
  /// The invocations and accepted results, in order.
  ///
  /// Old events are discarded, so `events[0]` is at `firstEventPosition` in the full history.
  private var events: ChunkedList<Event> = ChunkedList()
  private var firstEventPosition: Int = 0
  /// The position of each invocation whose result is awaited.
  private var pendingInvocationPositions: [RequestName: Int] = [:]
  /// Saved copies of `searchState`, oldest first.
  ///
  /// A copy is saved whenever the search moves past a call that still awaits its result. When the
  /// result arrives, the search restarts from that copy.
  private var savedSearchStates: [LinearizationSearch] = []
  private var searchState: LinearizationSearch = LinearizationSearch()
  /// The most recent call whose result a client accepted.
  private var lastAcceptedCall: Violation.Call?
  private var lastAcceptancePosition: Int = -1

  init(key: String) { self.key = key }

  var eventCount: Int { events.count }

  /// The number of accepted results that the search has not checked yet; 0 once the search has
  /// ended.
  var uncheckedResultCount: Int {
    guard isSearchActive else { return 0 }
    return events[(searchState.position - firstEventPosition)...].count {
      if case .resultAccepted = $0 { true } else { false }
    }
  }

  private var isSearchActive: Bool { status == .checking || status == .blocked }
  private var endPosition: Int { firstEventPosition + events.count }

  /// Records that a client has invoked an operation, whose result will later be passed to
  /// `recordResult(_:for:)`.
  mutating func recordInvocation(_ operation: Operation, as name: RequestName) {
    guard isSearchActive else { return }
    pendingInvocationPositions[name] = endPosition
    append(operation, name, isPending: true)
  }

  /// Adds an operation whose result will never be known.
  mutating func recordInvocationWithoutResult(_ operation: Operation, as name: RequestName) {
    if isSearchActive { append(operation, name, isPending: false) }
  }

  private mutating func append(_ operation: Operation, _ name: RequestName, isPending: Bool) {
    events.append(
      .invocation(
        LinearizationSearch.Call(
          position: endPosition, name: name, operation: operation,
          previousCompletedCall: lastAcceptedCall,
          isPending: isPending)))
  }

  /// Records the result of a pending operation; a nil result means that it will never be known.
  ///
  /// If the search then finds that the history is not linearizable, returns a call whose result
  /// fits no order of the operations.
  mutating func recordResult(_ result: String?, for name: RequestName) -> LinearizationSearch
    .Call?
  {
    guard let position = pendingInvocationPositions.removeValue(forKey: name),
      case .invocation(var call) = events[position - firstEventPosition]
    else { return nil }
    let isOnlyUncheckedResult: Bool = lastAcceptancePosition < searchState.position && result != nil
    call.isPending = false
    if let result {
      (call.result, call.completionPosition) = (result, endPosition)
      lastAcceptedCall = Violation.Call(request: name, operation: call.operation, result: result)
      lastAcceptancePosition = endPosition
      events.append(.resultAccepted(of: position))
    }
    events[position - firstEventPosition] = .invocation(call)
    if let index = savedSearchStates.firstIndex(where: { $0.position == position }) {
      searchState = savedSearchStates[index]
      savedSearchStates.removeSubrange(index...)
      status = .checking
    }
    guard let nonLinearizableCall = search() else { return nil }
    endSearch(as: .violated)
    // If all earlier results have passed the check, blame the call whose result has just arrived.
    return isOnlyUncheckedResult ? call : nonLinearizableCall
  }

  /// Advances the search as far as the limits allow; returns a call whose result no linearization
  /// explains, if it finds one.
  private mutating func search() -> LinearizationSearch.Call? {
    while status == .checking, searchState.position < endPosition {
      switch events[searchState.position - firstEventPosition] {
      case .invocation(let call):
        if call.isPending {
          guard mayAdvance(past: call) else { return nil }
          savedSearchStates.append(searchState)
        }
        searchState.invoke(call)
      case .resultAccepted(let position):
        switch searchState.complete(position) {
        case .linearizable: discardUnneededEvents()
        case .notLinearizable: return searchState.openCalls.first { $0.position == position }
        case .tooManyStates:
          if savedSearchStates.isEmpty { endSearch(as: .abandoned) } else { status = .blocked }
        }
      }
    }
    return nil
  }

  private func mayAdvance(past call: LinearizationSearch.Call) -> Bool {
    searchState.openCalls.count < Self.maxConcurrentCalls
      && (call.isRead
        || searchState.openCalls.count { $0.isPending && !$0.isRead } < Self.maxPendingWrites)
  }

  /// Discards the events that the search will never revisit, once they make up at least half of the
  /// list.
  private mutating func discardUnneededEvents() {
    let firstNeededPosition: Int = savedSearchStates.first?.position ?? searchState.position
    guard 2 * (firstNeededPosition - firstEventPosition) >= events.count else { return }
    events = ChunkedList(events[(firstNeededPosition - firstEventPosition)...])
    firstEventPosition = firstNeededPosition
  }

  private mutating func endSearch(as status: Status) {
    self = KeyLinearizabilityChecker(key: key)
    self.status = status
  }
}
