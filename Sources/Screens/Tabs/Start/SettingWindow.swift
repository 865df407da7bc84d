internal import Cells
internal import Language
internal import Simulation

/// The window for changing a setting, by picking a suggested value or typing one.
struct SettingWindow: ListWindow {
  /// The setting that the window changes.
  enum EditedSetting: Hashable, Sendable {
    case cluster(Setting)
    /// The playback speed, which takes effect immediately.
    case playbackSpeed
  }

  let editedSetting: EditedSetting
  /// The configuration that the user is editing on the Start tab, for a cluster that has not
  /// started yet.
  let draftConfiguration: Configuration
  /// The setting's current value as text.
  let currentValue: String
  let receivesRawKeys: Bool = true
  /// The index of the selected line; the line after the suggested values holds the typed value.
  var selectedItemIndex: Int
  var typedValue: LineEditor = LineEditor()

  /// The maximum length of a typed value.
  static let maxTypedLength = 40

  /// Creates the window and selects the current value, or the first line if that value is not
  /// listed.
  init(_ editedSetting: EditedSetting, of draftConfiguration: Configuration, in scene: Scene) {
    (self.editedSetting, self.draftConfiguration) = (editedSetting, draftConfiguration)
    currentValue =
      if case .cluster(let setting) = editedSetting { setting.text(in: draftConfiguration) } else {
        scene.preferences.speed.label
      }
    selectedItemIndex =
      Self.suggestedValues(of: editedSetting).map(\.text).firstIndex(of: currentValue) ?? 0
  }

  /// The suggested values that the window lists.
  var suggestedValues: [Completion] { Self.suggestedValues(of: editedSetting) }

  private static func suggestedValues(of editedSetting: EditedSetting) -> [Completion] {
    switch editedSetting {
    case .cluster(let setting): setting.suggestedValues
    case .playbackSpeed: Speed.allCases.map { Completion($0.label, $0.explanation) }
    }
  }

  var name: String {
    switch editedSetting {
    case .cluster(let setting): setting.keyword
    case .playbackSpeed: "pace"
    }
  }

  var explanation: String {
    switch editedSetting {
    case .cluster(let setting): setting.explanation
    case .playbackSpeed: "the playback speed, which the keys * and _ also change"
    }
  }

  /// Whether the user may type a value other than the suggested ones.
  var takesText: Bool { if case .cluster = editedSetting { true } else { false } }

  /// Returns the suggested or typed value on the given line; nil if the user has yet to type it.
  func value(onLine line: Int) -> String? {
    if suggestedValues.indices.contains(line) { return suggestedValues[line].text }
    return typedValue.isEmpty ? nil : typedValue.text
  }

  /// Returns the draft configuration with the setting changed, or the error if the value is
  /// invalid.
  func configurationByChanging(_ setting: Setting, to text: String) -> Result<
    Configuration, LanguageError
  > {
    do throws(LanguageError) {
      return .success(try setting.applyingValue(text, to: draftConfiguration))
    } catch {
      return .failure(error)
    }
  }

  /// Returns the error message for an invalid value, or nil if the value is valid.
  ///
  /// The message offers the nearest valid suggested value, if there is one.
  func validationError(for text: String) -> String? {
    guard case .cluster(let setting) = editedSetting,
      case .failure(let error) = configurationByChanging(setting, to: text)
    else { return nil }
    return error.message
      + (nearestValidValue(to: text, setting).map { "; try \(setting.keyword)=\($0)" } ?? "")
  }

