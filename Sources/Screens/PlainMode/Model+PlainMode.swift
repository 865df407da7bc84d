internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Plain mode, the line-based interface: reads one line and prints lines in reply.
///
/// It uses the same model as the screen, and commands take the same path as at the `:` prompt, so
/// both modes have the same abilities and information. The reply is a sentence for each step
/// forwards, or after `full` a line for each event; after a move backwards it is the new position.
extension Model {
  /// Handles one line of plain-mode input and prints the result, without escape codes or control
  /// characters.
  ///
  /// Any file operation that the caller must still carry out is returned as the effect.
  package mutating func handleLine(_ line: String, tell: (String) -> Void) -> UpdateEffect {
    func say(_ text: String) { tell(text.visible) }
    (overlay, notice, display.isPlainMode) = (nil, nil, true)
    guard line.utf8.count <= Self.longestLine else {
      tell("the line has \(line.utf8.count) bytes, but the limit is \(Self.longestLine)")
      return .none
    }
    // An empty line advances the lesson, but a comment or a Markdown code fence does nothing.
    guard !TextLines.isBlank(line) || line.allSatisfy(\.isWhitespace) else { return .none }
    var line = Typography.tidied(line).replacing("\t", with: " ").visible.trimmed
    if isBareAnswer(line) { line = "answer \(line)" }
    let start: Moment = moment(history.step)
    let response: UpdateEffect = respond(to: line, say)
    overlay = nil
    printNotice(tell)
    if moment(history.step) != start, upcomingCommand != nil {
      plain.commentary.upcomingCommandOffer.forEach(say)
    }
    return response
  }

  /// Executes a line as a plain-mode command or query, or otherwise as a prompt command.
  mutating func respond(to line: String, _ say: (String) -> Void) -> UpdateEffect {
    let words: [String] = line.split(separator: " ").map { $0.lowercased() }
    let rest: [String] = line.split(separator: " ").dropFirst().map(String.init)
    // If the argument is not a tab name, as in `tab 2` or `tab next`, let the prompt interpret the
    // line.
    if PlainModeCommand(words) == .page, let name = rest.first, Tab(word: name) == nil,
      let commands = interpretation(of: line)
    {
      return executeAndPrint(interpreted: commands, say)
    }
    guard let word = TabQuery(words) else {
      return PlainModeCommand(words).map { perform($0, rest, say) } ?? executeAndPrint(line, say)
    }
    if !world.knows(word) {
      say(world.refusalForGuests)
    } else if let lines = word.answer(&self, rest) {
      lines.forEach(say)
    } else if !rest.isEmpty, let commands = interpretation(of: line) {
      return executeAndPrint(interpreted: commands, say)
    } else {
      say("expected \(word.pattern)" + (word.pattern.contains("R1") ? "; \(validNames)" : ""))
    }
    return .none
  }

  private var validNames: String {
    let clients: String = world.clients.map(\.id.description).joined(separator: ", ")
    return "valid names are R0 to R\(machineCount - 1), \(clients)"
  }

  /// Returns whether the line answers the open question without the `answer` keyword.
  ///
  /// Free-text answers never count, because they could be commands.
  func isBareAnswer(_ line: String) -> Bool {
    guard let activeQuestion, !activeQuestion.isRevealed, !line.isEmpty else { return false }
    if Int(line) != nil { return true }
    return activeQuestion.question.kind != .word && activeQuestion.question.kind != .digest
      && PlainModeCommand([line]) == nil
      && (try? activeQuestion.question.guess(parsing: line, in: Vocabulary(world.configuration)))
        != nil
  }

  /// The maximum length of an input line in UTF-8 bytes, about twice the longest file path.
  static let longestLine = 10_000

  /// Prints the pending notice, if there is one.
  package mutating func printNotice(_ tell: (String) -> Void) {
    if let notice { tell(notice.text.visible) }
    notice = nil
    guard let report = window as? TextWindow, report.isReport else { return }
    for line in report.lines { tell(line.visible) }
    overlay = nil
  }

