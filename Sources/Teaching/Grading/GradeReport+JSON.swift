internal import FileFormats
internal import Language

/// The JSON reports, in PBFTScope's own format and in the formats of grading platforms.
extension GradeReport {
  var json: JSON {
    .object([
      ("format", .string("pbftscope-grades")), ("version", .number(1)),
      ("exercise", .string(exerciseTitle)), ("exercise_file", .string(exerciseFile)),
      (
        "grades",
        .array(
          grades.map { grade in
            .object(
              [
                ("name", .string(grade.submissionName)), ("points", .number(grade.points)),
                ("most_points", .number(grade.maxPoints)),
                ("commands", .number(grade.commandCount)),
                (
                  "problem",
                  grade.submissionError.map {
                    .object([("line", .number($0.line)), ("text", .string($0.text))])
                  } ?? .null
                ),
                (
                  "goals",
                  .array(
                    grade.goals.map { goal in
                      .object([
                        ("text", .string(goal.text)), ("points", .number(goal.points)),
                        ("reached", .bool(goal.isReached)),
                        ("step", goal.reachedOrViolatedStep.map { .number($0) } ?? .null),
                        ("why", .array(goal.reasons.map { .string($0) })),
                      ])
                    })
                ),
                ("student", grade.student.map(JSON.string) ?? .null),
                (
                  "warnings",
                  .array(
                    grade.warnings.map {
                      .object([("line", .number($0.line)), ("text", .string($0.text))])
                    })
                ),
                ("review", grade.review?.json ?? .null),
                ("branch", grade.branch.map(JSON.string) ?? .null),
              ])
          })
      ),
      ("marked_for_review", .number(reviewCount)),
    ])
  }

  /// Returns a Gradescope result, as specified at
  /// gradescope-autograders.readthedocs.io/en/latest/specs.
  func gradescopeReport(for grade: Grade) -> JSON {
    let output: String = (grade.remarks + grade.warnings.map(\.description) + [exerciseLine])
      .joined(separator: "\n")
    // Request plain-text output. Gradescope renders HTML by default, and the output quotes the
    // student's submission.
    let plainTextFormat: JSON = .string("text")
    return .object([
      ("score", .number(grade.points)), ("output", .string(output)),
      ("output_format", plainTextFormat), ("test_output_format", plainTextFormat),
      ("test_name_format", plainTextFormat),
      ("visibility", .string("visible")),
      (
        "tests",
        .array(
          grade.goals.map { goal in
            .object([
              ("name", .string(goal.text)), ("name_format", plainTextFormat),
              ("score", .number(goal.isReached ? goal.points : 0)),
              ("max_score", .number(goal.points)),
              ("status", .string(goal.isReached ? "passed" : "failed")),
              ("output", .string(grade.explanation(goal))), ("output_format", plainTextFormat),
              ("visibility", .string("visible")),
            ])
          })
      ),
    ])
  }

  /// Returns a result for the Classroom 50 grading platform (foundation50/classroom50), in its
  /// schema classroom50/result/v1.
  func classroom50Report(for grade: Grade, _ context: SubmissionMetadata) -> JSON {
    .object(
      [("schema", .string("classroom50/result/v1"))] + context.map { ($0.0, .string($0.1)) } + [
        ("score", .number(grade.points)), ("max-score", .number(grade.maxPoints)),
        (
          "tests",
          .array(
            grade.goals.map { goal in
              .object([
                // The grading platform shows the test name in a Markdown table, so escape it.
                ("test-name", .string(goal.text.escapedForMarkdown)),
                ("passed", .bool(goal.isReached)),
                ("score", .number(goal.isReached ? goal.points : 0)),
                ("max-score", .number(goal.points)),
                ("output", .string(withExercise(grade.explanation(goal)))),
              ])
            })
        ),
      ])
  }

  /// Returns an Exercism result, following version 3 of
  /// exercism.org/docs/building/tooling/test-runners/interface.
  func exercismReport(for grade: Grade) -> JSON {
    // The status `error` means that the submission could not be run at all.
    if grade.submissionError != nil, grade.commandCount == 0, grade.points == 0 {
      return .object([
        ("version", .number(3)), ("status", .string("error")),
        // Escape control characters, because Exercism interprets terminal escape codes in messages.
        ("message", .string(withExercise(grade.remarks.joined(separator: "\n")))),
        ("tests", .array([])),
      ])
    }
    return .object([
      ("version", .number(3)), ("status", .string(grade.hasFullMarks ? "pass" : "fail")),
      ("message", .null),
      (
        "tests",
        .array(
          grade.goals.map { goal in
            .object([
              ("name", .string(goal.text)), ("status", .string(goal.isReached ? "pass" : "fail")),
              (
                "message",
                goal.isReached && grade.remarks.isEmpty ? .null : .string(grade.explanation(goal))
              ),
              ("output", .string(withExercise(""))), ("test_code", .string(goal.text)),
            ])
          })
      ),
    ])
  }

  /// Adds the exercise's file to a text, for a format that has no field for it.
  private func withExercise(_ text: String) -> String {
    (text.isEmpty ? "" : text + "\n") + exerciseLine.escapingControlCharacters
  }

  /// The grades in the Common Test Report Format (ctrf.io).
  var ctrfReport: JSON {
    let goals = grades.flatMap { grade in grade.goals.map { (grade, $0) } }
    let passedCount = goals.count { $0.1.isReached }
    return .object([
      ("reportFormat", .string("CTRF")), ("specVersion", .string("0.0.0")),
      (
        "results",
        .object([
          ("tool", .object([("name", .string("pbftscope"))])),
          ("extra", .object([("exercise", .string(exerciseFile))])),
          (
            "summary",
            .object([
              ("tests", .number(goals.count)), ("passed", .number(passedCount)),
              ("failed", .number(goals.count - passedCount)), ("pending", .number(0)),
              ("skipped", .number(0)), ("other", .number(0)), ("start", .number(startTime)),
              ("stop", .number(endTime)),
            ])
          ),
          (
            "tests",
            .array(
              goals.map { grade, goal in
                .object(
                  [
                    ("name", .string(goal.text)),
                    ("status", .string(goal.isReached ? "passed" : "failed")),
                    ("duration", .number(0)), ("suite", .array([.string(grade.submissionName)])),
                  ]
                    + (goal.isReached && grade.remarks.isEmpty
                      ? [] : [("message", .string(grade.explanation(goal)))]))
              })
          ),
        ])
      ),
    ])
  }
}

extension Grade.Review {
  fileprivate var json: JSON {
    .object([
      ("line", .number(line)), ("text", .string(description)), ("points", .number(points)),
      ("other_points", .number(otherPoints)),
    ])
  }
}
