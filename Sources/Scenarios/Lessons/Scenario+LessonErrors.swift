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
    var (questionLineIndex, assignmentLineIndex): (Int?, Int?)
    var lastLessonStopIndex: Int?
    let taskLineIndex: Int? = exercise?.line
    for (index, line) in lines.enumerated() {
      if case .lesson(let lessonStatement) = line.statement {
        switch lessonStatement {
        case .ask:
          if questionLineIndex != nil {
            addError(
              index, "the previous question is never answered", "a `reveal` line before this one")
          }
          (questionLineIndex, assignmentLineIndex) = (index, nil)
        case .choice(let choice) where isRepeated(choice, at: index, since: questionLineIndex):
          addError(index, "this choice repeats an earlier one")
        case .choice, .answer, .answerExplanation:
          if questionLineIndex == nil {
            addError(index, "this line is not part of a question", "an `ask` line before it")
          }
        case .reveal:
          if questionLineIndex == nil {
            addError(index, "there is no open question to reveal", "an `ask` line before it")
          }
          (questionLineIndex, assignmentLineIndex) = (nil, nil)
        case .freePlay: assignmentLineIndex = index
        case .task:
          assignmentLineIndex = index
          if assignment(at: index)?.goals.isEmpty == true {
            addError(index, "this task has no goal", "a `goal` line after it")
          }
        case .picture where isPictureHidden(at: index), .screen where isPictureHidden(at: index):
          addError(index, "this picture is never shown", "a `stop` line after it")
        case .conditionalText where isDetailOfAnswer(at: index): break
        case .questionMarker where !lines[index...].contains(where: \.statement.isAnswer):
          addError(index, "this question is never answered", "`outcome` or `play-answer` after it")
        case .conditionalText, .targetCondition, .goal, .allowedCommands, .limit, .hint, .solution,
          .omittedSolution:
          if assignmentLineIndex == nil {
            addError(
              index, "this line is not part of free play or a task",
              "a `free` or `task` line before it")
          }
        case .show, .focus, .bigMode, .storedValues, .omit, .terminalText, .highlight, .picture,
          .screen, .presenterNote, .outcome, .questionMarker:
          break
        }
      }
      if !line.statement.belongsToPreviousLessonStop, assignmentLineIndex != index {
        assignmentLineIndex = nil
      }
      if let taskLineIndex, index > taskLineIndex,
        !line.statement.belongsToPreviousLessonStop
      {
        addError(
          index,
          "this line never runs, because it follows the task on line \(lines[taskLineIndex].number)",
          "the task at the end of the file")
      }
      if case .lessonStop(nil) = line.statement, let lastLessonStopIndex,
        lastLessonStopIndex == index - 1
      {
        addError(index, "there is no command or narration between this stop and the previous one")
      }
      if line.statement.isLessonStop { lastLessonStopIndex = index }
    }
    if let questionLineIndex {
      addError(questionLineIndex, "this question is never answered", "a `reveal` line after it")
    }
    if let lastLessonStopIndex,
      let nextCommandIndex = lines.indices.first(where: {
        $0 > lastLessonStopIndex && isCommand(at: $0)
      }),
      !lines[lastLessonStopIndex...].contains(where: {
        if case .say = $0.statement { true } else { false }
      })
    {
      addError(
        nextCommandIndex, "the commands after the last stop have no narration",
        "a `stop` line after them")
    }
    return errors
  }

  package func isCommand(at index: Int) -> Bool {
    switch lines[index].statement {
    case .command, .historyCommand: true
    default: false
    }
  }

  private func isRepeated(_ choice: LessonLine.Choice, at index: Int, since questionLineIndex: Int?)
    -> Bool
  {
    guard let questionLineIndex else { return false }
    return lines[questionLineIndex..<index].contains {
      if case .lesson(.choice(let other)) = $0.statement {
        other.text == choice.text
      } else {
        false
      }
    }
  }

  /// A second picture would replace this one, and an answer shows the cluster.
  private func isPictureHidden(at index: Int) -> Bool {
    func isPicture(_ statement: Statement) -> Bool {
      if case .lesson(.screen) = statement { true } else { statement.picture != nil }
    }
    let later = lines[(index + 1)...].lazy.map(\.statement)
    guard let next = later.first(where: { $0.isLessonStop || isPicture($0) }) else { return false }
    return next.isAnswer || isPicture(next)
  }

  private func isDetailOfAnswer(at index: Int) -> Bool {
    lines[..<index].last { !$0.statement.belongsToPreviousLessonStop }?.statement.isAnswer ?? false
  }
}
