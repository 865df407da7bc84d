internal import PBFT

/// What a branch may be called.
extension Branch {
  /// The most characters of a name.
  public static let longestName = 24

  /// Words that mean something else where a name could stand: `goto end`, `break off`.
  private static let taken = ["start", "end", "of", "off"]

  /// Whether a branch may be called so: letters of any script, digits, `-` and `_`, not only digits.
  public static func isName(_ text: String) -> Bool {
    let scalars = text.unicodeScalars
    return (1...longestName).contains(scalars.count)
      && scalars.allSatisfy { isLetter($0) || isMark($0) || isDigit($0) || $0 == "-" || $0 == "_" }
      && !scalars.allSatisfy(isDigit) && !isMark(scalars[scalars.startIndex])
      && !taken.contains(text.lowercased())
  }

  private static func isDigit(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.generalCategory == .decimalNumber
  }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.properties.generalCategory {
    case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter: true
    default: false
    }
  }

  /// Written into the letter before it: many scripts have vowels so.
  private static func isMark(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .spacingMark: true
    default: false
    }
  }
}

/// What a branch is called until somebody names it: after what began it.
extension History.Action {
  var word: String {
    switch self {
    case .step: "step"
    case .wait: "wait"
    case .skipped: "skipped"
    case .command(let command): command.branchName
    }
  }
}

extension Command {
  /// `crash-R2`: the first word of the command, and its replica or client.
  package var branchName: String {
    switch self {
    case .step: "step"
    case .run, .runUntil: "run"
    case .deliver(let message): "deliver\(message.word)"
    case .drop(let message): "drop\(message.word)"
    case .duplicate(let message): "duplicate\(message.word)"
    case .hold(let message): "hold\(message.word)"
    case .release(let message): "release\(message.word)"
    case .alter(let message, _): "alter\(message.word)"
    case .each(let action, _): "\(action.rawValue)-each"
    case .ifAny(let command), .among(_, let command): command.branchName
    case .request(let client, _): "request-\(client)"
    case .load(let interval): interval == nil ? "load-off" : "load"
    case .crash(let replica): "crash-\(replica)"
    case .restart(let replica): "restart-\(replica)"
    case .restartEmpty(let replica): "amnesia-\(replica)"
    case .corruptState(let replica): "corrupt-\(replica)"
    case .fire(let owner, _): "fire-\(owner)"
    case .spreadTimers(let distance): distance > .seconds(0) ? "spread" : "tie"
    case .delay(let link, _): "delay\(link.word)"
    case .jitter(let link, _): "jitter\(link.word)"
    case .duplicateLink(let link, _): "duplicate\(link.word)"
    case .timeout(let replica, _): "timeout-\(replica)"
    case .holdLink(let link): "hold\(link.word)"
    case .cut(let link): "cut\(link.word)"
    case .lose(let link, _): "lose\(link.word)"
    case .heal(let link): "heal\(link?.word ?? "")"
    case .partition: "partition"
    case .rule(let rule, let isOn): "\(rule.name)-\(isOn ? "on" : "off")"
    case .silence(let replica): "silence-\(replica)"
    case .equivocate(let replica, _): "equivocate-\(replica)"
    case .misbehave(let replica, let misconduct): "\(misconduct.kind.word)-\(replica)"
    case .honest(let replica): "honest-\(replica)"
    case .twin(let replica, _): "twin-\(replica)"
    case .misbehaveClient(let client, _): "misbehave-\(client)"
    case .honestClient(let client): "honest-\(client)"
    case .forge(let forgery): "forge-\(forgery.from)"
    }
  }
}

extension MessageReference {
  fileprivate var word: String { if case .number(let number) = self { "-\(number)" } else { "" } }
}

extension LinkPattern {
  fileprivate var word: String {
    from.map { "-\($0)" } ?? to.map { "-\($0)" } ?? ""
  }
}
