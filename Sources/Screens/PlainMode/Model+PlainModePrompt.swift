internal import Cells
internal import Language
internal import PromptLanguage
internal import Simulation

/// Executes `:` prompt commands in plain mode.
extension Model {
  /// Carries out a command, answers a condition, or says what to type instead.
  mutating func executeAndPrint(_ line: String, _ say: (String) -> Void) -> UpdateEffect {
    let vocabulary: Vocabulary = Vocabulary(world.configuration)
    let rejection: LanguageError
    do throws(LanguageError) {
      return executeAndPrint(try PromptCommand(parsing: line, in: vocabulary), say)
    } catch { rejection = error }
    if let condition = try? Condition(parsing: line, in: vocabulary) {
      answer(condition, say)
      return .none
    }
    do throws(LanguageError) {
      return executeAndPrint(
        interpreted: try PromptCommand.interpreting(
          line, rejectedWith: rejection, in: promptContext),
        say)
    } catch {
      tell(error, in: line, say)
      return .none
    }
  }

  /// Returns the commands that the lenient parser reads into a line whose plain-mode arguments were
  /// invalid, if any.
  func interpretation(of line: String) -> [PromptCommand]? {
    try? PromptCommand.interpreting(
      line, rejectedWith: LanguageError(line: 1, column: 1, problem: ""), in: promptContext)
  }

  /// Prints the canonical form of commands, and carries them out.
  mutating func executeAndPrint(interpreted commands: [PromptCommand], _ say: (String) -> Void)
    -> UpdateEffect
  {
    say("read as: \(Self.canonicalText(of: commands))")
    guard commands.count > 1 else { return executeAndPrint(commands[0], say) }
    let response: UpdateEffect = follow(say) { $0.performAndSettle(commands) }
    if let refusal = prompt.refusal { showRefusal(refusal) }
    prompt.replace(with: "")
    return response
  }

  private mutating func performAndSettle(_ commands: [PromptCommand]) -> UpdateEffect {
    let start: (moment: Moment, world: World) = start
    defer { refreshDerivedState(start) }
    return execute(commands)
  }

  private mutating func executeAndPrint(_ command: PromptCommand, _ say: (String) -> Void)
    -> UpdateEffect
  {
    let line: String = command.text
    switch command {
    case .query(let query):
      answer(query).forEach(say)
      return .none
    case .file, .search: return enter(line, say)
    case .screen(let command): return executeAndPrint(command, say)
    case .classroom(.goOn, _) where lesson == nil:
      return executeAndPrint(ScreenCommand.word(.play), say)
    case .classroom:
      let passed: Int? = lesson?.lastPassed(in: history)
      let response: UpdateEffect = follow(say) { $0.enter(line, say) }
      if response == .none, notice == nil || lesson?.lastPassed(in: history) != passed {
        printQuestion(say)
      }
      return response
    case .statement(.time(.goTo)): return jump(line, say)
    case .statement(.lesson(.show(let tabSelection))):
      let response: UpdateEffect = enter(line, say)
      guard notice?.isRefusal != true, let page = Tab(tabSelection) else { return response }
      return perform(.page, [page.word], say)
    case .statement:
      let outlook: String = LessonDrawing(scene: Scene(plain)).outlookOfStop
      let response: UpdateEffect = follow(say) { $0.enter(line, say) }
      // Drop a notice that only echoes the command; the printed events already confirm it.
      if notice?.text == line { notice = nil }
      let next: String = LessonDrawing(scene: Scene(plain)).outlookOfStop
      if notice == nil, next != outlook, !next.isEmpty { say("# \(next)") }
      return response
    }
  }

  private mutating func executeAndPrint(_ command: ScreenCommand, _ say: (String) -> Void)
    -> UpdateEffect
  {
    switch command {
    // Plain mode has its own versions of these commands.
    case .help, .state, .log, .word(.whereAmI), .word(.faults), .word(.invariants):
      return respond(to: command.text, say)
    case .word(.play):
      say("plain mode does not run by itself; running `run 1s`")
      return executeAndPrint("run 1s", say)
    case .word(.demos), .word(.exercises):
      let kind: DemoFile.Kind = command == .word(.demos) ? .lesson : .exercise
      for demo in library.demos where demo.kind == kind {
        say("open \(demo.name)  # \(demo.title)")
      }
      return .none
    case .word(.replay): return jump("goto 0", say)
    case .word(.faster), .word(.slower), .word(.zoom), .word(.redraw), .word(.legend), .word(.tour):
      say("`\(command.text)` works only in the full-screen display; try `help`")
      return .none
    case .theme, .pace, .turn, .word(.pause), .word(.picture), .word(.quit), .word(.saveAndQuit):
      return enter(command.text, say)
    }
  }

  /// Types the line into the prompt, presses Enter, and reports any error.
  mutating func enter(_ line: String, _ say: (String) -> Void) -> UpdateEffect {
    overlay = .prompt
    prompt.replace(with: line)
    let response: UpdateEffect = update(.key(.enter))
    if let error = prompt.error { tell(error, in: line, say) }
    if let refusal = prompt.refusal { showRefusal(refusal) }
    prompt.replace(with: "")
    return response
  }

  private func answer(_ condition: Condition, _ say: (String) -> Void) {
    do throws(CommandError) {
      try world.resolve(condition)
      say("\(world.holds(condition) ? "yes" : "no"): \(condition.text)")
    } catch {
      say(error.description)
    }
  }

  private func tell(_ error: LanguageError, in line: String, _ say: (String) -> Void) {
    // Print at most 60 columns of the line on each side of the error.
    let before: String = String(line.unicodeScalars.prefix(error.column - 1)).suffix(columns: 60)
    let after: String = String(line.unicodeScalars.dropFirst(error.column - 1)).prefix(columns: 60)
    say(before + after)
    say(String(repeating: " ", count: before.columns) + "^")
    say("column \(error.column): \(error.message)")
    if error.column == 1, error.suggestions.isEmpty { say("type `help` to list the commands") }
  }
}
