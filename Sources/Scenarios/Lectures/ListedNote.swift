package import Language
package import Simulation

/// A note of the user's, with the identity under which the list knows it.
package struct ListedNote: Hashable, Sendable {
  package let identity: NoteIdentity
  private let note: Note

  package init(_ identity: NoteIdentity, _ note: Note) {
    self.identity = identity
    self.note = note
  }

  package var step: Int { note.step }
  package var text: String { note.text }
  package var screen: ShownScreen? { note.screen }

  /// Returns the lines of a stop that shows the note on its screen; `world` is at the note's step.
  package func stop(in world: World) -> [Scenario.Statement] {
    guard var picture = screen?.picture else {
      return [.lesson(.show(.cluster)), .lessonStop(text)]
    }
    // A description still fits after the lines above it have been edited.
    picture.message = picture.message?.replacingIDWithDescription(in: world)
    return [.lesson(.screen(picture)), .lessonStop(text)]
  }
}
