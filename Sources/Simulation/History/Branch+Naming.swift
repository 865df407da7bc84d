internal import PBFT

/// The rules for branch names.
extension Branch {
  /// The maximum length of a branch name, in Unicode scalars.
  public static let maxNameLength = 24

  /// Command keywords that cannot be used as branch names.
  ///
  /// For example, a branch named `end` would make the command `goto end` ambiguous.
  private static let reservedNames = ["start", "end", "of", "off"]

  /// Returns whether the text is a valid branch name.
  ///
  /// A name consists of 1 to ``maxNameLength`` Unicode letters, combining marks, digits, hyphens
  /// and underscores. It must not be all digits, be a reserved keyword, or start with a combining
  /// mark.
  public static func isValidName(_ text: String) -> Bool {
    let scalars = text.unicodeScalars
    return (1...maxNameLength).contains(scalars.count)
      && scalars.allSatisfy {
        isLetter($0) || isCombiningMark($0) || isDigit($0) || $0 == "-" || $0 == "_"
      }
      && !scalars.allSatisfy(isDigit) && !isCombiningMark(scalars[scalars.startIndex])
      && !reservedNames.contains(text.lowercased())
  }

  /// The name for a branch that is about to be built.
  package enum Naming: Sendable {
    case chosen(String)
    /// The default name of a branch that goes on without a command, as in `no-crash-R0`.
    case without(Command)

    static let takenBackPrefix: String = "no-"

    var text: String {
      switch self {
      case .chosen(let name): name
      case .without(let command): Self.takenBackPrefix + command.branchName
      }
    }

    var isDefault: Bool { if case .without = self { true } else { false } }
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

  /// Whether the scalar is a spacing or nonspacing combining mark; many writing systems use these
  /// for vowels.
  private static func isCombiningMark(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .spacingMark: true
    default: false
    }
  }
}

/// The default name of a branch comes from the action that started it.
extension History.Action {
  var branchName: String {
    switch self {
    case .step: "step"
    case .wait: "wait"
    case .skipped: "skipped"
    case .command(let command): command.branchName
    }
  }
}

extension Command {
  /// The default name, such as `crash-R2`, for a history branch that begins with this command.
  package var branchName: String {
    switch self {
    case .step: "step"
    case .run, .runUntil: "run"
    case .deliver(let message): "deliver\(message.branchNameSuffix)"
    case .drop(let message): "drop\(message.branchNameSuffix)"
    case .duplicate(let message): "duplicate\(message.branchNameSuffix)"
    case .hold(let message): "hold\(message.branchNameSuffix)"
    case .release(let message): "release\(message.branchNameSuffix)"
    case .alter(let message, _): "alter\(message.branchNameSuffix)"
    case .each(let action, _): "\(action.rawValue)-each"
    case .ifAny(let command), .among(_, let command): command.branchName
    case .request(let client, _): "request-\(client)"
    case .load(let interval): interval == nil ? "load-off" : "load"
    case .crash(let replica): "crash-\(replica)"
    case .restart(let replica): "restart-\(replica)"
    case .restartEmpty(let replica): "amnesia-\(replica)"
    case .corruptState(let replica): "corrupt-\(replica)"
    case .advance: "advance"
    case .endView: "end-view"
    case .fire(let timerOwner, _): "fire-\(timerOwner)"
    case .spreadTimers(let timerSpacing): timerSpacing > .seconds(0) ? "spread" : "tie"
    case .delay(let link, _): "delay\(link.branchNameSuffix)"
    case .jitter(let link, _): "jitter\(link.branchNameSuffix)"
    case .duplicateLink(let link, _): "duplicate\(link.branchNameSuffix)"
    case .timeout(let replica, _): "timeout-\(replica)"
    case .holdLink(let link): "hold\(link.branchNameSuffix)"
    case .cut(let link): "cut\(link.branchNameSuffix)"
    case .lose(let link, _): "lose\(link.branchNameSuffix)"
    case .heal(let link): "heal\(link?.branchNameSuffix ?? "")"
    case .partition: "partition"
    case .rule(let rule, let isOn): "\(rule.name)-\(isOn ? "on" : "off")"
    case .silence(let replica): "silence-\(replica)"
    case .equivocate(let replica, _): "equivocate-\(replica)"
    case .misbehave(let replica, let fault): "\(fault.kind.keyword)-\(replica)"
    case .honest(let replica): "honest-\(replica)"
    case .twin(let replica, _): "twin-\(replica)"
    case .misbehaveClient(let client, _): "misbehave-\(client)"
    case .honestClient(let client): "honest-\(client)"
    case .forge(let forgery): "forge-\(forgery.from)"
    }
  }
}

extension MessageReference {
  fileprivate var branchNameSuffix: String {
    if case .number(let messageID) = self { "-\(messageID)" } else { "" }
  }
}

extension LinkPattern {
  fileprivate var branchNameSuffix: String {
    from.map { "-\($0)" } ?? to.map { "-\($0)" } ?? ""
  }
}
