internal import Cells
internal import Explanations
internal import Language

/// Chooses which explanatory notes fit below the table.
///
/// Notes are chosen by importance but shown in their original order.
struct NoteLayout {
  private let notes: [ViewChangeNote]
  private let width: Int
  private var linesByNoteIndex: [Int: [[Span]]] = [:]

  private var cutFates: [Int] = []
  /// How to read the requests' lines that do not fit.
  private let hint: String

  init(_ notes: [ViewChangeNote], width: Int, hint: String) {
    (self.notes, self.width, self.hint) = (notes, width, hint)
  }

  /// The number of requests that have neither a line nor a mention, because no row was free.
  var unmentionedFateCount: Int {
    notes.indices.count { notes[$0].importance == .fate && linesByNoteIndex[$0] == nil }
  }

  /// Returns whether a note of one of these kinds has no line.
  func leavesOut(_ kinds: [ViewChangeNote.Importance]) -> Bool {
    notes.indices.contains {
      kinds.contains(notes[$0].importance) && linesByNoteIndex[$0, default: []].isEmpty
    }
  }

  var lines: [ViewChangeLine] {
    linesByNoteIndex.sorted { $0.key < $1.key }.flatMap(\.value).map {
      ViewChangeLine(text: $0, width: width)
    }
  }

  /// Adds the notes that are at least as important as `lowestImportance`, as far as `rows` allows.
  ///
  /// Each note first gets its shortest wording. If rows are left over, the most important notes get
  /// their longest wording instead; the requests' lines get theirs in `lengthenFates`.
  mutating func addNotes(upTo lowestImportance: ViewChangeNote.Importance, rows: inout Int) {
    let indicesByImportance: [Int] = notes.indices.filter {
      linesByNoteIndex[$0] == nil && notes[$0].importance <= lowestImportance
    }
    .sorted { (notes[$0].importance, notes[$0].rank) < (notes[$1].importance, notes[$1].rank) }
    var fates: [Int] = indicesByImportance.filter { notes[$0].importance == .fate }

    for index in indicesByImportance where rows > 0 && !cutFates.contains(index) {
      // One row stays free to say that further requests are left out.
      let reserved: Int = fates.contains { $0 != index } ? 1 : 0
      let wordings: [[[Span]]] = notes[index].wordings.map { wrapped($0, notes[index].importance) }
      guard let shortest = wordings.min(by: { $0.count < $1.count }),
        shortest.count <= rows - reserved
      else {
        guard fates.first == index else { continue }
        for other in fates { linesByNoteIndex[other] = [] }
        let count: String = pluralised(fates.count, "more request")
        // The count comes after all other notes.
        linesByNoteIndex[notes.count] = [
          [Span(firstFitting(width, ["+ \(count); \(hint)", "+ \(count)"]), Style(.notice))]
        ]
        (cutFates, fates, rows) = (fates, [], rows - 1)
        continue
      }
      fates.removeAll { $0 == index }
      linesByNoteIndex[index] = shortest
      rows -= shortest.count
    }
    lengthen(
      indicesByImportance.filter {
        notes[$0].importance <= .proposalChoice && notes[$0].importance != .fate
      }, rows: &rows)
  }

  mutating func lengthenFates(rows: inout Int) {
    lengthen(
      notes.indices.filter { notes[$0].importance == .fate && !cutFates.contains($0) }, rows: &rows)
  }

  private mutating func lengthen(_ indices: [Int], rows: inout Int) {
    for index in indices {
      guard let currentLines = linesByNoteIndex[index] else { continue }
      let wordings: [[[Span]]] = notes[index].wordings.map { wrapped($0, notes[index].importance) }
      let candidates: ArraySlice<[[Span]]> =
        notes[index].importance == .fate ? wordings[...] : wordings.prefix(1)
      guard let longestWording = candidates.first(where: { $0.count - currentLines.count <= rows })
      else { continue }
      linesByNoteIndex[index] = longestWording
      rows -= longestWording.count - currentLines.count
    }
  }

  private func wrapped(_ text: String, _ importance: ViewChangeNote.Importance) -> [[Span]] {
    let style: Style =
      switch importance {
      case .problem, .rejection: Style(.fault)
      case .selectedSequence: .plain.bold
      case .stateTransfer, .fate, .progress, .proposalChoice, .waiting, .background: .plain
      }
    return [Span(text, style)].wrapped(width: width)
  }
}
