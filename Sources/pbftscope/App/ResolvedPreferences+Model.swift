internal import Screens

extension ResolvedPreferences {
  /// Returns the model with which the program starts, whose first notices name the user's keys.
  func makeModel(of run: SessionFile.LoadedRun) -> Model {
    var model = Model(history: run.history, lesson: run.lesson, theme: theme)
    model.workQueue.runsWorkInSlices = !isPlain
    if !isPlain { model.applyPreferences(displayPreferences) }
    return model
  }
}
