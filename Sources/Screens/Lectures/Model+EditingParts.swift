internal import Language
internal import Scenarios
internal import Simulation

/// Carries out the commands on the list of parts, for the window and the prompt alike.
extension Model {
  static let noPartsText: String = "no lesson has been opened, and no question has been answered"

  mutating func execute(_ command: PartsCommand) throws(InputRefusal) -> UpdateEffect {
    do throws(CommandError) {
      switch command {
      case .list: openPartsWindow()
      case .play(let number): return .openPart(PartList.Place(try entry(number).id, at: .start))
      case .rename(let number, let title):
        guard !title.trimmed.isEmpty else { throw CommandError("a title cannot be empty") }
        scenarioLibrary.parts.rename(try entry(number).id, to: title.trimmed)
        confirmEdit("part \(number) is renamed", selecting: number)
      case .move(let number, let position):
        scenarioLibrary.parts.move(try entry(number).id, toPositionOf: try entry(position).id)
        confirmEdit("part \(number) is now part \(position)", selecting: position)
      case .delete(let number):
        scenarioLibrary.parts.delete(try entry(number).id)
        let undo: String = window is PartsWindow ? keys.name(of: .undo) : "`parts undo`"
        confirmEdit("part \(number) is deleted; \(undo) brings it back", selecting: number)
      case .undo:
        guard let id = scenarioLibrary.parts.undo(), let number = parts.number(of: id) else {
          throw CommandError("the list has no change to undo")
        }
        confirmEdit("part \(number) is as it was", selecting: number)
      }
    } catch { throw InputRefusal(error) }
    return .none
  }

  private func entry(_ number: Int) throws(CommandError) -> PartList.Entry {
    let entries: [PartList.Entry] = parts.entries
    guard entries.indices.contains(number - 1) else {
      throw CommandError(
        "there is no part \(number)",
        help: entries.isEmpty ? "the list is empty" : "expected 1 to \(entries.count)")
    }
    return entries[number - 1]
  }

  private mutating func confirmEdit(_ text: String, selecting number: Int) {
    playback.hasOwnWork = true
    notice = Notice(text)
    if window is PartsWindow { window = PartsWindow(selecting: number, in: parts) }
  }

  mutating func openPartsWindow() {
    guard !parts.entries.isEmpty || parts.isEdited else { return showNotice(Self.noPartsText) }
    let currentID: Int? = playingPartID ?? idOfCurrentQuestion ?? teachingAids.shownEntry?.id
    window = PartsWindow(selecting: currentID.flatMap(parts.number) ?? 1, in: parts)
    isRunning = false
  }
}
