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
    let typed = item(giving: reading.commands, typedAs: text, among: all, explanation)
    return typed.isTitledAsTyped ? generalEntry(inPlaceOf: typed) ?? typed : typed
  }

  /// Returns the general entry, which has fields, if it gives the same commands with and without its set-up.
  private func generalEntry(inPlaceOf typed: MenuItem) -> MenuItem? {
    guard typed.commands.count == 1,
      let general = Self.generalEntry(for: typed.commands[0], in: world)
    else { return nil }
    func commands(of item: MenuItem) -> [[Command]] {
      [nil, item.neededSituation(in: world)].map { situation in
        var script = CommandScript(world)
        try? item.addFault(to: &script, with: situation, in: context)
        return script.commands
      }
    }
    return commands(of: general) == commands(of: typed) ? general : nil
  }

  /// Returns the entry that has these commands, or else a new one.
  func item(
    giving commands: [Command], typedAs text: String, among all: [MenuItem], _ explanation: String
  ) -> MenuItem {
    // These two kinds of entry stand for more than their commands.
    let same: MenuItem? = all.first {
      $0.commands == commands && $0.group != .combined && $0.demoPath == nil
    }
    if let same { return same }
    let situation = commands.compactMap { Situation.needed(by: $0, in: world) }.first
    var typed = item(Self.typedTag, "\(text)", commands, needs: situation, explanation)
    // An entry that gives the same fault with other values lends its words and its fields.
    let entry = commands.count == 1 ? Self.entry(for: commands[0], in: context) : nil
    if let entry, entry.commands == commands, entry.situation == typed.situation { return entry }
    typed.isTitledAsTyped = true
    return typed
  }
}
