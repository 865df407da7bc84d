internal import Evidence

/// Prepares the diagram and the diagnoses between frames.
extension Model {
  /// Without a terminal, most states are never drawn, so the diagram is left to the frame.
  mutating func refreshDiagram() {
    let isNeeded: Bool =
      workQueue.runsWorkInSlices && (tab == .diagram || tab == .cluster)
    historyCache.diagram = isNeeded ? DiagramDrawing(scene: Scene(self)).wholeDiagram : nil
  }

  /// Whether ticks do nothing but continue trial runs, which change the screen only when they end.
  package var isOnlyLookingAhead: Bool {
    (historyCache.diagnoses.isLookingAhead || isSearchingForCauses) && !isRunning && !isWorking
      && playback.stepAnimation == nil
      && historyCache.scannedUpToStep == nil && !tabs[tab].isScanningHistory
  }

  /// Without a terminal, most states are never drawn, so the overview is left to the frame.
  package mutating func refreshDiagnoses() {
    var cache: DiagnosisCache = historyCache.diagnoses
    let subjects: [Diagnosis.Subject?] = [
      workQueue.runsWorkInSlices ? overviewSubject : nil, window?.diagnosisSubject(in: Scene(self)),
    ]
    cache.update(subjects.compactMap(\.self), from: self)
    historyCache.diagnoses = cache
  }
}
