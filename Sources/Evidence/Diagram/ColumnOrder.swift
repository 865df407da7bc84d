internal import PBFT

/// Orders the arrows in one column of a diagram, so that none leaves before its cause arrives.
///
/// For example, a backup forwards a REQUEST, or joins a view change with its own VIEW-CHANGE.
struct ColumnOrder {
  typealias Record = MessageDiagramLog.Record

  /// Where arrows start and end, from 0 to 1 and by message ID, unless they fill the column.
  private(set) var starts: [Int: Double] = [:]
  private(set) var ends: [Int: Double] = [:]

  /// The distance from the start of a node's message to the end of one that it has overtaken.
  private static let smallestDistance: Double = 0.01

  /// Orders the messages as of `step`.
  ///
  /// - Parameters:
  ///   - records: The messages that start in the column, in the order in which they were sent.
  ///   - overtaken: Messages of earlier columns that arrive after their recipient has sent here.
  ///   - step: The current step.
  init(_ records: [Record], overtaken: [Record], at step: Int) {
    func arrivalStep(_ record: Record) -> Int { record.arrival(by: step)?.step ?? .max }
    let arrivalSteps: [Int] = records.map(arrivalStep)
    let stepsWithArrival: Set<Int> = Set(arrivalSteps + overtaken.map(arrivalStep))
    var startSlots: [Int] = Array(repeating: 0, count: records.count)
    var endSlots: [Int] = Array(repeating: .max, count: records.count)
    func slotOfLastSend(beforeArrivalOf record: Record) -> Int {
      let arrival: Int = arrivalStep(record)
      let earlierSends: [Int] = records.indices.filter {
        records[$0].step < arrival && records[$0].from == record.to
      }
      return earlierSends.map { startSlots[$0] }.max() ?? 0
    }
    for (index, record) in records.enumerated() where stepsWithArrival.contains(record.step) {
      let causes: [Int] = (0..<index).filter {
        arrivalSteps[$0] <= record.step && records[$0].to == record.from
      }
      let overtakenCauses: [Record] = overtaken.filter {
        $0.to == record.from && arrivalStep($0) <= record.step
      }
      let slotsOfCauses: [Int] = causes.map { startSlots[$0] } + overtakenCauses.map(slotOfLastSend)
      startSlots[index] = slotsOfCauses.max().map { $0 + 1 } ?? 0
      for cause in causes { endSlots[cause] = min(endSlots[cause], startSlots[index]) }
    }
    let slotCount: Double = Double((startSlots.max() ?? 0) + 1)
    for record in overtaken {
      let slot: Int = slotOfLastSend(beforeArrivalOf: record)
      ends[record.id] = Double(slot) / slotCount + Self.smallestDistance
    }
    guard slotCount > 1 else { return }
    for (index, record) in records.enumerated() {
      starts[record.id] = Double(startSlots[index]) / slotCount
      if endSlots[index] != .max { ends[record.id] = Double(endSlots[index]) / slotCount }
    }
  }
}
