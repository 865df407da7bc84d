package import Cells

/// One line of the key table: the footer, the help, the palette and the keyboard all come from it.
package struct KeyEntry: Hashable, Sendable {
  /// The chapters of the help.
  package enum Group: Hashable, Sendable, CaseIterable {
    case time, replica, message, look
    /// The keys that mean this on one page alone.
    case page(Page)
    case program

    /// All of them, in order.
    package static let allCases: [Group] =
      [.time, .replica, .message, .look] + Page.allCases.map(Group.page) + [.program]

    /// The heading.
    package var title: String {
      switch self {
      case .time: "Time"
      case .replica: "The focused replica"
      case .message: "The selected message"
      case .look: "Looking"
      case .page(let page): "The page \(page.title)"
      case .program: "The program"
      }
    }

    /// The page on which the keys of the chapter mean this; nil for those that mean it everywhere.
    var page: Page? { if case .page(let page) = self { page } else { nil } }
  }

  package internal(set) var keys: [Key]
  package let action: Action
  /// What the keys are called.
  package internal(set) var label: String
  /// A word or two for the footer.
  package let hint: String
  /// What it does, and its command does.
  package let effect: String
  /// What is true of the keys alone.
  package let aside: String?
  package let group: Group
  /// The command of the language that does the same, as a pattern.
  package let command: String?
  /// The lower, the earlier it gets a place in the footer; nil never.
  package let rank: Int?
  /// A user's own binding may take its last key without a warning, so that older settings files stay valid.
  private(set) var isOptional: Bool = false

  var optional: KeyEntry {
    var entry: KeyEntry = self
    entry.isOptional = true
    return entry
  }

  init(
    _ keys: [Key], _ label: String, _ action: Action, _ hint: String, _ effect: String,
    _ aside: String? = nil, in group: Group, command: String? = nil, rank: Int? = nil
  ) {
    self.keys = keys
    self.action = action
    self.label = label
    self.hint = hint
    self.effect = effect
    self.aside = aside
    self.group = group
    self.command = command
    self.rank = rank
  }

  /// A sentence for the help.
  package var help: String { aside.map { "\(effect); \($0)" } ?? effect }
}

