/// The height of each replica's row in the log grid.
struct LogRowSize: Equatable {
  /// The distance from one replica's row to the next.
  let pitch: Int

  static let oneLine: LogRowSize = LogRowSize(pitch: 1)

  /// From a pitch of three, a blank line separates the replicas.
  var cellHeight: Int { pitch > 2 ? pitch - 1 : pitch }
  /// Whether there is room for votes and timers.
  var isTall: Bool { pitch > 1 }

  /// Returns the rows of a grid with this many logs, including its heading.
  func gridRows(logCount: Int) -> Int { 1 + (logCount - 1) * pitch + cellHeight }

  /// Returns the largest size, up to `maxPitch`, whose grid fits into `rows`; else one line.
  static func largest(logCount: Int, rows: Int, maxPitch: Int) -> LogRowSize {
    (1...maxPitch).map { LogRowSize(pitch: $0) }.last { $0.gridRows(logCount: logCount) <= rows }
      ?? oneLine
  }
}
