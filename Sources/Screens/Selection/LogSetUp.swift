internal import Evidence
internal import PBFT
internal import Questions
internal import Simulation

/// The deliveries and timeouts that bring the logs into a state that the user has asked for.
///
/// They are a question of their own, so that taking it back leaves earlier ones in place.
struct LogSetUp: Sendable {
  let commands: [Command]
  /// The versions of the sentence on the result, longest first.
  let sentences: [String]
  /// The `advance`, `end-view` or `deliver each` that the commands stand for.
  var name: Command?
  /// The sequence number that the screen follows afterwards.
  var sequence: SequenceNumber?
  /// What it asks, as a clause; nil if it only prepares a question.
  var words: String?
  /// Whether it replays a view change with other VIEW-CHANGEs.
  var isChoice: Bool = false
  /// Whether it only takes the latest question further, and so is no question of its own.
  var isFollowUp: Bool = false

  var plan: PlannedQuestion {
    PlannedQuestion(
      parts: words.map { [QuestionPart($0, .clause)] } ?? [], commands: commands,
      ownIndices: Set(commands.indices))
  }
}

extension LogSetUp {
  init(choice: ChoicePlan, asking words: String) {
    self.init(commands: choice.commands, sentences: [words + "."], words: words, isChoice: true)
  }
}
