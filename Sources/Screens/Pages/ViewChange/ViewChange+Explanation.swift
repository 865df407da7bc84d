internal import Cells
internal import Explanations
internal import PBFT
internal import Simulation

/// An explanation of view changes, for a page without any.
extension ViewChangePresenter {
  func explanation(_ width: Int) -> ViewChangeSection {
    let focused = scene.model.replica
    let isDown = world.isCrashed(focused)
    let key: String = scene.model.keys.translated(
      isDown
        ? "\(focused) has crashed. Select another replica, then press f to expire its timer."
        : "Press f to expire the timer of \(focused) now, or select another replica first.")
    let short: [String] = [formatter.summary, key]
    func lines(_ texts: [String], gap: Bool) -> [ViewChangeLine] {
      texts.flatMap { text in
        (gap ? [.blank] : []) + ViewChangeLine.wrapping([Span(text)], width: width)
      } + [.blank]
    }
    let long = formatter.explanation + [key]
    return ViewChangeSection(
      [
        lines(long, gap: true), lines(long, gap: false), lines(short, gap: false),
      ], losses: [0, 1, 9])
  }
}
