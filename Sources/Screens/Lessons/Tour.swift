internal import Cells
internal import Simulation

/// The guided tour for new users.
///
/// Each step asks the user to do something, such as crash a replica. The tour checks the result,
/// not which keys were pressed.
package struct Tour: Hashable, Sendable {
  enum Step: Int, CaseIterable, Sendable {
    case run, crash, recover, undo, startOver

    func instruction(_ keys: KeyMap) -> String {
      switch self {
      case .run:
        "Press \(keys.name(of: .continueOrPause)) to run the cluster, and watch a request go through."
      case .crash: "Now break it: press \(keys.name(of: .crash)) to crash the primary."
      case .recover:
        "Run a request with \(keys.name(of: .continueOrPause)), and watch a backup replace the primary."
      case .undo:
        "Press \(keys.name(of: .undo)) to undo the crash."
          + (keys.isRebound(.character("U")) ? "" : " That is a capital U.")
      case .startOver:
        "Press \(keys.name(of: .startOver)) to start over. After that, "
          + "\(keys.name(of: .faultMenu)) asks \"what if\", and \(keys.name(of: .outcome)) shows the outcome."
      }
    }
  }

  let step: Step
  /// The simulation's step when the instruction appeared.
  let initialStep: Int

  init(_ step: Step, in world: World) {
    self.step = step
    initialStep = world.step
  }
}
