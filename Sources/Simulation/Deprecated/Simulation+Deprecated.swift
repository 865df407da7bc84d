// Names from earlier releases, forwarded to their replacements.

public import PBFT

extension World {
  @available(*, deprecated, renamed: "World.Records")
  public typealias Observation = Records

  @available(*, deprecated, message: "use requestLabels.firstIndex(of:)")
  public func letterIndex(of digest: Digest) -> Int? { requestLabels.firstIndex(of: digest) }
}

extension History {
  @available(*, deprecated, message: "use stateHash(at:)")
  public func hashes(of branch: Int, at steps: [Int]) -> [StateHash] {
    steps.map { stateHash(at: Moment(branch: branch, step: $0)) }
  }

  @available(*, deprecated, message: "use ResumableOperation(again:)")
  @discardableResult
  public mutating func performAgain(_ command: Command) throws(CommandError) -> [TraceEvent] {
    var events: [TraceEvent] = []
    var operation: ResumableOperation = ResumableOperation(again: command)
    try operation.finish(in: &self) { events += $0 }
    return events
  }
}

extension ChunkedList {
  @available(*, deprecated, message: "use Array(list)")
  public var array: [Element] { Array(self) }
}

extension LinkPattern {
  @available(*, deprecated, message: "use matches(Link(from, to))")
  public func matches(_ from: Principal, _ to: Principal) -> Bool { matches(Link(from, to)) }
}

extension StepMarks {
  @available(*, deprecated, renamed: "otherTimer")
  public static var timer: StepMarks { .otherTimer }
}

extension Rule {
  @available(*, deprecated, message: "compare the verdict with .nothingNew")
  public var isCourtesy: Bool {
    [.replyCurrent, .oneReply, .oneVote, .checkpointNew, .requestFresh].contains(self)
  }
}

extension FaultKind {
  @available(*, deprecated, message: "identify a fault by rawValue")
  public var rows: [String] {
    switch self {
    case .wrongDigest: ["E4"]
    case .secondProposal: ["E3"]
    case .repeatRequest: ["E5"]
    case .inventRequest: ["E6"]
    case .skipNumber: ["E9"]
    case .beyondWindow: ["E10"]
    case .censor: ["E11"]
    case .slow: ["E13"]
    case .wrongView: ["E14"]
    case .withhold: ["E7", "E8", "E23", "E24"]
    case .usurp: ["E14"]
    case .wrongVotes: ["E17"]
    case .repeatVotes: ["E17"]
    case .lieToClients: ["E18"]
    case .askForView: ["E19"]
    case .hideProofs: ["E19b"]
    case .inventProofs: ["E19c"]
    case .twoFaced: ["E19d"]
    case .wrongCheckpoints: ["E19e"]
    case .bogusState: ["E19f", "A17"]
    case .forgeSender: ["E19g", "A19"]
    case .omitInNewView: ["E20"]
    case .twoNewViews: ["E21"]
    case .thinNewView: ["E22"]
    default: []
    }
  }
}
