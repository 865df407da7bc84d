internal import PBFT

/// A question with the index of the branch on which it was asked.
package typealias RecordedQuestion = (branch: Int, question: AskedQuestion)

/// Records and finds the user's questions.
extension History {
  /// The last question on this branch that began before the current step.
  package var latestQuestion: AskedQuestion? {
    lastQuestion { $0.followUpStart < step || $0.opensSession && $0.followUpStart == 0 }
  }

  /// The latest question, unless a lesson, a search or a replay has given a command since.
  package var currentQuestion: AskedQuestion? {
    latestQuestion.flatMap { recordedCommands(after: $0.end, upTo: step).isEmpty ? $0 : nil }
  }

  /// The questions on all branches: those with an outcome, and those that no command has followed.
  package var recordedQuestions: [RecordedQuestion] {
    branches.indices.flatMap { index in
      branches[index].questions.filter { question in
        !question.parts.isEmpty
          && (question.isAnswered
            || question == branches[index].questions.last
              && !recordedActions(of: index, after: question.end, upTo: branches[index].end)
                .contains(where: \.isCommand))
      }.map { (index, $0) }
    }
  }

  /// Returns the step after which a question, or its latest follow-up, first lets time pass.
  package func firstPause(in question: AskedQuestion) -> Int {
    (question.followUpStart...question.end).dropFirst().first {
      recordedAction(after: $0)?.isCommand != true
    } ?? question.end
  }

  /// Returns a question's own commands, and those of its set-up.
  package func commands(of question: AskedQuestion) -> (own: [Command], setUp: [Command]) {
    recordedCommands(after: question.start, upTo: question.end).reduce(into: ([], [])) {
      lists, entry in
      if question.setUp.contains(where: { $0.contains(entry.step) }) {
        lists.setUp.append(entry.command)
      } else {
        lists.own.append(entry.command)
      }
    }
  }

  /// Records commands that have just been given, as a question or as a follow-up of the last one.
  ///
  /// Requests and repairs are follow-ups. Anything else is one only if no event has run since the
  /// question was asked. A question from before `firstStep` gets no follow-up.
  package mutating func ask(_ next: AskedQuestion, isRequestOrRepair: Bool, since firstStep: Int) {
    guard next.end > next.start, lastQuestion(where: { $0.end <= next.end })?.end != next.end else {
      return
    }
    guard let last = lastQuestion(where: { $0.end <= next.start }), last.start >= firstStep,
      !last.parts.isEmpty, recordedCommands(after: last.end, upTo: next.start).isEmpty
    else { return store(next) }
    let isSimultaneous: Bool =
      !last.isAnswered && !last.opensSession
      && (last.start..<next.start).allSatisfy { step in
        recordedAction(after: step)?.isCommand == true
          || last.setUp.contains { $0.contains(step + 1) }
      }
    store(isRequestOrRepair || isSimultaneous ? last.followed(by: next) : next)
  }

  /// Records that the user has asked for a question's outcome.
  package mutating func markAsAnswered(_ question: AskedQuestion) {
    var answered: AskedQuestion = question
    answered.isAnswered = true
    answered.isTakenBackWhole = true
    store(answered)
  }

  /// Stores a question of the current branch, in place of any that ends at the same step.
  package mutating func store(_ question: AskedQuestion) {
    var question: AskedQuestion = question
    question.parts = question.parts.shortened(to: AskedQuestion.maxTextLength / 4)
    let owner: Int = indexOfBranch(storing: question.end)
    let first: Int = branches[owner].questions.partitionPoint { $0.end >= question.end }
    let last: Int = branches[owner].questions.partitionPoint { $0.end > question.end }
    branches[owner].questions.replaceSubrange(first..<last, with: [question])
  }

  /// Returns the parts that a branch has added to a question, without those from before its fork.
  package func parts(of question: AskedQuestion, addedOn index: Int) -> [QuestionPart] {
    let forkStep: Int = branches[index].forkStep
    guard question.start < forkStep,
      let shared = lastQuestion(
        on: index, where: { $0.end <= forkStep && $0.start == question.start })
    else { return question.parts }
    return Array(question.parts.dropFirst(shared.parts.count))
  }

  private func lastQuestion(on index: Int? = nil, where isMatch: (AskedQuestion) -> Bool)
    -> AskedQuestion?
  {
    for segment in path(of: index ?? branch).reversed() {
      let match: AskedQuestion? = branches[segment.branch].questions.last {
        $0.end <= segment.lastStep && isMatch($0)
      }
      if let match { return match }
    }
    return nil
  }
}

extension Branch {
  /// Returns the questions that are new or changed since an earlier state of this branch.
  package func questions(notIn earlier: [AskedQuestion]) -> [AskedQuestion] {
    if earlier == questions { return [] }
    let first: Int =
      zip(earlier.indices, questions).first { earlier[$0] != $1 }?.0
      ?? min(earlier.count, questions.count)
    let known: Set<AskedQuestion> = Set(earlier[first...])
    return questions[first...].filter { !known.contains($0) }
  }
}
