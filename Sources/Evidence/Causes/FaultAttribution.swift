/// What replays without some faults have shown.
package struct FaultAttribution: Sendable {
  /// Faults that are enough for a result, and of which none can be left out.
  package struct SufficientSet: Sendable {
    package let faults: [FaultID]
    /// The result with only these faults.
    package let result: RunResult
    /// Whether other seeds also show them to be enough and needed; nil if that has not been tested.
    package internal(set) var isConfirmed: Bool?
  }

  package struct Influence: Sendable {
    package let fault: FaultID
    package let effect: FaultEffect
    /// The result without this fault and those that have no effect.
    package let resultWithout: RunResult
    /// Whether other seeds show the same effect.
    package var isConfirmed: Bool = true
  }

  /// The faults that give the same ending, violated invariant and presence of a view change.
  package let named: SufficientSet
  /// Those of them that a stall or a violation needs; the others decide only whether the view changes.
  package internal(set) var decisive: SufficientSet
  /// The result of the named faults without each of them, in their order.
  package let resultsWithoutEach: [RunResult]
  package let withoutFaults: RunResult
  /// Other faults that do what the decisive ones do.
  package internal(set) var alternatives: [SufficientSet] = []
  /// The decisive faults without which other seeds give the result just as often.
  package internal(set) var neededOnlyForTiming: [FaultID] = []
  /// The decisive faults of a violation that happens even if their replicas follow the protocol.
  var passive: [FaultID] = []
  /// The faults that are not named, as far as they were tested before the limit.
  package internal(set) var influences: [Influence] = []

  /// Returns whether the fault belongs to a set that would do in place of the decisive one.
  package func isAlternative(_ fault: FaultID) -> Bool {
    alternatives.contains { $0.faults.contains(fault) }
  }

  /// Returns the result of the replay that has tested a fault.
  package func result(without fault: FaultID) -> RunResult? {
    named.faults.firstIndex(of: fault).map { resultsWithoutEach[$0] }
      ?? influences.first { $0.fault == fault }?.resultWithout
  }

  package func effect(of fault: FaultID) -> FaultEffect? {
    influences.first { $0.fault == fault }?.effect
  }
}
