internal import Language
internal import Scenarios
package import Simulation

/// Replaces the session, and turns file commands into effects.
extension Model {
  /// Replaces the history and the lesson, and keeps the display preferences.
  package mutating func open(_ history: History, _ lesson: Lesson?) {
    replace(with: Model(history: history, lesson: lesson))
  }

  /// Takes over another model's session, and keeps what belongs to the program as a whole.
  mutating func replace(with other: Model) {
    var model: Model = other
    (model.preferences, model.display, model.scenarioLibrary) = (
      preferences, display.copyForNewScenario, scenarioLibrary
    )
    model.scenarioLibrary.openFilePath = nil
    model.workQueue = WorkQueue(
      runsWorkInSlices: workQueue.runsWorkInSlices,
      isInterruptRequested: workQueue.isInterruptRequested, reportStep: workQueue.reportStep,
      pastedLines: workQueue.pastedLines, completedStepCount: workQueue.completedStepCount,
      typedAhead: workQueue.typedAhead)
    self = model
    refreshDiagnoses()
  }

  /// The path of the open file; nil if the simulation was not started from a file.
  ///
  /// Setting it to a demo's path also selects that demo on the Start tab.
  package var openFilePath: String? {
    get { scenarioLibrary.openFilePath }
    set {
      scenarioLibrary.openFilePath = newValue
      update(StartTab.self) { $0.selectOpenFile(&$1) }
    }
  }

  /// Translates a file command, such as `save` or `open`, into the effect that the program must
  /// carry out.
  mutating func execute(_ command: FileCommand) -> UpdateEffect {
    switch command {
    case .save(let path): return .save(path)
    case .export(let path, let options): return .export(path, options)
    case .load(let path, let line): return .load(path, toLine: line)
    case .world(let configuration): return .startCluster(configuration)
    case .openAgain:
      if let id = playingPartID { return .openPart(PartList.Place(id, at: .start)) }
      return openFilePath.map { .open($0) } ?? .startCluster(world.configuration)
    case .open(let name):
      let typedName: String = name.lowercased()
      let namesakes: [DemoFile] = scenarioLibrary.demos.filter { $0.name.lowercased() == typedName }
      // A saved session has no count of stops, and must not hide a demo.
      let demo: DemoFile? =
        namesakes.first { $0.lessonStopCount != nil } ?? namesakes.first
      return .open(demo?.path ?? name)
    }
  }
}
