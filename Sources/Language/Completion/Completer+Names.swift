internal import PBFT
internal import Simulation

extension Completer {
  var replicaCompletions: [Completion] {
    context.vocabulary.replicas.map { Completion($0.description, "a replica") }
  }

  /// The rules that can be switched off.
  var ruleCompletions: [Completion] {
    Rule.allCases.filter { $0.reasonCannotBeDisabled == nil }.map { Completion($0.name, $0.title) }
  }

  var clientCompletions: [Completion] {
    context.vocabulary.clients.map { Completion($0.description, "a client") }
  }

  var replicaAndClientCompletions: [Completion] { replicaCompletions + clientCompletions }

  var durationCompletions: [Completion] {
    ["100ms", "500ms", "1s", "2s"].map { Completion($0, "a time") }
  }

  var timerNameCompletions: [Completion] {
    [
      Completion(TimerName.viewChange.keyword, "on expiry, the replica starts a view change"),
      Completion(
        TimerName.resend.keyword, "on expiry, the replica asks again for missing messages"),
      Completion(
        TimerName.retry.keyword, "on expiry, the client sends its request to all replicas"),
      Completion(TimerName.idle.keyword, "on expiry, the primary proposes the null request"),
      Completion(TimerName.keyRefresh.keyword, "with MACs: on expiry, the replica sends a NEW-KEY"),
    ]
  }

  /// The completions for the `timers` command, which reschedules the running view-change timers.
  var timersCommandCompletions: [Completion] {
    [
      Completion("tie", "the timers all expire at the same instant"),
      Completion("spread", "the timers expire one after another: spread 300ms"),
    ]
  }

  /// The completions for a link such as `R1>R2`: first the sender, then the recipient.
  var linkCompletions: [Completion] {
    let endpoints = replicaAndClientCompletions + [Completion("*", "any replica or client")]
    if let arrowIndex = partialWord.lastIndex(of: ">") {
      let typedPrefix = String(partialWord[...arrowIndex])
      return endpoints.filter {
        $0.text == "*" || !typedPrefix.lowercased().hasPrefix($0.text.lowercased() + ">")
      }
      .map { Completion(typedPrefix + $0.text, "to \($0.explanation)") }
    }
    return endpoints.map { Completion("\($0.text)>", "from \($0.explanation)") }
      + replicaAndClientCompletions.map {
        Completion("\($0.text)<>", "\($0.explanation), in both directions")
      }
  }

  var messageKindCompletions: [Completion] {
    let replicationProtocol = context.vocabulary.protocol
    return (Message.Kind.all(in: replicationProtocol) + context.optionalMessageKinds).map {
      Completion($0.rawValue, Self.explanation(of: $0, in: replicationProtocol.terms))
    }
  }

  private static func explanation(of kind: Message.Kind, in terms: Terminology) -> String {
    switch kind {
    case .request: "a client's operation"
    case .prePrepare: "the primary assigns a sequence number"
    case .prepare: terms.prepareSummary
    case .commit: terms.commitSummary
    case .reply: terms.replySummary
    case .checkpoint: "the digest of the sender's state"
    case .viewChange: "the sender requests a new view"
    case .newView: "the new primary starts its view"
    case .status: "the sender's progress and what it is missing"
    case .fetch: "asks for a batch or a state by its digest"
    case .data: "the answer to a FETCH"
    case .epoch: "the sender's epoch (membership period), with proofs"
    case .prepareOk: "a backup has all entries up to a sequence number"
    case .startViewChange: "the sender has started a view change"
    case .doViewChange: "the sender's log, for the new primary"
    case .startView: "the new primary starts its view with a log"
    case .getState, .catchUp: "asks for the log entries that the sender missed"
    case .newState, .learn: "the log entries that the recipient missed"
    case .recovery: "the sender has lost its memory"
    case .recoveryResponse: "the answer to a RECOVERY"
    case .promise: "the sender promises to reject lower ballots"
    case .accept: "the leader proposes a request for a sequence number"
    case .accepted: "the sender has accepted the proposal"
    case .nack: "the sender has promised a higher ballot"
    case .read: "a read-only request, sent to every replica"
    case .viewChangeAck: "the sender holds another replica's VIEW-CHANGE"
    case .newKey: "the sender has new keys for MACs"
    case .decided: "the sender has executed a batch at a sequence number"
    }
  }

