internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The page Cluster for the back row, of replicas that trust one another: one number, and how far each has come with it.
extension Scene {
  func bigGuestParts(_ rest: Region) -> [PicturePart] {
    let places = bigPlaces(rest)
    let n = speaker.numberInProgress(in: world)
    return [
      PicturePart("number", places.heading) {
        $0.put(
          [Span("n \(n.number)", Style(.focus))], at: places.heading.origin.moved(right: 1),
          maxWidth: places.heading.columns - 2)
      }
    ]
      + places.panes.map { pane in
        let id = ReplicaID(pane.index)
        return PicturePart("\(id)", pane.region, click: { _, _ in .replica(id) }) {
          drawBigGuest(&$0, pane.region, id, n)
        }
      }
  }

  private func drawBigGuest(
    _ buffer: inout CellBuffer, _ region: Region, _ id: ReplicaID, _ n: SequenceNumber
  ) {
    let isFocused = model.focus == .replicas && model.replica == id
    let state = bigGuest(id, n)
    let title = " \(id)\(world.leads(id) ? " leads" : "") "
    let inside = buffer.box(
      region, title: [Span(title, Style(.plain, .bold))],
      lines: isFocused ? glyphs.heavy : glyphs.light, style: Style(isFocused ? .focus : .frame),
      ellipsis: glyphs.ellipsis)
    let (line, rest) = inside.split(bottom: 1)
    let words = fitting(line.columns, state.words)
    buffer.put(
      [Span(words, Style(state.role, .bold))],
      at: line.centred(Size(columns: words.columns, rows: 1)).origin, maxWidth: line.columns)
    let letters = BlockLetters(state.letters)
    guard let scale = BlockLetters.scale(in: Size(columns: rest.columns, rows: rest.rows)) else {
      return
    }
    buffer.put(
      letters, in: rest, scale: scale, dot: glyphs.full, style: Style(state.role, .bold))
  }

  private func bigGuest(_ id: ReplicaID, _ n: SequenceNumber) -> BigState {
    if world.isCrashed(id) { return BigState(letters: "✗", role: .fault, words: ["CRASHED"]) }
    let number = world.logRow(at: n, of: id)
    let name = number?.digest.map(letter) ?? ""
    if n <= world.lastExecuted(of: id) {
      return BigState(letters: "✓", role: .done, words: ["executed \(name)", "executed"])
    }
    guard let number else {
      let view = world.stand(of: id)?.view.name ?? ""
      return BigState(letters: "V0", role: .plain, words: ["nothing, view \(view)", "nothing"])
    }
    // The second cell says whether it is decided, and how many votes there are for it.
    if number.cells.count > 1, number.cells[1] == .reached {
      return BigState(letters: "C", role: .commit, words: ["decided \(name)", "decided"])
    }
    return BigState(letters: "P", role: .prepare, words: ["holds \(name)", "holds it"])
  }
}
