package import Language

/// Static checks of a lesson's structure.
extension Scenario {
  /// The errors that can be found without playing the lesson, in order: lines that have no meaning
  /// in their position.
  package var lessonErrors: [LanguageError] {
    var found: [LanguageError] = []
    func note(_ index: Int, _ problem: String, _ expected: String? = nil) {
      found.append(
        LanguageError(line: lines[index].number, column: 1, problem: problem, expected: expected))
    }
    /// The indices of the open `ask` line and of the open `free` or `task` line, to which later
    /// lines belong.
    var (asked, handed): (Int?, Int?)
    var lastStop: Int?
    for (index, line) in lines.enumerated() {
      if case .lesson(let lesson) = line.statement {
        switch lesson {
        case .ask:
          if asked != nil {
            note(
              index, "the previous question is never answered", "a `reveal` line before this one")
          }
          (asked, handed) = (index, nil)
        case .choice(let choice) where isRepeated(choice, at: index, since: asked):
          note(index, "this choice repeats an earlier one")
        case .choice, .answer, .because:
          if asked == nil {
            note(index, "this line is not part of a question", "an `ask` line before it")
          }
        case .reveal:
          if asked == nil {
            note(index, "there is no open question to reveal", "an `ask` line before it")
          }
          (asked, handed) = (nil, nil)
        case .free: handed = index
        case .task:
          handed = index
          if assignment(at: index)?.goals.isEmpty == true {
            note(index, "this task has no goal", "a `goal` line after it")
          }
        case .when, .until, .goal, .allow, .limit, .hint, .solution:
          if handed == nil {
            note(
              index, "this line is not part of free play or a task",
              "a `free` or `task` line before it")
          }
        case .show, .focus, .big, .point, .presenterNote: break
        }
      }
      if !line.statement.isPart, handed != index { handed = nil }
      if let task = exercise?.line, index > task, !line.statement.isPart {
        note(
          index, "this line never runs, because it follows the task on line \(lines[task].number)",
          "the task at the end of the file")
      }
      if case .stop(nil) = line.statement, let lastStop, lastStop == index - 1 {
        note(index, "there is no command or narration between this stop and the previous one")
      }
      if line.statement.isStop { lastStop = index }
    }
    if let asked { note(asked, "this question is never answered", "a `reveal` line after it") }
    if let lastStop,
      let next = lines.indices.first(where: { $0 > lastStop && isRecordedAction(at: $0) }),
      !lines[lastStop...].contains(where: { if case .say = $0.statement { true } else { false } })
    {
      note(
        next, "the commands after the last stop have no narration", "a `stop` line after them")
    }
    return found
  }

  private func isRecordedAction(at index: Int) -> Bool {
    switch lines[index].statement {
    case .command, .time: true
    default: false
    }
  }

  private func isRepeated(_ choice: LessonLine.Choice, at index: Int, since asked: Int?) -> Bool {
    guard let asked else { return false }
    return lines[asked..<index].contains {
      if case .lesson(.choice(let other)) = $0.statement {
        other.text == choice.text
      } else {
        false
      }
    }
  }
}
