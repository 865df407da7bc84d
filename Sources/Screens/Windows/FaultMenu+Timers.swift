internal import PBFT
internal import Simulation

/// The lines about the view-change timers of all replicas together: the races that are worth seeing.
extension FaultMenu {
  static let timers = [
    FaultMenuTemplate(
      group: "Running view-change timers", word: "tie", title: "all expire together",
      sentence:
        "All running timers expire when the last one is due, so their replicas send VIEW-CHANGE at the same time.",
      command: { _, _ in .spreadTimers(by: .seconds(0)) },
      isOn: { $1.areTimersSpread(by: .seconds(0)) }),
    FaultMenuTemplate(
      group: "Running view-change timers", word: "spread",
      title: "expire one after another",
      sentence:
        "The timers are delayed to expire in replica order, 300 ms apart. "
        + "After f + 1 VIEW-CHANGEs, the other replicas join (section 4.5.2).",
      command: { _, _ in .spreadTimers(by: World.ordinarySpread) },
      isOn: { $1.areTimersSpread(by: World.ordinarySpread) }),
  ]
}
