internal import Platform

/// Benchmarks that run the whole program in a pseudo-terminal.
extension Bench {
  /// Measures the median time from process start to the first complete frame, in milliseconds.
  func measureStartUp(_ name: String) throws {
    guard isSelected(name) else { return }
    #if os(Linux)
      var startUpMilliseconds: [Double] = []
      for _ in 0..<11 {
        let scratch = try ScratchFolder()
        guard
          let terminal = PseudoTerminal([], columns: 200, rows: 60, state: scratch.path),
          terminal.read(for: .seconds(10), until: Self.endOfFrameText)
        else { return reportNotMeasured(name, "no frame came") }
        startUpMilliseconds.append(Self.seconds(since: terminal.launchTime) * 1_000)
        terminal.terminate()
      }
      Self.print(
        name, medianOf: startUpMilliseconds, "ms",
        extraFields: "\"starts\":\(startUpMilliseconds.count)")
    #else
      reportNotMeasured(name, "only on Linux")
    #endif
  }

  /// Measures the program's CPU use over five seconds, first with the simulation paused and then
  /// with it running.
  ///
  /// The simulation runs under load at normal speed and 30 frames per second, and is measured on
  /// the Cluster, Network and Diagram tabs.
  func measureCPUUse(_ name: String) throws {
    guard isSelected(name) else { return }
    #if os(Linux)
      let scratch = try ScratchFolder()
      guard let terminal = PseudoTerminal([], columns: 200, rows: 60, state: scratch.path),
        terminal.read(for: .seconds(10), until: Self.endOfFrameText)
      else { return reportNotMeasured(name, "no frame came") }
      // Wait for start-up work to finish.
      terminal.read(for: .seconds(1))
      guard let idleCPUSeconds = measureCPUSeconds(of: terminal) else {
        return reportNotMeasured(name, "no times in /proc")
      }
      Self.print(name, idleCPUSeconds * 1_000, "ms", extraFields: "\"seconds\":5")
      terminal.type("a.")
      for (key, tabSuffix) in [("", ""), ("N", "-network"), ("D", "-diagram")] {
        terminal.type(key)
        terminal.read(for: .seconds(1))
        guard let runningCPUSeconds = measureCPUSeconds(of: terminal) else {
          return reportNotMeasured(name, "no times in /proc")
        }
        Self.print(
          "\(name)-running\(tabSuffix)", runningCPUSeconds / 5 * 100, "% of a core",
          extraFields: "\"seconds\":5")
      }
    #else
      reportNotMeasured(name, "only on Linux")
    #endif
  }

  #if os(Linux)
    /// The last word drawn on the screen.
    ///
    /// Once it appears in the output, the frame is complete.
    private static let endOfFrameText = "quit"

    /// Waits five seconds, and returns the CPU time that the program used meanwhile, in seconds.
    private func measureCPUSeconds(of terminal: PseudoTerminal) -> Double? {
      guard let cpuTimeBefore = terminal.processorTime else { return nil }
      terminal.read(for: .seconds(5))
      guard let cpuTimeAfter = terminal.processorTime else { return nil }
      return (cpuTimeAfter - cpuTimeBefore) / .seconds(1)
    }
  #endif

  private func reportNotMeasured(_ name: String, _ reason: String) {
    try? LineWriter.print(text: "{\"figure\":\"\(name)\",\"unit\":\"not measured: \(reason)\"}")
  }
}