  var digestCompletions: [Completion] {
    let digestLabelCompletions = (0..<max(0, min(context.requestLabelCount, 26))).map {
      Completion(DigestShortNames.name(of: $0), "the digest with this letter")
    }
    return digestLabelCompletions
      + context.requests.map { Completion("\($0)", "the digest of this request alone") }
      + [
        Completion("null", "the digest of the null request"),
        Completion("bogus", "a digest that matches no request"),
      ]
  }

  /// Returns the completions for a `misbehave` command that makes a client faulty.
  ///
  /// Its arguments are the client, the fault and the fault's parameter.
  func clientFaultCompletions(_ typedArguments: [String]) -> [Completion] {
    switch typedArguments.count {
    case 0: return clientCompletions
    case 1:
      return [
        Completion("only-to", "send requests to one replica only"),
        Completion("mute", "send nothing"), Completion("slow", "delay every message by this time"),
        Completion("old-timestamps", "give each request the previous timestamp"),
        Completion("two-operations", "use one timestamp for two different operations"),
        Completion("huge-timestamp", "give each request a timestamp that is far too high"),
        Completion("impatient", "send to all replicas at once, then every 100ms"),
        Completion("unsigned", "send requests with invalid signatures"),
        Completion("bad-mac", "send invalid MACs to some replicas (auth=macs)"),
        Completion("write-as-read", "send each write as a READ (reads=fast)"),
      ]
    case 2 where typedArguments[1].lowercased() == "bad-mac":
      return [Completion("to", "for these replicas: to R1,R2")]
    case 3 where typedArguments[1].lowercased() == "bad-mac":
      let backupsCompletion: Completion = Completion(
        "backups", "all replicas except the current primary")
      return commaSeparatedCompletions(from: replicaCompletions)
        + (partialWord.contains(",") ? [] : [backupsCompletion])
    case 2 where typedArguments[1].lowercased() == "only-to": return replicaCompletions
    case 2 where typedArguments[1].lowercased() == "slow": return durationCompletions
    default: return []
    }
  }

  func forgeryCompletions(_ typedArguments: [String]) -> [Completion] {
    if typedArguments.isEmpty {
      return linkCompletions.filter { !$0.text.contains("*") && !$0.text.contains("<") }
    }
    var typedArguments = Array(typedArguments.dropFirst())
    let offersImpersonation = typedArguments.isEmpty
    if typedArguments.first?.lowercased() == "as" {
      if typedArguments.count == 1 { return replicaCompletions }
      typedArguments.removeFirst(2)
    }
    guard let kindName = typedArguments.first else {
      return messageKindCompletions
        + (offersImpersonation ? [Completion("as", "impersonate another replica")] : [])
    }
    guard let kind = Message.Kind(rawValue: kindName.uppercased()) else { return [] }
    if kind == .viewChange, typedArguments.count > 1 {
      return forgedViewChangeCompletions(after: typedArguments.dropFirst(2))
    }
    return fieldCompletions(of: kind, typedArguments.count - 1)
  }

  /// Returns the completions for the field at `position` in a forged message.
  private func fieldCompletions(of kind: Message.Kind, _ position: Int) -> [Completion] {
    let viewCompletions = [Completion("v0", "a view"), Completion("v1", "a view")]
    let sequenceCompletions = [Completion("n1", "a sequence number")]
    let requestCompletions = context.requests.map { Completion("\($0)", "a request") }
    if context.vocabulary.protocol.usesCrashTolerantSyntax(for: kind) {
      return position == 0
        ? viewCompletions
        : digestCompletions
          + (position == 1
            ? sequenceCompletions + [
              Completion("of", "the view or ballot that the entries come from")
            ] : [])
    }
    let completionsByField: [[Completion]] =
      switch kind {
      case .request: [requestCompletions]
      case .prePrepare, .prepare, .commit:
        [viewCompletions, sequenceCompletions, digestCompletions]
      case .checkpoint, .fetch, .data, .decided: [sequenceCompletions, digestCompletions]
      case .reply: [viewCompletions, requestCompletions, [Completion("LIE", "a result")]]
      case .viewChange: [viewCompletions]
      case .newView:
        [
          viewCompletions,
          [
            Completion("from", "include only these replicas' VIEW-CHANGEs: from R1 R2 R3"),
            Completion("empty", "include no PRE-PREPAREs (an empty O)"),
          ],
        ]
      case .status: [viewCompletions]
      case .epoch: [[Completion("1", "an epoch number")], replicaCompletions, replicaCompletions]
      default: []
      }
    return completionsByField.indices.contains(position) ? completionsByField[position] : []
  }
}
