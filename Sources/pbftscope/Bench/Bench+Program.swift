internal import Platform

/// Benchmarks that run the whole program in a pseudo-terminal.
extension Bench {
  /// Measures the median time from process start until the first key has acted, in milliseconds.
  ///
  /// The key is pressed as soon as the first frame is complete. Where the system reports it, the CPU
  /// time from then until the key has acted is printed too.
  func measureStartUp(_ name: String, key: String, until response: String) throws {
    guard begins(name) else { return }
    var (frameTimes, keyTimes, cpuTimes): ([Double], [Double], [Double]) = ([], [], [])
    for _ in 0..<11 {
      let scratch = try ScratchFolder()
      guard
        let terminal = PseudoTerminal([], columns: 200, rows: 60, state: scratch.path),
        terminal.read(for: .seconds(10), until: Self.endOfFrameText)
      else { return reportNotMeasured(name, "no frame came") }
      frameTimes.append(Self.seconds(since: terminal.launchTime) * 1_000)
      let cpuTimeBefore: Duration = terminal.processorTime ?? .zero
      terminal.type(key)
      guard terminal.read(for: .seconds(10), until: response) else {
        return reportNotMeasured(name, "the key did not act")
      }
      keyTimes.append(Self.seconds(since: terminal.launchTime) * 1_000)
      if let time = terminal.processorTime {
        cpuTimes.append((time - cpuTimeBefore) / .milliseconds(1))
      }
      terminal.terminate()
    }
    let cpuField: String =
      cpuTimes.isEmpty ? "" : ",\"keyCPU\":\(Self.rounded(Self.median(cpuTimes)))"
    Self.print(
      name, medianOf: keyTimes, "ms",
      extraFields:
        "\"starts\":\(keyTimes.count),\"firstFrame\":\(Self.rounded(Self.median(frameTimes)))\(cpuField)"
    )
  }

  /// Measures the milliseconds until a character that is typed into the What if menu is on the screen.
  ///
  /// It types ten characters a second. The mean CPU time of a character includes its search.
  func measureTyping(_ name: String) throws {
    guard begins(name) else { return }
    let questions = [
      "the primary picks a huge sequence number",
      "a backup hides a prepared request in its view-change",
      "R2 is slow and the primary crashes after R1 has prepared", "lose commit from r1 to r3 once",
    ]
    let cursor = "_"
    var echoTimes: [Double] = []
    var cpuTime: Duration = .zero
    for question in questions {
      let scratch = try ScratchFolder()
      guard let terminal = PseudoTerminal([], columns: 80, rows: 24, state: scratch.path),
        terminal.read(for: .seconds(10), until: Self.endOfFrameText)
      else { return reportNotMeasured(name, "no frame came") }
      terminal.type("b")
      terminal.read(for: .milliseconds(500))
      let cpuTimeBefore = terminal.processorTime ?? .zero
      for character in question {
        let start = ContinuousClock.now
        terminal.type(String(character))
        guard terminal.read(for: .seconds(10), until: cursor) else {
          return reportNotMeasured(name, "a character was not echoed")
        }
        echoTimes.append(Self.seconds(since: start) * 1_000)
        terminal.read(for: .milliseconds(100))
      }
      cpuTime += (terminal.processorTime ?? .zero) - cpuTimeBefore
      terminal.terminate()
    }
    let meanCPU = Self.rounded(cpuTime / .milliseconds(echoTimes.count))
    Self.print(
      name, medianOf: echoTimes, "ms",
      extraFields: "\"keys\":\(echoTimes.count),\"keyCPU\":\(meanCPU)")
  }

  /// Measures the program's CPU use over five seconds, first with the simulation paused and then
  /// with it running.
  ///
  /// The simulation runs under load at normal speed and 30 frames per second, and is measured on
  /// the Cluster, Network and Diagram tabs.
  func measureCPUUse(_ name: String) throws {
    guard begins(name) else { return }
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
    terminal.type("a")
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
    // A stalled cluster needs the longest trial runs, and those must end too.
    terminal.type("C2c3c}y")
    terminal.read(for: .seconds(2))
    if let stalledCPUSeconds = measureCPUSeconds(of: terminal) {
      Self.print("\(name)-stalled", stalledCPUSeconds * 1_000, "ms", extraFields: "\"seconds\":5")
    }
  }

  /// A word at the end of the bottom row, at every width.
  ///
  /// Once it appears in the output, the frame is complete.
  static let endOfFrameText = "help"

  /// Waits five seconds, and returns the CPU time that the program used meanwhile, in seconds.
  private func measureCPUSeconds(of terminal: PseudoTerminal) -> Double? {
    guard let cpuTimeBefore = terminal.processorTime else { return nil }
    terminal.read(for: .seconds(5))
    guard let cpuTimeAfter = terminal.processorTime else { return nil }
    return (cpuTimeAfter - cpuTimeBefore) / .seconds(1)
  }

  func reportNotMeasured(_ name: String, _ reason: String) {
    try? LineWriter.print(text: "{\"figure\":\"\(name)\",\"unit\":\"not measured: \(reason)\"}")
  }
}
