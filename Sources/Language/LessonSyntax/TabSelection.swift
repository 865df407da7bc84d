package import PBFT
package import Simulation

/// The tab that a lesson shows, and what is selected in it.
///
/// A new case also needs an entry in `table`.
package enum TabSelection: Hashable, Sendable {
  /// The tabs that take no argument, as in `show network`.
  case cluster, network, diagram, ladder, timeline, compare
  /// The Quorums tab, optionally for one sequence number, as in `show quorums 2`.
  case quorums(SequenceNumber?)
  /// The tab for view changes, optionally for one view, as in `show view-change 1`.
  case viewChange(View?)
  /// The Message tab, optionally for one in-flight message, as in `show message PREPARE R2>R3`.
  case message(MessageReference?)
  /// The Rules tab, optionally with one rule selected, as in `show rules within-watermarks`.
  case rules(Rule?)
}

extension TabSelection {
  package static let tabNames: [String] = table.keywords

  fileprivate static let table: CommandTable<TabSelection> = CommandTable([
    CommandRecord("cluster", help: "the replicas and their logs") { .cluster },
    CommandRecord("network", help: "the links and the messages in flight") { .network },
    CommandRecord("diagram", help: "the phases of one request") { .diagram },
    CommandRecord("ladder", help: "all messages in order of time") { .ladder },
    CommandRecord("quorums", .optional(.sequence), help: "the votes for one sequence number") {
      .quorums($0)
    },
    CommandRecord("view-change", .optional(.view), help: "the steps of one view change") {
      .viewChange($0)
    },
    CommandRecord(syntax: "message [MESSAGE]", help: "the fields of one message") {
      .message($0.isAtEnd ? nil : try $0.messageReference())
    },
    CommandRecord(syntax: "rules [RULE]", help: "the protocol's rules") {
      .rules($0.isAtEnd ? nil : try $0.rule { $1.applies(to: $0.world.settings.protocol) })
    },
    CommandRecord("timeline", help: "the branches of the history") { .timeline },
    CommandRecord("compare", help: "several protocols side by side") { .compare },
  ])

  /// The tab with this name, with nothing selected in it.
  package init?(named name: String) {
    guard var parser = try? Parser(name, in: Vocabulary()), let tab = try? parser.tabSelection()
    else { return nil }
    self = tab
  }

  /// The tab's stable name.
  package var tabName: String { String(text.prefix { $0 != " " }) }

  /// The selection in scenario syntax, without the keyword `show`.
  package var text: String {
    func tabWithArgument(_ tab: String, _ argument: String?) -> String {
      argument.map { "\(tab) \($0)" } ?? tab
    }
    return switch self {
    case .cluster: "cluster"
    case .network: "network"
    case .diagram: "diagram"
    case .ladder: "ladder"
    case .timeline: "timeline"
    case .compare: "beside"
    case .quorums(let n): tabWithArgument("quorums", n.map { "\($0.number)" })
    case .viewChange(let view): tabWithArgument("view-change", view.map(\.name))
    case .message(let message): tabWithArgument("message", message?.text)
    case .rules(let rule): tabWithArgument("rules", rule?.name)
    }
  }
}

extension Parser {
  /// Parses the arguments of `show`.
  mutating func tabSelection() throws(LanguageError) -> TabSelection {
    // Saved sessions spell the Compare tab `beside`.
    consume("beside") ? .compare : try parse(TabSelection.table, as: "a tab")
  }
}
