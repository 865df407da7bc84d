internal import Dispatch
internal import Language
internal import RunExport
internal import Simulation

/// An export that is computed on another thread, so that the event loop can go on reading input.
///
/// Unlike a long run, an export needs no slices, because it only reads a copy of the history.
final class BackgroundExport: @unchecked Sendable {
  private let completion: DispatchGroup = DispatchGroup()
  /// The serial queue that guards the properties below.
  private let queue: DispatchQueue = DispatchQueue(label: "export")
  private var progress: String = "exporting"
  private var result: Result<RunExporter.Output, any Error>?
  private var isCancelled: Bool = false

  init(_ job: ExportJob) {
    DispatchQueue.global().async(group: completion) {
      withLargeStack {
        let result: Result<RunExporter.Output, any Error> = Result {
          try job.run { progress in
            self.queue.sync {
              self.progress = progress
              return !self.isCancelled
            }
          }
        }
        self.queue.sync { self.result = result }
      }
    }
  }

  var progressText: String { queue.sync { progress } }

  /// Waits for the output; nil if it is not ready in time.
  func output(withinMilliseconds milliseconds: Int) throws -> RunExporter.Output? {
    _ = completion.wait(timeout: .now() + .milliseconds(milliseconds))
    return try queue.sync { result }?.get()
  }

  func cancel() { queue.sync { isCancelled = true } }
}
