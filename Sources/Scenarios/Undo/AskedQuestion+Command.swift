internal import Language
package import PBFT
package import Simulation

extension AskedQuestion {
  /// Creates the question that one command asks; nil if the command only lets time pass.
  package init?(giving command: Command, after start: Int, upTo end: Int, at replica: ReplicaID) {
    guard command.role != .neither || command.isWorkload else { return nil }
    self.init(
      command.isWorkload ? [] : [QuestionPart(command)], after: start, upTo: end, at: replica)
    client = command.affectedClient
  }
}
