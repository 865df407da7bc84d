internal import Language
internal import Simulation

/// A question from the menu whose commands are yet to be given.
package struct PlannedQuestion: Hashable, Sendable {
  var parts: [QuestionPart] = []
  var commands: [Command] = []
  /// The indices of the commands that are no part of the set-up.
  var ownIndices: Set<Int> = []
  var settings: [Setting] = []
  /// A warning to show once the question has been asked.
  var remark: String?
  /// The earlier step at which it joins another question; nil if it is asked now.
  var joinsQuestionAt: Int?

  var ownCommands: [Command] { ownIndices.sorted().map { commands[$0] } }
  var setUp: [Command] { commands.indices.filter { !ownIndices.contains($0) }.map { commands[$0] } }
}
