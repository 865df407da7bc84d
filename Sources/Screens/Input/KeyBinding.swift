package import Cells
internal import Language

/// The binding of keyboard keys to one action.
///
/// The footer, the help, the command palette and key handling are all derived from these bindings.
package struct KeyBinding: Hashable, Sendable {
  /// A section of the help on keyboard shortcuts.
  package enum Group: Hashable, Sendable, CaseIterable {
    case playback, replica, message, display
    /// The bindings that apply only on one tab.
    case tab(Tab)
    case general

    /// All groups in display order.
    package static let allCases: [Group] =
      [.playback, .replica, .message, .display] + Tab.allCases.map(Group.tab) + [.general]

    /// The group's heading in the help.
    package var title: String {
      switch self {
      case .playback: "Running and stepping"
      case .replica: "Selected replica"
      case .message: "Selected message"
      case .display: "Tabs and display"
      case .tab(let tab): "\(tab.title) tab"
      case .general: "General"
      }
    }

    /// The tab to which the group's bindings are limited; nil for global bindings.
    var tab: Tab? { if case .tab(let tab) = self { tab } else { nil } }
  }

  package internal(set) var keys: [Key]
  package let action: Action
  /// The names of the keys for display, separated by spaces.
  package internal(set) var label: String
  /// A one- or two-word name for the action, shown beside the key in the footer.
  package let shortTitle: String
  /// What the action does, such as "crash the replica".
  ///
  /// The same text also describes the equivalent typed command.
  package let actionDescription: String
  /// A tip on using the key, such as "press again to stop".
  ///
  /// Unlike `actionDescription`, it does not apply to the equivalent typed command.
  package let usageTip: String?
  package let group: Group
  /// The typed command that has the same effect, such as `crash R0`.
  ///
  /// `R0` is a placeholder for the selected replica, and `#1` for the selected message.
  package let command: String?
  /// The binding's priority for the limited space in the footer; lower numbers come first.
  ///
  /// The value is nil if the footer does not normally show the binding.
  package let footerPriority: Int?
  /// Whether the settings file may leave this action without any key.
  ///
  /// A settings file that is older than the action may already use the action's key for something
  /// else. That file must stay valid.
  private(set) var mayBeUnbound: Bool = false

  /// The binding's name in the settings file, or nil to derive it from `action` or `shortTitle`.
  ///
  /// An explicit name keeps existing settings files working when the title is reworded.
  private(set) var explicitNameInSettingsFile: String?

  func withNameInSettingsFile(_ name: String) -> KeyBinding {
    var binding: KeyBinding = self
    binding.explicitNameInSettingsFile = name
    return binding
  }

  var allowedToBeUnbound: KeyBinding {
    var binding: KeyBinding = self
    binding.mayBeUnbound = true
    return binding
  }

  init(
    _ keys: [Key], _ label: String, _ action: Action, _ shortTitle: String,
    _ actionDescription: String,
    _ usageTip: String? = nil, in group: Group, command: String? = nil, footerPriority: Int? = nil
  ) {
    self.keys = keys
    self.action = action
    self.label = label
    self.shortTitle = shortTitle
    self.actionDescription = actionDescription
    self.usageTip = usageTip
    self.group = group
    self.command = command
    self.footerPriority = footerPriority
  }

  /// Creates a binding for a single character key, and uses that character as the label.
  init(
    _ key: Character, _ action: Action, _ shortTitle: String, _ actionDescription: String,
    _ usageTip: String? = nil,
    in group: Group, command: String? = nil, footerPriority: Int? = nil
  ) {
    self.init(
      [.character(key)], String(key), action, shortTitle, actionDescription, usageTip, in: group,
      command: command,
      footerPriority: footerPriority)
  }

  /// The sentence that describes this binding in the help window.
  package var helpText: String {
    actionDescription.sentenceCased + (usageTip.map { " (\($0))" } ?? "")
  }
}
