internal import Dispatch
internal import Language
internal import PBFT
internal import Platform
internal import Simulation

/// Shows progress on stderr, if that is a terminal, once the program has worked for two seconds.
///
/// A timer draws the line, so it also appears for work that reports no details.
final class ProgressLine: @unchecked Sendable {
  enum Style {
    /// One line that is redrawn in place.
    case inPlace
    /// A new line now and then, which a screen reader can speak.
    case spoken
  }

  private static let shared: ProgressLine? = isatty(STDERR_FILENO) == 1 ? ProgressLine() : nil
  private static let ticksPerSecond: Int = 4
  private static let delayInTicks: Int = 2 * ticksPerSecond
  private static let ticksBetweenSpokenLines: Int = 4 * ticksPerSecond

  /// The serial queue that guards all other properties.
  private let queue: DispatchQueue = DispatchQueue(label: "progress")
  private var timer: (any DispatchSourceTimer)?
  private var lastProcessorTime: clock_t = 0
  /// The number of ticks for which the program has worked without a pause.
  private var busyTicks: Int = 0
  private var lastReport: (text: String, tick: Int)?
  private var drawnColumns: Int = 0

  /// Runs `body` with progress enabled.
  static func showing<Value, Failure>(_ style: Style, during body: () throws(Failure) -> Value)
    throws(Failure) -> Value
  {
    shared?.start(style)
    defer { shared?.stop() }
    return try body()
  }

  /// Says what the program is doing, in ASCII; `text` is evaluated only a few times a second.
  static func report(_ text: @autoclosure () -> String) {
    guard let shared else { return }
    shared.queue.sync {
      if shared.lastReport?.tick != shared.busyTicks {
        shared.lastReport = (text(), shared.busyTicks)
      }
    }
  }

  @Sendable static func report(step: Int) {
    report("running: step \(step.withThousandsSeparators)")
  }

  static func report(_ line: Scenario.Line, _ events: [TraceEvent]) {
    guard shared != nil, let event = events.last else { return }
    report(
      "running line \(line.number): step \(event.step.withThousandsSeparators), "
        + "simulated time \((event.time.microseconds / 1_000_000).withThousandsSeparators) s")
  }

  /// Erases the line while `write` writes to a descriptor whose output may reach the terminal.
  static func hiding<Value>(whileWritingTo descriptor: Int32, _ write: () -> Value) -> Value {
    var status: stat = stat()
    guard let shared, fstat(descriptor, &status) == 0, status.st_mode & S_IFMT != S_IFREG else {
      return write()
    }
    return shared.queue.sync {
      shared.draw("")
      return write()
    }
  }

  private func start(_ style: Style) {
    queue.sync {
      (busyTicks, lastReport) = (0, nil)
      let interval: DispatchTimeInterval = .milliseconds(1_000 / Self.ticksPerSecond)
      timer = DispatchSource.makeTimerSource(queue: queue)
      timer?.schedule(deadline: .now() + interval, repeating: interval)
      timer?.setEventHandler { self.tick(style) }
      timer?.resume()
    }
  }

  private func stop() {
    queue.sync {
      timer?.cancel()
      timer = nil
      draw("")
    }
  }

  private func tick(_ style: Style) {
    // A program that uses under a millisecond of processor time in a tick is waiting for input.
    let processorTime: clock_t = clock()
    busyTicks = processorTime - lastProcessorTime > 1_000 ? busyTicks + 1 : 0
    lastProcessorTime = processorTime
    let isInBackground: Bool = ![-1, getpgrp()].contains(tcgetpgrp(STDERR_FILENO))
    guard !isInBackground else { return }
    guard busyTicks >= Self.delayInTicks else { return draw("") }
    let activity: String =
      lastReport.flatMap { busyTicks - $0.tick <= Self.delayInTicks ? $0.text : nil } ?? "working"
    switch style {
    case .inPlace: draw("[\(busyTicks / Self.ticksPerSecond) s] \(activity)")
    case .spoken:
      guard (busyTicks - Self.delayInTicks).isMultiple(of: Self.ticksBetweenSpokenLines) else {
        return
      }
      send("\(activity); Ctrl-C stops\n")
    }
  }

  /// Replaces the line without escape sequences, so that it works on any terminal.
  private func draw(_ text: String) {
    guard drawnColumns > 0 || !text.isEmpty else { return }
    let width: Int = StandardStreams.terminalWidth(of: STDERR_FILENO) ?? 80
    let line: String = String(text.prefix(width - 1))
    send("\r" + line.padded(drawnColumns) + (line.isEmpty ? "\r" : ""))
    drawnColumns = line.count
  }

  private func send(_ text: String) { _ = Platform.write(STDERR_FILENO, text, text.utf8.count) }
}
