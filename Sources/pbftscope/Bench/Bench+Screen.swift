internal import Cells
internal import PBFT
internal import Questions
internal import Screens
internal import Simulation

/// Benchmarks for drawing frames, without a terminal.
extension Bench {
  /// Measures the milliseconds needed to draw each selected tab on a 200x60 screen, after the
  /// primary crashes under load.
  ///
  /// Each tab has one benchmark early in a run and one late in a run.
  func measureFrames(_ name: String) throws {
    for (name, startStep) in [(name, 0), ("\(name)-late", steps)] {
      let tabs = Tab.allCases.filter { isSelected("\(name)-\($0.stableName)") }
      guard !tabs.isEmpty else { continue }
      var history =
        startStep == 0
        ? History(Configuration()) : try Self.makeHistoryUnderLoad(.ideal, startStep).history
      try history.perform(.load(every: .milliseconds(200)))
      try history.perform(.run(.seconds(2)))
      try history.perform(.crash(ReplicaID(0)))
      for tab in tabs where begins("\(name)-\(tab.stableName)") {
        measureFrame("\(name)-\(tab.stableName)", Model(history: history), tab)
      }
    }
  }

  /// Measures a frame of the Cluster tab under load, with the default log and with L = 200.
  func measureLogFrames(_ name: String) throws {
    let longLog: Settings = Self.configuration(.ideal, clients: 10).settings
    for settings in [Settings(), longLog] {
      for size in [Size(columns: 80, rows: 24), Size(columns: 200, rows: 60)] {
        let fullName: String = "\(name)-L\(settings.logSize)-\(size.columns)x\(size.rows)"
        guard begins(fullName) else { continue }
        var history: History = History(
          Configuration(settings: settings, clientCount: 10, scheme: .ideal))
        try history.perform(.load(every: .milliseconds(50)))
        try history.perform(.run(.seconds(9)))
        measureFrame(fullName, Model(history: history), .cluster, size: size)
      }
    }
  }

  /// Measures a Cluster frame at 80x24 at each stop of an answer.
  func measureAnswerFrames(_ name: String) throws {
    let size: Size = Size(columns: 80, rows: 24)
    for (question, keys) in [
      ("crashed-primary", "c"), ("equivocation", "e"), ("lost-checkpoints", "blose check\r"),
    ]
    where begins("\(name)-\(question)") {
      var model: Model = try Self.makeModel(afterKeys: keys + "O ")
      model.workQueue.runsWorkInSlices = true
      let times: [Double] = (0..<14).flatMap { _ in
        _ = model.update(.key(.pageDown))
        model.finishHistoryScans()
        return (0..<5).map { _ in
          let start: ContinuousClock.Instant = ContinuousClock.now
          _ = draw(model, size)
          return Self.seconds(since: start) * 1_000
        }
      }
      Self.print(
        "\(name)-\(question)", medianOf: times, "ms", extraFields: "\"frames\":\(times.count)")
    }
  }

  /// Returns the program's first state after these keys, in which a carriage return is Enter.
  static func makeModel(afterKeys keys: String) throws -> Model {
    var history: History = History(Configuration())
    try history.perform(NewSession.firstRequest)
    var model: Model = Model(history: history)
    model.show(.cluster, at: Size(columns: 80, rows: 24))
    for key in keys { _ = model.update(.key(key == "\r" ? .enter : .character(key))) }
    return model
  }

  /// Measures the median time to draw a tab while key presses step the simulation forward.
  ///
  /// Handling a key press may compute the tab's contents, so that time is also measured and
  /// reported separately.
  private func measureFrame(
    _ name: String, _ model: Model, _ tab: Tab, size: Size = Size(columns: 200, rows: 60)
  ) {
    var model = model
    model.workQueue.runsWorkInSlices = true
    model.show(tab, at: size)
    model.finishHistoryScans()
    var (drawTimes, updateTimes): ([Double], [Double]) = ([], [])
    var cellCount = 0
    // The `l` key normally steps forward. On the Rules and Start tabs, typing a letter filters the
    // list, so use the right arrow there.
    let stepKey: Key = tab == .rules || tab == .start ? .right : .character("l")
    for _ in 0..<frames {
      let updateStart = ContinuousClock.now
      _ = model.update(.key(stepKey))
      let drawStart = ContinuousClock.now
      cellCount += draw(model, size).cells.count
      drawTimes.append(Self.seconds(since: drawStart) * 1_000)
      updateTimes.append(
        (Self.seconds(since: updateStart) - Self.seconds(since: drawStart)) * 1_000)
    }
    Self.print(
      name, medianOf: drawTimes, "ms",
      extraFields: "\"update\":\(Self.rounded(Self.median(updateTimes))),"
        + "\"frames\":\(drawTimes.count),\"cells\":\(cellCount)")
  }
}
