internal import Dispatch
internal import Simulation

/// The accumulated result of a search.
///
/// The search is split into numbered units of work, whose outcomes are recorded in numerical order.
package protocol SearchAccumulator: Sendable {
  associatedtype UnitResult: Sendable

  /// Whether `outcome` makes all later units of work unnecessary.
  static func endsSearch(_ outcome: UnitResult) -> Bool

  mutating func record(_ outcome: UnitResult)
}

extension SearchAccumulator {
  /// Runs units of work in parallel, and records their outcomes in the order of the units.
  ///
  /// - Parameters:
  ///   - units: The numbers of the units, in order.
  ///   - jobs: How many units may be in progress at once.
  ///   - isOver: Returns true to stop the search. It is never called concurrently.
  ///   - work: Runs one unit. It should stop when its `isCancelled` argument returns true.
  package mutating func run(
    _ units: StrideTo<Int>, jobs: Int, until isOver: @escaping (Self) -> Bool,
    work: @Sendable (_ unit: Int, _ isCancelled: () -> Bool) -> UnitResult
  ) {
    let queue: OrderedWorkQueue<Self> = OrderedWorkQueue(units, self, isOver)
    DispatchQueue.concurrentPerform(iterations: jobs) { _ in
      withLargeStack {
        while let (position, unit) = queue.beginNextUnit() {
          queue.finishUnit(position, work(unit) { queue.isCancelled(position) })
        }
      }
    }
    self = queue.result
  }
}

/// Hands out units of work to parallel jobs, and records their outcomes in the original order of
/// the units.
///
/// The class is thread-safe, because all its state is accessed on one serial queue.
private final class OrderedWorkQueue<Accumulator: SearchAccumulator>: @unchecked Sendable {
  private let serialQueue: DispatchQueue = DispatchQueue(label: "ordered jobs")
  private var remainingWorkUnits: StrideToIterator<Int>
  private var accumulator: Accumulator
  private let shouldStop: (Accumulator) -> Bool
  /// The number of work units that have been started, and the number whose outcomes have been
  /// recorded.
  private var (startedCount, recordedCount): (Int, Int) = (0, 0)
  /// The outcomes that are waiting for an earlier unit to finish, keyed by their unit's position.
  private var pendingOutcomes: [Int: Accumulator.UnitResult] = [:]
  /// The queue position of the earliest work unit whose outcome ends the search; `Int.max` until
  /// such a unit is found.
  private var lastNeededPosition: Int = .max

  init(
    _ remainingWorkUnits: StrideTo<Int>, _ accumulator: Accumulator,
    _ shouldStop: @escaping (Accumulator) -> Bool
  ) {
    self.remainingWorkUnits = remainingWorkUnits.makeIterator()
    self.accumulator = accumulator
    self.shouldStop = shouldStop
  }

  var result: Accumulator { serialQueue.sync { accumulator } }

  /// Returns the next unit of work and its position, or nil if no more units are needed.
  func beginNextUnit() -> (position: Int, unit: Int)? {
    serialQueue.sync {
      guard lastNeededPosition == .max, !shouldStop(accumulator),
        let unit = remainingWorkUnits.next()
      else { return nil }
      startedCount += 1
      return (startedCount - 1, unit)
    }
  }

  /// Returns whether the work unit at `position` should stop, because an earlier unit has ended the
  /// search or `shouldStop` returns true.
  func isCancelled(_ position: Int) -> Bool {
    serialQueue.sync { position > lastNeededPosition || shouldStop(accumulator) }
  }

  func finishUnit(_ position: Int, _ outcome: Accumulator.UnitResult) {
    serialQueue.sync {
      if Accumulator.endsSearch(outcome) { lastNeededPosition = min(position, lastNeededPosition) }
      pendingOutcomes[position] = outcome
      while recordedCount <= lastNeededPosition,
        let outcome = pendingOutcomes.removeValue(forKey: recordedCount)
      {
        accumulator.record(outcome)
        recordedCount += 1
      }
    }
  }
}
