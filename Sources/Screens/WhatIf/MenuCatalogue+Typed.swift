internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

extension MenuCatalogue {
  static let typedTag: String = "as typed"

  /// Returns the entry that gives the commands which the prompt reads in a text.
  func item(for reading: TypedQuestion, typedAs text: String, among all: [MenuItem]) -> MenuItem {
    let explanation: String = "This is how the prompt reads the text."
    if let cluster = reading.configuration {
      let settings: [Setting] = cluster.changedSettings(since: world.configuration)
      return MenuItem(
        title: text, tag: Self.typedTag, explanation: explanation + " It starts a new session.",
        effect: .cluster(cluster, then: reading.commands),
        situation: reading.commands.isEmpty ? Situation.needed(by: settings) : nil)
    }
    return item(giving: reading.commands, typedAs: text, among: all, explanation)
  }

  /// Returns the entry that has these commands, or else a new one.
  func item(
    giving commands: [Command], typedAs text: String, among all: [MenuItem], _ explanation: String
  ) -> MenuItem {
    // These two kinds of entry stand for more than their commands.
    let same: MenuItem? = all.first {
      $0.commands == commands && $0.group != .combined && $0.demoPath == nil
    }
    let situations: [Situation] = commands.compactMap { Situation.needed(by: $0, in: world) }
    var typed: MenuItem = item(Self.typedTag, text, commands, needs: situations.first, explanation)
    typed.isTitledAsTyped = true
    return same ?? typed
  }
}
