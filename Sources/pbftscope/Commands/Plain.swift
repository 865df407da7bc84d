internal import Cells
internal import Language
internal import Platform
internal import Screens

/// The linear mode: `pbftscope --plain`.
extension Sitting {
  /// How large a page is that is asked for as text, unless another size is named.
  private static let pageSize = Size(columns: 80, rows: 24)

  /// Takes lines until one says quit, or there are no more; each is answered before the next is read.
  ///
  /// No terminal is needed and none is changed. A prompt is shown where a person types.
  ///
  /// Mistakes in the settings come first.
  mutating func converse(telling problems: [String] = []) throws {
    // A solved session is announced at the first update, which needs the exercises and plain hints.
    lookForDemos()
    model.isSpoken = true
    _ = model.update(.resize(Self.pageSize))
    let isTyped = isatty(STDIN_FILENO) == 1
    if isTyped { model.isStopped = Interruption.isWaiting }
    var output = LineWriter()
    for problem in problems { output.write(problem) }
    model.tellNotice { output.write($0) }
    model.greet { output.write($0) }
    output.flush()
    let input: LineReader = LineReader(.standardInput())
    while output.isWhole {
      if isTyped { Standard.send(model.linearPrompt.visible, on: STDOUT_FILENO) }
      guard let line = try input.nextText() else {
        if isTyped { output.write("") }
        break
      }
      guard isTyped ? Interruption.wait(during: { answer(line, &output) }) : answer(line, &output)
      else { break }
    }
    recordAll()
    try output.finish()
  }

  /// Does what a line says; false if that is to quit.
  private mutating func answer(_ line: String, _ output: inout LineWriter) -> Bool {
    var answer: [String] = []
    let response = model.hear(line) { answer.append($0) }
    // Whatever has been answered is in the journal, however the program ends.
    record()
    // What was stopped at once has a short answer.
    let isShort = model.isStopped() && answer.count <= 100
    for line in answer {
      if !isShort, model.isStopped() {
        output.write("…")
        answer.suffix(2).forEach { output.write($0) }
        break
      }
      output.write(line)
    }
    if response == .quit { return false }
    carryOut(response)
    record()
    model.tellNotice { output.write($0) }
    output.flush()
    return true
  }

  /// What concerns files; what concerns the look of a screen means nothing here.
  private mutating func carryOut(_ response: Response) {
    switch response {
    case .save(let path): save(path)
    case .load(let path, let line): load(path, toLine: line, by: Interruption.read)
    case .open(let path): open(path, by: Interruption.read)
    case .begin(let configuration): begin(configuration)
    case .picture: savePicture(of: Self.pageSize)
    case .none, .redraw, .mouse, .quit: break
    }
  }
}
