package import Cells
internal import Language

/// The text that the user types during long work, which waits until that has ended.
///
/// Other keys are discarded meanwhile. If the key that opens a prompt were too, the letters that
/// come after the work would act as keys.
struct TypedAhead: Sendable {
  /// Each input, and its action if it is the key that opens a prompt or a window for text.
  var inputs: ArraySlice<(input: Input, opener: Action?)> = []
  /// The text that is being typed, to show with the progress; nil after Enter.
  var editor: LineEditor?

  /// Discards the commands that were meant to follow work which the user has stopped; notes stay.
  mutating func discardEnteredCommands() {
    var kept: ArraySlice<(input: Input, opener: Action?)> = []
    var startOfCommand: Int?
    for typed in inputs {
      if let opener = typed.opener { startOfCommand = opener == .addNote ? nil : kept.endIndex }
      kept.append(typed)
      if typed.input == .key(.enter), let startOfCommand { kept.removeSubrange(startOfCommand...) }
    }
    inputs = kept
  }
}

extension Model {
  /// Keeps an input that came during long work, if it opens a prompt or continues its text.
  package mutating func keepIfText(_ input: Input) {
    guard workQueue.typedAhead.editor != nil else {
      guard case .key(let key) = input, let action = keys.action(for: key, on: tab),
        action.opensText
      else { return }
      workQueue.typedAhead.inputs.append((input, action))
      workQueue.typedAhead.editor = LineEditor(key.label + " ")
      return
    }
    workQueue.typedAhead.inputs.append((input, nil))
    switch input {
    case .key(.enter): workQueue.typedAhead.editor = nil
    case .key(.character(let character)): workQueue.typedAhead.editor?.insert(character)
    case .key(let key): _ = workQueue.typedAhead.editor?.edit(with: key)
    default: break
    }
  }

  /// Whether the work has ended, and kept inputs are yet to be handled.
  package var hasTypedInput: Bool { !isWorking && !workQueue.typedAhead.inputs.isEmpty }

  /// Returns the next input that was kept, once the work has ended; the caller passes it to `update`.
  package mutating func takeTypedInput() -> Input? {
    guard !isWorking else { return nil }
    guard let (input, opener) = workQueue.typedAhead.inputs.popFirst() else {
      // The rest of an unfinished text goes straight to its prompt.
      workQueue.typedAhead.editor = nil
      return nil
    }
    // The work may have left a prompt or a window, for which the text was not meant.
    if opener != nil, isTabCovered { returnToTab() }
    return input
  }

  /// The progress of the work, followed by the end of any text that waits for it.
  var progressWithTypedText: Notice? {
    guard let progress = workQueue.progress, !workQueue.typedAhead.inputs.isEmpty else {
      return workQueue.progress
    }
    let typed: String? = workQueue.typedAhead.editor.map { "then " + $0.text.suffix(columns: 60) }
    return Notice("\(progress.text); \(typed ?? "what you typed comes next")")
  }
}

extension Action {
  /// Whether letters after the action's key are text.
  fileprivate var opensText: Bool {
    switch self {
    case .addNote, .openCommandPrompt, .enterPollResults, .save, .faultMenu, .help,
      .showTab(.rules), .showTab(.start):
      true
    default: false
    }
  }
}
