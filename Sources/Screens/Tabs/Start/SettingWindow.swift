internal import Cells
internal import Language
internal import Simulation

/// The window for changing a setting, by picking a suggested value or typing one.
struct SettingWindow: ListWindow {
  /// The setting that the window changes.
  enum Subject: Hashable, Sendable {
    case world(Setting)
    /// The playback speed, which takes effect immediately.
    case pace
  }

  let subject: Subject
  /// The settings for the new cluster.
  let draft: Configuration
  /// The setting's current value as text.
  let present: String
  let takesTypedKeys: Bool = true
  /// The index of the selected line; the line after the suggested values holds the typed value.
  var choice: Int
  var typed = ""

  /// The maximum length of a typed value.
  static let longest = 40

  /// Creates the window with the current value selected.
  init(_ subject: Subject, of draft: Configuration, in scene: Scene) {
    (self.subject, self.draft) = (subject, draft)
    present =
      if case .world(let setting) = subject { setting.text(in: draft) } else {
        scene.preferences.speed.word
      }
    choice = Self.values(of: subject).map(\.text).firstIndex(of: present) ?? 0
  }

  /// The values that are offered.
  var values: [Completion] { Self.values(of: subject) }

  private static func values(of subject: Subject) -> [Completion] {
    switch subject {
    case .world(let setting): setting.values
    case .pace: Speed.allCases.map { Completion($0.word, $0.meaning) }
    }
  }

  var name: String {
    switch subject {
    case .world(let setting): setting.word
    case .pace: "pace"
    }
  }

  var explanation: String {
    switch subject {
    case .world(let setting): setting.explanation
    case .pace: "the playback speed, which the keys * and _ also change"
    }
  }

  /// Whether the user may type a value other than the suggested ones.
  var takesText: Bool { if case .world = subject { true } else { false } }

  /// Returns the value on a line; nil for the typed-value line while it is empty.
  func value(_ line: Int) -> String? {
    if values.indices.contains(line) { return values[line].text }
    return typed.isEmpty ? nil : typed
  }

  /// Returns the draft configuration with the setting changed, or the error if the value is
  /// invalid.
  func changed(_ setting: Setting, to text: String) -> Result<Configuration, LanguageError> {
    do throws(LanguageError) {
      return .success(try setting.set(to: text, in: draft))
    } catch {
      return .failure(error)
    }
  }

  /// Returns the error message for an invalid value, with a valid alternative if there is one; nil
  /// if the value is valid.
  func obstacle(to text: String) -> String? {
    guard case .world(let setting) = subject,
      case .failure(let error) = changed(setting, to: text)
    else { return nil }
    return error.message
      + (nearest(to: text, setting).map { "; try \(setting.word)=\($0)" } ?? "")
  }

  /// Returns the valid suggested value that is numerically closest to `text`.
  private func nearest(to text: String, _ setting: Setting) -> String? {
    func number(_ text: String) -> Int { Int(text.prefix { $0.isNumber }) ?? 0 }
    let wanted = number(text)
    let possible = setting.values.map(\.text).filter { value in
      if case .success = changed(setting, to: value) { true } else { false }
    }
    return possible.min { abs(number($0) - wanted) < abs(number($1) - wanted) }
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let last = values.count - (takesText ? 0 : 1)
    switch key {
    case .up: choice = max(choice - 1, 0)
    case .down: choice = min(choice + 1, last)
    case .pageUp, .home: choice = 0
    case .pageDown, .end: choice = last
    case .enter:
      takeValue(&context)
    case .backspace where takesText:
      if typed.isEmpty { choice = 0 } else { typed.removeLast() }
    case .character(let character) where isOfValue(character):
      guard typed.count < SettingWindow.longest else { return true }
      typed.append(character)
      choice = last
    default: return false
    }
    return true
  }

  /// Returns whether a character is typed into the value.
  ///
  /// A value starts with a digit or with the first letter of a suggested value.
  private func isOfValue(_ character: Character) -> Bool {
    guard takesText, character.isASCII else { return false }
    if character.isNumber || !typed.isEmpty {
      return character.isNumber || character.isLetter || character == "." || character == "-"
    }
    return character.isLetter && values.contains { $0.text.hasPrefix(String(character)) }
  }

  /// Applies the value on the selected line, or shows why it is invalid.
  private func takeValue(_ context: inout ActionContext) {
    guard let value = value(choice) else { return context.refuse("type a value for \(name) first") }
    switch subject {
    case .pace:
      let speed: Speed = Speed.allCases[min(choice, Speed.allCases.count - 1)]
      context.request(.setSpeed(speed))
      context.notice = Notice("pace \(speed.word): \(speed.meaning)")
    case .world(let setting):
      guard case .success(let configuration) = changed(setting, to: value) else {
        return context.refuse(obstacle(to: value) ?? "")
      }
      context.request(.action(.onTab(StartAction.configure(configuration))))
      context.notice = Notice(
        "\(setting.word)=\(value) is set for the new cluster; the last row starts it")
    }
    context.request(.closeWindow)
  }

  func chooser(in scene: Scene) -> Chooser {
    let width = (values.map(\.text.columns).max() ?? 0) + 2
    var lines: [Chooser.Line] = []
    for (index, value) in values.enumerated() {
      lines.append(.init(spans: line(value, width, in: scene), choice: index))
    }
    if takesText {
      let typed = typed + text(scene.glyphs.cursor)
      lines.append(
        .init(
          spans: [Span("  other value: ", .label), Span(typed, Style(.key))],
          choice: values.count))
    }
    return Chooser(
      title: name, lines: lines, chosen: choice, detail: detail(in: scene),
      keys: takesText
        ? "Enter: select  Esc: close  or type a value" : "Enter: select  Esc: close")
  }

  private func line(_ value: Completion, _ width: Int, in scene: Scene) -> [Span] {
    let word = value.text.left(width)
    if value.text == present {
      return [
        Span("\(text(scene.glyphs.done)) ", .done), Span(word, Style(.key)),
        Span(value.explanation),
      ]
    }
    if obstacle(to: value.text) != nil {
      return [
        Span("\(text(scene.glyphs.refused)) ", .quiet), Span(word, .quiet),
        Span(value.explanation, .quiet),
      ]
    }
    return [Span("  "), Span(word, Style(.key)), Span(value.explanation)]
  }

  private func detail(in scene: Scene) -> [[Span]] {
    let first = [Span(scene.ascii(explanation))]
    guard let value = value(choice) else { return [first] }
    if let obstacle = obstacle(to: value) {
      return [first, [Span("not possible: \(obstacle)", .fault)]]
    }
    return [first]
  }
}
