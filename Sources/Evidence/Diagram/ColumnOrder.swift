internal import PBFT

/// Orders the arrows in one column of a diagram, so that none leaves before its cause arrives.
///
/// For example, a backup forwards a REQUEST, or joins a view change with its own VIEW-CHANGE.
struct ColumnOrder {
  /// The part of the column, from 0 to 1, of each arrow that does not fill it, by message ID.
  private(set) var parts: [Int: ClosedRange<Double>] = [:]

  /// Orders the messages as of `step`; `records` are in the order in which they were sent.
  init(_ records: [MessageDiagramLog.Record], at step: Int) {
    let arrivalSteps: [Int] = records.map { record in
      record.states.first { $0.step <= step && $0.status.hasArrived }?.step ?? .max
    }
    let stepsWithArrival: Set<Int> = Set(arrivalSteps)
    var starts: [Int] = Array(repeating: 0, count: records.count)
    var ends: [Int] = Array(repeating: .max, count: records.count)
    for (index, record) in records.enumerated() where stepsWithArrival.contains(record.step) {
      let causes: [Int] = (0..<index).filter {
        arrivalSteps[$0] <= record.step && records[$0].to == record.from
      }
      starts[index] = causes.map { starts[$0] + 1 }.max() ?? 0
      for cause in causes { ends[cause] = min(ends[cause], starts[index]) }
    }
    guard let lastStart = starts.max(), lastStart > 0 else { return }
    let partCount: Double = Double(lastStart + 1)
    for (index, record) in records.enumerated() {
      parts[record.id] = Double(starts[index]) / partCount...min(Double(ends[index]) / partCount, 1)
    }
  }
}
