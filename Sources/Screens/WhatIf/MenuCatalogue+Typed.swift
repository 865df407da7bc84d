internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

extension MenuCatalogue {
  /// Returns the entry that gives the commands which the prompt reads in a text.
  func item(for reading: TypedQuestion, typedAs text: String, among all: [MenuItem]) -> MenuItem {
    let (tag, explanation): (String, String) = (
      "as typed", "This is how the prompt reads the text."
    )
    if let cluster = reading.configuration {
      let settings: [Setting] = cluster.changedSettings(since: world.configuration)
      return MenuItem(
        title: text, tag: tag, explanation: explanation + " It starts a new session.",
        effect: .cluster(cluster, then: reading.commands),
        situation: reading.commands.isEmpty ? Situation.needed(by: settings) : nil)
    }
    // These two kinds of entry stand for more than their commands.
    let same: MenuItem? = all.first {
      $0.commands == reading.commands && $0.group != .combined && $0.demoPath == nil
    }
    let situations: [Situation] = reading.commands.compactMap {
      Situation.needed(by: $0, in: world)
    }
    return same ?? item(tag, text, reading.commands, needs: situations.first, explanation)
  }
}
