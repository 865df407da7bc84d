internal import Dispatch

/// The totals of a search, to which the outcomes of its numbered units of work are added in order.
protocol SearchTotals: Sendable {
  associatedtype Outcome: Sendable

  /// Whether no unit after this one is needed.
  static func endsSearch(_ outcome: Outcome) -> Bool

  mutating func take(_ outcome: Outcome)
}

extension SearchTotals {
  /// Does units of work in parallel, with the same result as doing them one after the other.
  ///
  /// - Parameters:
  ///   - units: The numbers of the units, in order.
  ///   - jobs: How many units may be in progress at once.
  ///   - isOver: Asked before each unit and during it, by one job at a time.
  ///   - work: Does one unit. It should give up when its second argument returns true.
  mutating func run(
    _ units: StrideTo<Int>, jobs: Int, until isOver: @escaping (Self) -> Bool,
    work: @Sendable (_ unit: Int, _ isNeedless: () -> Bool) -> Outcome
  ) {
    let queue: OrderedJobs<Self> = OrderedJobs(units, self, isOver)
    DispatchQueue.concurrentPerform(iterations: jobs) { _ in
      while let (place, unit) = queue.begin() {
        queue.end(place, work(unit) { queue.isNeedless(place) })
      }
    }
    self = queue.result
  }
}

/// Hands out units of work, and puts outcomes that arrive in any order back in the order of the units.
///
/// All state is accessed on one serial queue, so several jobs can share it.
private final class OrderedJobs<Totals: SearchTotals>: @unchecked Sendable {
  private let lock: DispatchQueue = DispatchQueue(label: "ordered jobs")
  private var units: StrideToIterator<Int>
  private var totals: Totals
  private let isOver: (Totals) -> Bool
  /// How many units have been handed out, and how many outcomes have been added to the totals.
  private var (begun, taken): (Int, Int) = (0, 0)
  /// The outcomes that arrived before an earlier one, by their place in the order.
  private var early: [Int: Totals.Outcome] = [:]
  /// The place of the earliest outcome so far that ends the search.
  private var last: Int = .max

  init(_ units: StrideTo<Int>, _ totals: Totals, _ isOver: @escaping (Totals) -> Bool) {
    self.units = units.makeIterator()
    self.totals = totals
    self.isOver = isOver
  }

  var result: Totals { lock.sync { totals } }

  /// The next unit and its place in the order; nil if no more is needed.
  func begin() -> (place: Int, unit: Int)? {
    lock.sync {
      guard last == .max, !isOver(totals), let unit = units.next() else { return nil }
      begun += 1
      return (begun - 1, unit)
    }
  }

  /// Whether the time is up, or an earlier unit has ended the search.
  func isNeedless(_ place: Int) -> Bool { lock.sync { place > last || isOver(totals) } }

  func end(_ place: Int, _ outcome: Totals.Outcome) {
    lock.sync {
      if Totals.endsSearch(outcome) { last = min(place, last) }
      early[place] = outcome
      while taken <= last, let outcome = early.removeValue(forKey: taken) {
        totals.take(outcome)
        taken += 1
      }
    }
  }
}
