package import PBFT
package import Simulation

extension ShownScreen {
  /// The screen as sessions and lessons have it, such as `quorums R1 seq=2 zoom`.
  package var text: String {
    let named: [(name: String, value: String?)] =
      Detail.allCases.map { ($0.rawValue, details[$0].map(String.init)) } + [
        ("client", client?.description), ("follow", followedRequest?.description),
        ("rule", rule?.name), ("view", view?.name),
        ("only", filter.isEmpty ? nil : filter.joined(separator: ",")),
      ]
    var words: [String] = [tab, replica.description]
    words += named.compactMap { name, value in value.map { "\(name)=\($0)" } }
    words += Flag.allCases.filter(flags.contains).map(\.rawValue)
    // The description of a message runs to the end of the line.
    if let message { words.append("message=" + message.text) }
    return words.joined(separator: " ")
  }

  /// The screen of a `noted` line in format 6, which has only what `show` and `focus` can say.
  package init(_ selection: TabSelection, replica: ReplicaID) {
    self.init(tab: selection.tabName, replica: replica)
    switch selection {
    case .quorums(let n): details[.sequence] = n?.number
    case .viewChange(let shownView): view = shownView
    case .message(let reference): message = reference
    case .rules(let shownRule): rule = shownRule
    case .cluster, .network, .diagram, .ladder, .timeline, .compare: break
    }
  }

  /// Gives names to what the formats before 7 have as the tab's numbers.
  fileprivate mutating func migrateNumbers() {
    switch TabSelection(named: tab) {
    case .message: message = details.removeValue(forKey: .subject).map(MessageReference.number)
    case .viewChange: view = details.removeValue(forKey: .subject).map { View($0) }
    case .rules:
      rule = details.removeValue(forKey: .row).flatMap { Rule.allCases.dropFirst($0).first }
    default: break
    }
  }
}

extension Session {
  /// The screen on which the session was left; nil if it was never changed.
  package var screen: ShownScreen? {
    var last: ShownScreen?
    var formatVersion: Int = header.formatVersion
    for line in lines {
      if case .header(let later) = line.entry { formatVersion = later.formatVersion }
      guard case .screen(var screen) = line.entry else { continue }
      if formatVersion < 7 { screen.migrateNumbers() }
      last = screen
    }
    return last
  }
}

extension Parser {
  /// Parses the arguments of a lesson's `screen` line.
  mutating func screenOfStop() throws(LanguageError) -> ShownScreen {
    let names: [String] = TabSelection.tabNames
    let tab: TabSelection = try expectWord(
      as: "a tab", names.joinedAsList(with: "or"), among: names, convert: TabSelection.init(named:))
    return try screen(on: tab.tabName).picture
  }

  /// Parses a screen in a session, which may also be on the Start tab.
  mutating func shownScreen() throws(LanguageError) -> ShownScreen {
    try screen(on: try expectWord("a tab").text)
  }

  private mutating func screen(on tab: String) throws(LanguageError) -> ShownScreen {
    var screen = ShownScreen(tab: tab, replica: try replica())
    let names: [String] =
      ShownScreen.Detail.allCases.map(\.rawValue) + ShownScreen.Flag.allCases.map(\.rawValue)
      + ["client", "follow", "rule", "view", "only", "message"]
    while !isAtEnd {
      let name: String = try expectName(
        of: names, \.self, as: "a detail of the screen", expected: "a detail such as seq=2")
      if let flag = ShownScreen.Flag(rawValue: name) {
        // Before format 7, a flag had the value 1.
        if consume(sign: "=") { _ = try numberOfScreen() }
        screen.flags.insert(flag)
        continue
      }
      try expect(sign: "=", "= and a value")
      try readValue(named: name, into: &screen)
    }
    return screen
  }

  private mutating func readValue(named name: String, into screen: inout ShownScreen)
    throws(LanguageError)
  {
    if let detail = ShownScreen.Detail(rawValue: name) {
      screen.details[detail] = try numberOfScreen()
      return
    }
    // Before format 7, clients and messages were bare numbers.
    let number: Int? = next.flatMap { Int($0.text) }
    switch name {
    case "client" where number != nil:
      skip()
      screen.client = vocabulary.clients.first { Int($0.number) == number }
    case "client": screen.client = try client()
    case "message" where number != nil: screen.message = .number(try numberOfScreen())
    case "message": screen.message = try messageReference()
    case "follow": screen.followedRequest = try requestName()
    case "rule": screen.rule = try rule { _, _ in true }
    case "view": screen.view = try view()
    default:
      repeat {
        screen.filter.append(try expectWord("a kind of message, or a node").text)
      } while consume(sign: ",")
    }
  }

  private mutating func numberOfScreen() throws(LanguageError) -> Int {
    try expectWord(as: "a number", "a number from 0") { Int($0).flatMap { $0 >= 0 ? $0 : nil } }
  }
}