  /// Returns the valid suggested value whose leading integer is closest to that of `text`.
  private func nearestValidValue(to text: String, _ setting: Setting) -> String? {
    func number(_ text: String) -> Int { Int(text.prefix { $0.isNumber }) ?? 0 }
    let target = number(text)
    let validValues = setting.suggestedValues.map(\.text).filter { value in
      if case .success = configurationByChanging(setting, to: value) { true } else { false }
    }
    return validValues.min { abs(number($0) - target) < abs(number($1) - target) }
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let lastLineIndex = suggestedValues.count - (takesText ? 0 : 1)
    let isTyping: Bool = selectedItemIndex == lastLineIndex || key == .backspace
    if isTyping, !typedValue.isEmpty, typedValue.edit(with: key) { return true }
    switch key {
    case .up, .down, .pageUp, .pageDown, .home, .end:
      return moveSelection(key, among: lastLineIndex + 1, &context)
    case .enter:
      chooseSelectedItem(&context)
    case .backspace where takesText:
      if selectedItemIndex == 0 { context.showError("nothing has been typed") }
      selectedItemIndex = 0
    case .character(let character) where takesText:
      guard typedValue.text.count < SettingWindow.maxTypedLength else {
        context.showError("a value has at most \(SettingWindow.maxTypedLength) characters")
        return true
      }
      typedValue.insert(character)
      selectedItemIndex = lastLineIndex
    default: return false
    }
    return true
  }

  /// Applies the value on the selected line, or shows why it is invalid.
  func chooseSelectedItem(_ context: inout ActionContext) {
    guard let value = value(onLine: selectedItemIndex) else {
      return context.showError("type a value for \(name) first")
    }
    switch editedSetting {
    case .playbackSpeed:
      let speed: Speed = Speed.allCases[min(selectedItemIndex, Speed.allCases.count - 1)]
      context.request(.setSpeed(speed))
      context.notice = Notice("pace \(speed.label): \(speed.explanation)")
    case .cluster(let setting):
      guard case .success(let configuration) = configurationByChanging(setting, to: value) else {
        return context.showError(validationError(for: value) ?? "")
      }
      context.request(.action(.onTab(StartTabAction.configure(configuration))))
      context.notice = Notice(
        "\(setting.keyword)=\(value) is set for the new cluster; the last row starts it")
    }
    context.request(.closeWindow)
  }

  /// Returns the window's content: the list of values, the selection and an explanation.
  func listContent(in scene: Scene) -> ListContent {
    let width = (suggestedValues.map(\.text.columns).max() ?? 0) + 2
    var lines: [ListContent.Line] = []
    for (index, value) in suggestedValues.enumerated() {
      lines.append(.init(spans: line(value, width, in: scene), itemIndex: index))
    }
    if takesText {
      let typedSpans: [Span] = typedValue.spans(
        columns: Self.maxTypedLength + 1, scene.glyphs, style: Style(.key))
      lines.append(
        .init(
          spans: [Span("  other value: ", .label)] + typedSpans,
          itemIndex: suggestedValues.count))
    }
    return ListContent(
      title: WindowTitle(name), lines: lines, selectedIndex: selectedItemIndex,
      detail: explanationLines(in: scene),
      keyHints: takesText
        ? "Enter: select  Esc: close  or type a value" : "Enter: select  Esc: close")
  }

  private func line(_ value: Completion, _ width: Int, in scene: Scene) -> [Span] {
    let paddedValue = value.text.leftAligned(width)
    if value.text == currentValue {
      return [
        Span("\(text(scene.glyphs.done)) ", .success), Span(paddedValue, Style(.key)),
        Span(value.explanation),
      ]
    }
    if validationError(for: value.text) != nil {
      return [
        Span("\(text(scene.glyphs.rejected)) ", .muted), Span(paddedValue, .muted),
        Span(value.explanation, .muted),
      ]
    }
    return [Span("  "), Span(paddedValue, Style(.key)), Span(value.explanation)]
  }

  private func explanationLines(in scene: Scene) -> [[Span]] {
    let explanationLine = [Span(scene.asciiIfNeeded(explanation))]
    guard let value = value(onLine: selectedItemIndex) else { return [explanationLine] }
    if let problem = validationError(for: value) {
      return [explanationLine, [Span("not possible: \(problem)", .fault)]]
    }
    return [explanationLine]
  }
}
