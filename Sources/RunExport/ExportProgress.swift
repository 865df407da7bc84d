internal import Language

/// How far an export has got through one pass over the run.
package struct ExportProgress: Sendable, CustomStringConvertible {
  enum Pass: String, Sendable { case reading, drawing }

  let pass: Pass
  let step: Int
  let lastStep: Int

  package var description: String {
    "exporting: \(pass.rawValue) step \(step.withThousandsSeparators) of \(lastStep.withThousandsSeparators)"
  }
}

extension RunExporter {
  /// Reports progress, and throws if the caller has cancelled the export.
  func report(_ pass: ExportProgress.Pass, step: Int, of lastStep: Int) throws(ExportError) {
    guard shouldContinue(ExportProgress(pass: pass, step: step, lastStep: lastStep)) else {
      throw ExportError("the export was stopped")
    }
  }
}
