package import Language
package import Scenarios
internal import Screens
internal import Simulation

/// Exports all parts of a lecture as one web page.
package struct LectureExporter: Sendable {
  private let list: PartList
  private let options: ExportOptions

  package init(_ list: PartList, options: ExportOptions) {
    self.list = list
    self.options = options
  }

  /// Returns whether the options apply to every part, and select nothing within one run.
  package static func accepts(_ options: ExportOptions) -> Bool {
    var general: ExportOptions = ExportOptions()
    general.format = options.format
    general.axis = options.axis
    general.includesBackgroundTraffic = options.includesBackgroundTraffic
    return options == general
  }

  /// Leaves out a part that fails, and names it in the warning; `shouldContinue` returns false to cancel.
  package func webPage(shouldContinue: @escaping @Sendable (String) -> Bool) throws(ExportError)
    -> RunExporter.Output
  {
    var data: PageData = PageData()
    var omissions: [String] = []
    let lecture: Lecture = list.lecture
    for (index, (entry, part)) in zip(list.entries, lecture.parts).enumerated() {
      let progress: String = "exporting: part \(index + 1) of \(lecture.parts.count)"
      do throws(ExportError) {
        do throws(LectureError) { try entry.requireSameOutcome() } catch {
          throw ExportError(error.description)
        }
        try add(part, to: &data) { shouldContinue(progress) }
      } catch {
        guard shouldContinue(progress) else { throw error }
        omissions.append("part \(index + 1), \(quoted(part.title)), is left out: \(error)")
      }
    }
    let count: Int = lecture.parts.count - omissions.count
    guard count > 0 else { throw ExportError(omissions.first ?? "the list has no parts") }
    return RunExporter.Output(
      text: data.page(titled: lecture.title), summary: pluralised(count, "part"),
      warning: omissions.isEmpty ? nil : omissions.joined(separator: "; "))
  }

  private func add(
    _ part: Lecture.Part, to data: inout PageData, while isWanted: @escaping @Sendable () -> Bool
  )
    throws(ExportError)
  {
    var model: Model = Model(
      history: History(part.scenario.configuration), lesson: Lesson(part.scenario))
    model.workQueue.isInterruptRequested = { !isWanted() }
    do throws(InputRefusal) { try model.go(to: .end) } catch { throw ExportError(error.reason) }
    var exporter = RunExporter(
      model.history, lesson: model.lesson, name: part.title, options: options)
    exporter.shouldContinue = { _ in isWanted() }
    exporter = try exporter.answeringQuestions()
    exporter.model.markAsExportedPart()
    let plan = try ExportPlan(
      following: exporter.stopPositions, in: exporter.model.history, options)
    try exporter.add(plan, to: &data)
  }
}
