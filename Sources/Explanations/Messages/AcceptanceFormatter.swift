package import Evidence
internal import PBFT

/// Words the conditions for accepting a message, with the values of one message and its receiver.
package struct AcceptanceFormatter: Sendable {
  private let acceptance: Acceptance
  private let formatter: EventFormatter

  package init(_ acceptance: Acceptance, _ formatter: EventFormatter) {
    self.acceptance = acceptance
    self.formatter = formatter
  }

  /// Returns the statement that the receiver has to check, whether or not it is true.
  package func statement(of condition: AcceptanceCondition) -> String {
    switch condition {
    case .authentic:
      hasMACs ? "\(sender)'s MAC for \(receiver) is valid" : "\(sender)'s signature is valid"
    case .authenticProposal:
      hasMACs
        ? "the MAC is valid, and D(m) is the digest of an authentic m"
        : "the signatures are valid, and d is the digest of m"
    case .inView: "\(receiver) is in \(view)"
    case .noOtherDigest: "\(receiver) has accepted no other digest for \(view) and \(sequence)"
    case .betweenWatermarks: "\(sequence) is between the watermarks\(watermarkValues)"
    case .freshRequest where formatter.settings.maxOutstanding > 1:
      "\(timestamp) is new, or \(receiver) still has its reply to that request"
    case .freshRequest:
      "\(timestamp) is at least the timestamp of \(receiver)'s last reply to \(sender)"
    case .firstReply: "\(receiver) counts no other reply from \(sender)"
    case .awaitedReply: "\(receiver) is waiting for the result of the request with \(timestamp)"
    case .atCheckpointInterval:
      "\(sequence) is a multiple of the checkpoint interval, K = \(formatter.settings.checkpointInterval)"
    case .aboveLowWatermark: "\(sequence) is above the low watermark\(lowWatermarkValue)"
    case .firstCheckpoint: "\(receiver) has no CHECKPOINT from \(sender) for \(sequence) yet"
    case .laterView: "\(receiver) has neither entered \(view) nor moved beyond it"
    case .firstViewChange:
      "\(receiver) has no VIEW-CHANGE from \(sender) for \(view) or a later view yet"
    case .validCheckpointProof: checkpointProofStatement
    case .validCertificates: "each set in P is a valid prepared certificate"
    case .wellFormedClaims: "C, P and Q are well formed, and within \(sender)'s watermarks"
    case .validViewChanges: "the VIEW-CHANGEs in V are valid for \(view), and there are enough"
    case .correctReproposals: "\(formatter.proposalsLetter) is what \(receiver) computes from V"
    }
  }

  /// Returns why a condition has neither a tick nor a cross; nil if it has one.
  package func remark(on finding: Acceptance.Finding) -> String? {
    switch finding {
    case .holds, .fails: nil
    case .notChecked: "not checked"
    case .partlyChecked:
      if case .prePrepare(_, nil) = acceptance.message {
        "m is not attached; \(receiver) votes only once it has m"
      } else {
        "m not checked"
      }
    case .ruleOff(let rule): "rule \(rule.name) is off"
    }
  }

  /// What the deciding rule found; nil if the conditions already say it.
  package var reason: String? {
    guard let result = acceptance.result, !acceptance.isImpliedByConditions else { return nil }
    return formatter.reason(result)
      + (result.isSurplusVote ? "; the quorum is already reached" : "")
  }

  /// The reason as a line of its own, which must not read like one more condition.
  package var furtherLine: String? {
    guard let reason, let verdict = acceptance.result?.verdict else { return nil }
    return verdict == .refused || verdict == .nothingNew ? "\(verdict.label): \(reason)" : reason
  }

  private var hasMACs: Bool { !acceptance.message.authenticator.isEmpty }
  private var sender: Principal { acceptance.message.author }
  private var receiver: Principal { acceptance.receiver }
  private var view: String { acceptance.message.view.map(formatter.label) ?? "" }
  private var sequence: String { acceptance.message.sequence?.label ?? "" }

  private var timestamp: String {
    switch acceptance.message {
    case .request(let request): "t = \(request.timestamp.number)"
    case .reply(let reply): "t = \(reply.timestamp.number)"
    default: ""
    }
  }

  private var lowWatermarkValue: String {
    acceptance.watermarks.map { ", h = \($0.low.number)" } ?? ""
  }

  private var watermarkValues: String {
    acceptance.watermarks.map { "\(lowWatermarkValue) and H = \($0.high.number)" } ?? ""
  }

  private var checkpointProofStatement: String {
    guard case .viewChange(let change) = acceptance.message, change.lowWatermark != .zero else {
      return "n = 0 is the initial state, which needs no proof in C"
    }
    return "C proves that the checkpoint at \(change.lowWatermark.label) is stable"
  }
}
