internal import PBFT
internal import Simulation

/// An action that is available for the selected item.
///
/// Key handling, the footer and the actions menu all work from one list of offered actions.
struct OfferedAction: Hashable, Sendable {
  let action: Action
  /// The action's title in the actions menu.
  let title: String
  /// The short label in the footer; nil if the action appears only in the menu.
  var hint: String?
  /// The simulation commands that the action performs; empty if it only changes the display.
  var commands: [Command] = []
  /// A description of the action's effect, for the confirmation message that the user sees
  /// afterwards.
  var explanation: String?

  /// Whether several keys may give this repair, as `c` and `r` both restart a crashed replica.
  var isSharedRepair: Bool = false

  /// False if the action's key gives other commands, so that only the actions menu offers these.
  var hasKey: Bool = true

  /// The round of messages that the action delivers, in place of `commands`.
  var round: LinkPattern?

  /// Returns whether the actions menu needs only one line for this action and another.
  func sharesMenuLine(with other: OfferedAction) -> Bool {
    commands == other.commands && (action == other.action || isSharedRepair && other.isSharedRepair)
  }

  /// Whether the action begins a fault that a crashed replica cannot show.
  var needsRunningReplica: Bool {
    [.delay, .equivocate, .silence, .fireTimer].contains(action) && commands.first?.isFault == true
  }

  static let inspectMessageAction: OfferedAction = OfferedAction(
    action: .showTab(.message), title: "Inspect or alter")
  static let endViewAction: OfferedAction = OfferedAction(
    action: .endView, title: "Change the view now", hint: "change view")
}

extension MessageFilter {
  /// Creates a filter that matches messages with the same kind, view and sequence number as
  /// `message`.
  init(like message: Message) {
    self.init(
      message.kind, views: message.view.map { $0...$0 }, numbers: message.sequence.map { $0...$0 })
  }
}