  /// Prints the introductory lines that precede the first input.
  package func printGreeting(_ tell: (String) -> Void) {
    if let title = lesson?.scenario.title { tell(title.visible) }
    if let lesson {
      tell("this lesson has \(pluralised(lesson.total, "stop")); press Enter for the next stop")
    } else {
      tell("press Enter to run the next event")
    }
    tell("type `help` to list the commands or `quit` to quit")
    for line in plain.commentary.whereLines { tell(line) }
  }

  /// The input prompt shown on a terminal, such as `step 12 main> `.
  package var plainModePrompt: String {
    "step \(history.step) \(history.branches[history.branch].name)> "
  }

  /// A copy of the model in plain mode with ASCII glyphs, so that a screen reader can speak all of
  /// its output.
  var plain: Model {
    var model = self
    (model.preferences.glyphs, model.display.isPlainMode) = (.ascii, true)
    return model
  }

  /// Returns the lines that answer a query.
  ///
  /// Crash-tolerant protocols keep no certificates, so the reasons why a phase was reached are
  /// taken from the history.
  func answer(_ query: Query) -> [String] {
    let lines = plainFormatter.answer(query, in: world)
    guard !world.supports(.certificates), case .cell(let replica, let milestone, let n) = query,
      replica.index < world.machines.count, world.hasReached(milestone, n, at: replica)
    else { return lines }
    var model = plain
    model.cursor.replica = replica
    let reasons = WhyDrawing(scene: Scene(model)).computeAnswer(WhyCell(n, milestone)).lines
    return reasons == lines ? lines : lines + reasons.map { "  " + $0 }
  }

  // MARK: Reporting steps

  /// Runs `body`, then prints the steps that it moved through, or the new position after a move
  /// backwards.
  mutating func follow(
    _ say: (String) -> Void, _ body: (inout Model) -> UpdateEffect
  ) -> UpdateEffect {
    let (start, count) = (moment(history.step), history.branches.count)
    let response = body(&self)
    guard history.branches.count >= count else {
      say(place)
      return response
    }
    let common = lastCommon(with: start)
    if common < start.step, common < history.step {
      say("going back to step \(common) and continuing from there:")
    }
    if history.step > common {
      tellSteps((common + 1)...history.step, say)
    } else if common < start.step {
      say(place)
    }
    return response
  }

  /// Prints the events of the given steps, unless the user interrupts.
  private func tellSteps(_ steps: ClosedRange<Int>, _ say: (String) -> Void) {
    let formatter: EventFormatter = plainFormatter
    var next = steps.lowerBound
    while next <= steps.upperBound {
      if pending.isStopped() {
        say("steps \(next) to \(steps.upperBound) were not printed")
        return
      }
      // End each batch at the history's next snapshot, so that no step is replayed twice.
      let last = min(steps.upperBound, (next / History.stride + 1) * History.stride)
      history.visit(next...last) { those in
        if !preferences.printsBriefly {
          for traceEvent in those { say(formatter.plain(traceEvent)) }
        } else if let first = those.first {
          say(
            "step \(first.step), \(first.time.rounded) s: \(Narrator(world).sentences(those)[0])"
          )
        }
      }
      next = last + 1
    }
  }

  /// Executes a navigation command and prints only the new position.
  mutating func jump(_ line: String, _ say: (String) -> Void) -> UpdateEffect {
    let response = enter(line, say)
    if notice?.isRefusal != true { say(place) }
    return response
  }

  /// Returns the last step that the paths to the current moment and to `earlier` have in common.
  private func lastCommon(with earlier: Moment) -> Int {
    var step = min(earlier.step, history.step)
    while step > 0 {
      let there = history.owner(of: Moment(branch: earlier.branch, step: step))
      if there == history.owner(of: step) { break }
      // The branches differ at this step, so skip back to the later of their two fork points.
      step = max(history.branches[there].fork, history.branches[history.owner(of: step)].fork)
    }
    return step
  }

  /// The current step, branch and simulated time, as one line.
  private var place: String {
    "step \(history.step) of \(history.end) on branch \(history.branches[history.branch].name), "
      + "\(world.now.rounded) s"
  }
}