/// The key table; a ``KeyMap`` is what somebody has made of it.
package enum Keys {
  package static let table: [KeyEntry] =
    time + replica + message + look + Page.allCases.flatMap { $0.entry.keys } + program

  private static let replica = [
    KeyEntry(
      [.character("b")], "b", .faults, "faults",
      "opens the menu of faults for it; a fault that cannot happen now says why", in: .replica,
      rank: 6),
    KeyEntry(
      (0...9).map { .character(Character(String($0))) }, "0-9", .focus(0), "focus",
      "focuses replica R0 to R9; Tab reaches all of them", in: .replica),
    KeyEntry(
      [.character("c")], "c", .crash, "crash", "crashes it", "press again: restarts it",
      in: .replica, command: "crash R0", rank: 2),
    KeyEntry(
      [.character("r")], "r", .restart, "restart", "restarts it from its stable storage",
      in: .replica, command: "restart R0"),
    KeyEntry(
      [.character("d")], "d", .delay, "delay",
      "delays everything it sends by 500 ms", "press again: heals its links", in: .replica,
      command: "delay R0>* 500ms", rank: 2),
    KeyEntry(
      [.character("e")], "e", .equivocate, "equivocate",
      "makes it tell half the others one thing and half another",
      "a primary is sent the requests that it needs; press again: honest; b offers variants",
      in: .replica, command: "equivocate R0", rank: 2),
    KeyEntry(
      [.character("u")], "u", .silence, "silence",
      "makes it send nothing but still receive", "press again: honest", in: .replica,
      command: "silence R0", rank: 11),
    KeyEntry(
      [.character("f")], "f", .fire, "fire timer", "its view-change timer runs out now",
      in: .replica, command: "fire R0 view-change"),
    KeyEntry(
      [.character("&")], "&", .members, "members",
      "the administrator asks that it joins the members, or leaves them", in: .replica,
      command: "request admin members 0: +R0"),
    KeyEntry(
      [.character("y")], "y", .why, "why",
      "why the last event happened, and how far each number has come and why", in: .replica, rank: 3
    ),
    KeyEntry(
      [.character("k")], "k", .state, "state",
      "shows its key-value state, disk, last replies and waiting requests",
      in: .replica,
      rank: 12),
  ]

  private static let message = [
    KeyEntry(
      [.up], "↑", .up, "select", "the previous message, or the previous replica", in: .message),
    KeyEntry(
      [.down, .character("j")], "↓ j", .down, "select",
      "the next message on its way, or the next replica", in: .message, rank: 14),
    KeyEntry(
      [.enter], "Enter", .inspect, "inspect", "shows its fields, its signature and its fate",
      in: .message, rank: 9),
    KeyEntry(
      [.character("g")], "g", .deliver, "deliver", "it arrives now", in: .message,
      command: "deliver #1", rank: 13),
    KeyEntry(
      [.character("x")], "x", .drop, "drop", "it is lost", in: .message, command: "drop #1",
      rank: 8),
    KeyEntry(
      [.character("w")], "w", .hold, "hold", "holds it on its way", "press again: releases it",
      in: .message, command: "hold #1"),
  ]

  private static let look =
    Page.allCases.map { page -> KeyEntry in
      let entry = KeyEntry(
        [.character(page.letter)], String(page.letter), .page(page),
        page.title, "the page \(page.title): \(page.entry.purpose)", in: .look,
        rank: page == .ladder ? 17 : nil)
      return page == .network || page == .diagram ? entry.optional : entry
    } + [
      KeyEntry(
        [.tab], "Tab", .nextPane, "pane", "the next replica, then the messages in flight",
        in: .look),
      KeyEntry([.backTab], "S-Tab", .previousPane, "pane", "the previous pane", in: .look),
      KeyEntry(
        [.character("z")], "z", .zoom, "zoom", "shows only the focused pane; Esc leads back",
        in: .look, rank: 16),
      KeyEntry(
        [.character("+"), .character("=")], "+", .bigger, "bigger",
        "fewer things, larger: for the back row", in: .look, rank: 21),
      KeyEntry(
        [.character("-")], "-", .smaller, "smaller", "more things, smaller", in: .look),
      KeyEntry(
        [.character("!")], "!", .invariants, "invariants",
        "the invariants: whether each holds; if not, when and by whom it was violated", in: .look,
        rank: 23),
      KeyEntry(
        [.character(";")], ";", .foldStatus, "STATUS",
        "in logs and on the ladder: shows STATUS messages and their answers in one line, or each alone",
        in: .look),
      KeyEntry(
        [.character("#")], "#", .details, "details",
        "shows or hides the messages in flight, the next event, the state hash and the seed",
        in: .look, rank: 10
      ).optional,
      KeyEntry(
        [.character("t")], "t", .theme, "theme", "dark, light, high contrast, no colour",
        in: .look, rank: 18),
      KeyEntry(
        [.character("i")], "i", .glyphs, "ASCII", "only plain ASCII characters, or line drawing",
        in: .look),
      KeyEntry(
        [.character("m")], "m", .mouse, "mouse",
        "gives the mouse to the terminal, which then selects text, or takes it back", in: .look),
      KeyEntry(
        [.character("s")], "s", .picture, "picture",
        "saves what is on the screen, as SVG and as text, and says where", in: .look),
      KeyEntry(
        [.control("l")], "Ctrl-L", .redraw, "redraw", "redraws the screen", in: .look),
    ]

  private static let program = [
    KeyEntry(
      [.character("n")], "n", .request, "request", "a client asks for something new", in: .program,
      command: "request alice append x a", rank: 4),
    KeyEntry(
      [.character("a")], "a", .load, "auto",
      "sends requests at regular intervals", "press again: stops",
      in: .program, command: "load 300ms", rank: 19),
    KeyEntry(
      [.character(":")], ":", .palette, "cmd", "a line for any command, with completion",
      in: .program, rank: 6),
    KeyEntry(
      [.character("A")], "A", .ask, "ask",
      "asks a question about this moment; where one is asked, a line for the answer", in: .program,
      rank: 9),
    KeyEntry(
      [.character("E")], "E", .exercises, "exercises",
      "the exercises, at the first that you have not solved", in: .program),
    KeyEntry(
      [.character("H")], "H", .hands, "hands",
      "a line for how many hands went up for each choice", in: .program),
    KeyEntry(
      [.character("?"), .function(1)], "? F1", .help, "help", "these keys", in: .program),
    KeyEntry(
      [.function(3)], "F3", .legend, "legend", "every mark and letter of the screen",
      in: .program),
    KeyEntry(
      [.function(2)], "F2", .tour, "tour", "five first steps", "press again, or Esc: leaves them",
      in: .program),
    KeyEntry(
      [.escape], "Esc", .close, "close",
      "closes the window over the page, or leads back to the page Cluster; never quits",
      in: .program),
    KeyEntry(
      [.character("q"), .control("c")], "q", .quit, "quit", "ends the program", in: .program),
  ]
}
