internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the view number in block digits for big mode, the large display for projectors.
extension Scene {
  /// The view to display for the whole cluster.
  ///
  /// This is the highest view that a replica has entered, if a quorum is still active in it.
  /// Otherwise it is the highest view that a replica has asked to move to.
  var prevailingView: View {
    let (requested, entered): (View, View?) = world.highestViews
    let activeCount: Int = world.members.replicas.count { id in
      !world.isCrashed(id)
        && world.viewStatus(of: id).map { $0.isActive && $0.view == entered } == true
    }
    return activeCount >= settings.needs.quorum ? entered ?? requested : requested
  }

  /// Returns two alternative panel widths for the view number: one for double-width block digits,
  /// and one for single-width digits.
  func viewPanelWidths(_ view: View) -> [Int] {
    let dots: Int = max(BlockLetters(view.name).width, 4)
    return [2 * dots + 3, max(dots + 2, 8)]
  }

  func viewPanel(_ view: View, _ region: Region) -> ScreenPart {
    ScreenPart("view", region) { [self] buffer in
      let digits: BlockLetters = BlockLetters(view.name)
      let area: Region = region.centred(
        Size(columns: region.columns, rows: BlockLetters.height + 2))
      let (label, rest): (Region, Region) = area.split(
        top: area.rows > BlockLetters.height + 1 ? 2 : 1)
      guard
        let scale = BlockLetters.scale(
          in: rest.inset(horizontally: 1).size, width: max(digits.width, 4))
      else { return }
      let isEntered: Bool = world.highestViews.entered.map { $0 >= view } ?? false
      let style: Style = isEntered ? .plain.bold : Style(.viewChange, .bold)
      let word: String = fitting(
        region.columns, [(isEntered ? "" : "to ") + formatter.terms.view, formatter.terms.view])
      put(
        &buffer, [[Span(word, style)]],
        in: label.row(0).centred(Size(columns: word.columns, rows: 1)))
      buffer.put(digits, in: rest, scale: scale, dot: glyphs.full, style: style)
    }
  }
}
