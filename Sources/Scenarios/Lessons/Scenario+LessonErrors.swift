package import Language

/// Static checks of a lesson's structure.
extension Scenario {
  /// The structural errors that can be found without playing the lesson, such as a `choice` line
  /// outside a question.
  package var lessonErrors: [LanguageError] {
    var errors: [LanguageError] = []
    func addError(_ index: Int, _ problem: String, _ expected: String? = nil) {
      errors.append(
        LanguageError(line: lines[index].number, column: 1, problem: problem, expected: expected))
    }
    /// The indices of the lines that opened the current question and the current assignment.
    ///
    /// Each is nil while no such block is open.
    var (askIndex, assignmentIndex): (Int?, Int?)
    var lastPauseIndex: Int?
    for (index, line) in lines.enumerated() {
      if case .lesson(let lesson) = line.statement {
        switch lesson {
        case .ask:
          if askIndex != nil {
            addError(
              index, "the previous question is never answered", "a `reveal` line before this one")
          }
          (askIndex, assignmentIndex) = (index, nil)
        case .choice(let choice) where isRepeated(choice, at: index, since: askIndex):
          addError(index, "this choice repeats an earlier one")
        case .choice, .answer, .because:
          if askIndex == nil {
            addError(index, "this line is not part of a question", "an `ask` line before it")
          }
        case .reveal:
          if askIndex == nil {
            addError(index, "there is no open question to reveal", "an `ask` line before it")
          }
          (askIndex, assignmentIndex) = (nil, nil)
        case .freePlay: assignmentIndex = index
        case .task:
          assignmentIndex = index
          if assignment(at: index)?.goals.isEmpty == true {
            addError(index, "this task has no goal", "a `goal` line after it")
          }
        case .when, .until, .goal, .allow, .limit, .hint, .solution:
          if assignmentIndex == nil {
            addError(
              index, "this line is not part of free play or a task",
              "a `free` or `task` line before it")
          }
        case .show, .focus, .largeLayout, .point, .presenterNote: break
        }
      }
      if !line.statement.belongsToPreviousStop, assignmentIndex != index { assignmentIndex = nil }
      if let taskIndex = exercise?.line, index > taskIndex, !line.statement.belongsToPreviousStop {
        addError(
          index,
          "this line never runs, because it follows the task on line \(lines[taskIndex].number)",
          "the task at the end of the file")
      }
      if case .stop(nil) = line.statement, let lastPauseIndex, lastPauseIndex == index - 1 {
        addError(index, "there is no command or narration between this stop and the previous one")
      }
      if line.statement.pausesLesson { lastPauseIndex = index }
    }
    if let askIndex {
      addError(askIndex, "this question is never answered", "a `reveal` line after it")
    }
    if let lastPauseIndex,
      let nextCommandIndex = lines.indices.first(where: {
        $0 > lastPauseIndex && isCommandLine(at: $0)
      }),
      !lines[lastPauseIndex...].contains(where: {
        if case .say = $0.statement { true } else { false }
      })
    {
      addError(
        nextCommandIndex, "the commands after the last stop have no narration",
        "a `stop` line after them")
    }
    return errors
  }

  private func isCommandLine(at index: Int) -> Bool {
    switch lines[index].statement {
    case .command, .time: true
    default: false
    }
  }

  private func isRepeated(_ choice: LessonLine.Choice, at index: Int, since askIndex: Int?) -> Bool
  {
    guard let askIndex else { return false }
    return lines[askIndex..<index].contains {
      if case .lesson(.choice(let other)) = $0.statement {
        other.text == choice.text
      } else {
        false
      }
    }
  }
}
