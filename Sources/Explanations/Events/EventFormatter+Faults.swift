internal import Language
internal import PBFT
package import Simulation

extension EventFormatter {
  /// Announces a new fault, as in `from now on R0 withholds every COMMIT (withhold), towards R1 and
  /// R2`.
  func faultAnnouncement(_ replica: ReplicaID, _ fault: FaultSpecification) -> String {
    "from now on \(replica) \(behaviourPhrase(fault))"
  }

  /// Describes a fault and the messages that it affects, without naming the faulty replica, as in
  /// `withholds every COMMIT (withhold)`.
  package func behaviourPhrase(_ fault: FaultSpecification) -> String {
    var phrase: String = "\(faultDescription(fault)) (\(fault.kind.keyword))"
    let target = fault.target
    if let recipients = target.recipients {
      phrase += ", towards \(recipients.joinedAsList())"
    }
    if let sequences = target.sequences {
      phrase +=
        ", at " + Self.rangeText(sequences.lowerBound.label, sequences.upperBound.label)
    }
    if let views = target.views {
      phrase += ", in " + Self.rangeText(label(views.lowerBound), label(views.upperBound))
    }
    return phrase
  }

  /// Describes what the faulty replica does, including any parameter of the fault, such as a delay.
  private func faultDescription(_ fault: FaultSpecification) -> String {
    switch (fault.kind, fault.parameter) {
    case (.withhold, .message(let kind)): "withholds every \(kind.rawValue)"
    case (.censor, .client(let client)):
      "proposes the null request in place of every request from \(client)"
    case (.slow, .time(let proposalDelay)):
      "delays each PRE-PREPARE by \(proposalDelay.text) and sends at most one in that time"
    case (.repeatVotes, .count(let count)):
      "sends each PREPARE and COMMIT \(count) times"
    case (.askForView, .view(let view)):
      "requests \(label(view)) and repeats the request after each resend period"
    case (.forgeSender, .replica(let impersonatedReplica)):
      "sends a copy of each of its messages in the name of \(impersonatedReplica), "
        + (settings.usesMACs ? "with MACs made with its own keys" : "signed with its own key")
    case (.badMAC, _): "sends invalid MACs"
    case (.wrongVotes, let alteredField):
      "changes the \(alteredField?.text ?? "digest") of each of its PREPAREs and COMMITs"
    case (.bogusState, .word("checkpoint")):
      "sends CHECKPOINTs for a fabricated state and serves that state on request"
    case (.bogusState, _): "answers each FETCH for a state with a fabricated state"
    case (.thinNewView, .word("twice")):
      "sends a NEW-VIEW that includes two VIEW-CHANGEs from the same replica"
    case (.thinNewView, .word("other")):
      "sends a NEW-VIEW that includes a VIEW-CHANGE for a different view"
    case (.thinNewView, _):
      "sends a NEW-VIEW with only \(cluster.hasMinimumSize ? "2f = " : "")\(cluster.prepareQuorum) "
        + "VIEW-CHANGEs"
    default: fault.kind.explanation(under: settings)
    }
  }

  private static func rangeText<Bound: Equatable>(_ low: Bound, _ high: Bound) -> String {
    low == high ? "\(low)" : "\(low) to \(high)"
  }
}
