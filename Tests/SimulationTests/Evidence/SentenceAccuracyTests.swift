import Evidence
import Explanations
import Language
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

/// Recomputes the numbers in explanatory sentences from the replicas' state, independently of the
/// code that writes the sentences.
@Suite struct `Numbers in explanatory sentences` {
  static let seedCount: UInt64 = 64

  private let regexCache = RegexCache()

  @Test
  func `the numbers in explanatory sentences match the replicas' state`() {
    var checkedCount = 0
    for seed in Seeds.sweep(1...Self.seedCount) {
      var randomRun = RandomWalk(seed: seed)
      for _ in 0..<3 {
        randomRun.injectFaults(rounds: 30)
        checkedCount +=
          checkArrivalSentences(after: randomRun.world, seed)
          + checkReasonsForWaiting(in: randomRun.world, seed)
      }
    }
    #expect(checkedCount > Sweep.threshold(2_000) || Seeds.fromEnvironment != nil)
  }

  /// Runs up to 80 steps, and checks the sentence that describes each message's arrival at a
  /// replica.
  ///
  /// The expected numbers come from the state just before the arrival. Returns the number of
  /// phrases checked.
  private func checkArrivalSentences(after start: World, _ seed: UInt64) -> Int {
    var (world, checkedCount) = (start, 0)
    for _ in 0..<80 {
      let worldBefore = world
      guard let traceEvents = try? world.perform(.step) else { break }
      let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
      for traceEvent in traceEvents {
        guard case .receive(_, let message, _, .replica(let id), let result) = traceEvent.kind
        else { continue }
        let arrivalChecks = ArrivalSentenceChecks(
          message, at: worldBefore.replicas[id.index], worldBefore.settings)
        checkedCount += checkSentence(formatter.sentence(result), arrivalChecks.checks, seed)
      }
    }
    return checkedCount
  }

  /// Checks the sentences that explain why a request is still pending or a phase has not been
  /// reached.
  ///
  /// Returns the number of phrases checked.
  private func checkReasonsForWaiting(in world: World, _ seed: UInt64) -> Int {
    let formatter = EventFormatter(labelledDigests: world.requestLabels, cluster: world.cluster)
    let checks = WaitReasonChecks(world).checks
    var reasons = world.waitingRequests().map(\.reason)
    for replica in world.replicas {
      for milestone in Milestone.all(in: .pbft) {
        if let reason = world.whyNot(milestone, replica.lastExecuted.next, at: replica.id) {
          reasons.append(reason)
        }
      }
    }
    return reasons.flatMap(formatter.lines).reduce(0) { $0 + checkSentence($1, checks, seed) }
  }

  private func checkSentence(_ sentence: String, _ checks: [PhraseCheck], _ seed: UInt64) -> Int {
    var checkedCount = 0
    for check in checks {
      for match in sentence.matches(of: regexCache[check.pattern]) {
        checkedCount += 1
        let captures = match.output.compactMap { $0.substring.map(String.init) }
        if let problem = check.findProblem(Array(captures.dropFirst())) {
          fail("“\(sentence)”: \(problem)", seed)
        }
      }
    }
    return checkedCount
  }
}

/// A regular expression for one kind of phrase, with a check of the numbers in that phrase.
///
/// The check returns a description of the error, or nil if the numbers are correct.
private struct PhraseCheck {
  /// The regular expression whose capture groups are passed to `findProblem`.
  let pattern: String
  let findProblem: ([String]) -> String?

  init(_ pattern: String, _ findProblem: @escaping ([String]) -> String?) {
    (self.pattern, self.findProblem) = (pattern, findProblem)
  }

  static func describeMismatch(_ statedNumber: String, _ expected: Int, _ quantityName: String)
    -> String?
  {
    Int(statedNumber) == expected ? nil : "\(quantityName) is \(expected)"
  }
}

/// A cache of compiled regular expressions, because compiling one takes longer than matching it.
private final class RegexCache {
  private var regexesByPattern: [String: Regex<AnyRegexOutput>] = [:]

  /// Returns the compiled form of `pattern`, which must be a valid regular expression.
  subscript(pattern: String) -> Regex<AnyRegexOutput> {
    if let regex = regexesByPattern[pattern] { return regex }
    guard let regex = try? Regex(pattern) else { preconditionFailure("no pattern: \(pattern)") }
    regexesByPattern[pattern] = regex
    return regex
  }
}

/// The checks for the numbers in the sentence that describes a message's arrival.
private struct ArrivalSentenceChecks {
  let checks: [PhraseCheck]

  init(_ message: Message, at receiver: Replica, _ settings: Settings) {
    let f = (settings.cluster.replicaCount - 1) / 3
    let sender: ReplicaID? = if case .replica(let id) = message.author { id } else { nil }
    let slot = message.sequence.flatMap { receiver.log[$0] }
    let digest = slot?.prePrepare?.digest
    func voteCount(_ kind: String) -> Int {
      var voters: Set<ReplicaID> = []
      switch kind {
      case "PREPAREs":
        voters = Set((slot?.prepares ?? []).filter { $0.digest == digest }.map(\.replica))
      case "COMMITs":
        voters = Set((slot?.commits ?? []).filter { $0.digest == digest }.map(\.replica))
      default:
        guard case .checkpoint(let checkpoint) = message else { return -1 }
        voters = Set(
          receiver.checkpoints.filter {
            $0.sequence == checkpoint.sequence && $0.digest == checkpoint.digest
          }
          .map(\.replica))
      }
      if let sender { voters.insert(sender) }
      return voters.count
    }
    let thresholds = ["PREPAREs": 2 * f, "COMMITs": 2 * f + 1, "CHECKPOINTs": 2 * f + 1]
    checks = [
      PhraseCheck(
        #"(\d+) of (\d+) matching (PREPAREs|COMMITs|CHECKPOINTs)[^(]*\((?:2f \+ 1|2f) needed"#
      ) {
        PhraseCheck.describeMismatch($0[0], voteCount($0[2]), "the number of its \($0[2])")
          ?? PhraseCheck.describeMismatch($0[1], thresholds[$0[2]] ?? 0, "what it takes")
      },
      PhraseCheck(
        #"(\d+) matching (PREPAREs|COMMITs|CHECKPOINTs)[^(]*\((?:2f \+ 1|2f) = (\d+) needed"#
      ) {
        PhraseCheck.describeMismatch($0[0], voteCount($0[1]), "the number of its \($0[1])")
          ?? PhraseCheck.describeMismatch($0[2], thresholds[$0[1]] ?? 0, "what it takes")
      },
      PhraseCheck(#"(\d+) of (\d+) VIEW-CHANGEs for view (\d+)[^(]*\(2f \+ 1 needed"#) { captures in
        var senders = Set(
          receiver.viewChanges.filter { "\($0.view.number)" == captures[2] }.map(\.replica))
        if let sender { senders.insert(sender) }
        return PhraseCheck.describeMismatch(
          captures[0], senders.count, "the number of VIEW-CHANGEs")
          ?? PhraseCheck.describeMismatch(captures[1], 2 * f + 1, "what it takes")
      },
      PhraseCheck(#"seq (-?\d+) is above the high watermark \(H = (\d+)\)"#) {
        PhraseCheck.describeMismatch($0[0], message.sequence?.number ?? -1, "n")
          ?? PhraseCheck.describeMismatch(
            $0[1], receiver.lowWatermark.number + settings.logSize, "h + L")
          ?? ((Int($0[0]) ?? 0) > (Int($0[1]) ?? 0) ? nil : "it is not above")
      },
      PhraseCheck(#"seq (-?\d+) is not above the low watermark \(h = (\d+)\)"#) {
        PhraseCheck.describeMismatch($0[0], message.sequence?.number ?? -1, "n")
          ?? PhraseCheck.describeMismatch(
            $0[1], receiver.stableProof.sequence.number, "the stable checkpoint")
          ?? ((Int($0[0]) ?? 0) <= (Int($0[1]) ?? 0) ? nil : "it is above")
      },
      PhraseCheck(#"the receiver is (?:already|still) in view (\d+), not view (-?\d+)"#) {
        PhraseCheck.describeMismatch($0[1], message.view?.number ?? -1, "the view of the message")
          ?? PhraseCheck.describeMismatch($0[0], receiver.view.number, "its own view")
      },
    ]
  }
}

/// The checks for sentences that explain why a replica or client is waiting.
private struct WaitReasonChecks {
  let checks: [PhraseCheck]

  init(_ world: World) {
    let f = (world.cluster.replicaCount - 1) / 3
    func replica(_ name: String) -> Replica {
      world.replicas.first { $0.id.description == name } ?? world.replicas[0]
    }
    func voteCount(_ name: String, _ kind: String, _ n: Int) -> Int {
      let receiver = replica(name)
      let slot = receiver.log[SequenceNumber(n)]
      let digest = slot?.prePrepare?.digest
      switch kind {
      case "PREPARE":
        return Set(slot?.prepares.filter { $0.digest == digest }.map(\.replica) ?? []).count
      case "COMMIT":
        return Set(slot?.commits.filter { $0.digest == digest }.map(\.replica) ?? []).count
      default:
        let ownCheckpoint = receiver.checkpoints.first {
          $0.replica == receiver.id && $0.sequence.number == n
        }
        return Set(
          receiver.checkpoints.filter {
            $0.sequence.number == n && $0.digest == ownCheckpoint?.digest
          }
          .map(\.replica)
        ).count
      }
    }
    /// The largest number of COMMITs that one replica could receive for a new request, given the
    /// current crashes and blocked links.
    ///
    /// Each running replica is tried as the primary.
    var maxCommits: Int {
      let blockedLinks = world.linkFaults.filter {
        $0.state.isCut || $0.state.isHeld || $0.state.lossPercent == 100
      }
      let runningReplicas = world.cluster.replicas.filter { !world.isCrashed($0) }
      func canReceive(_ to: ReplicaID, from: ReplicaID) -> Bool {
        from == to || !blockedLinks.contains { $0.from == .replica(from) && $0.to == .replica(to) }
      }
      return runningReplicas.flatMap { leader in
        let backups = runningReplicas.filter { $0 != leader && canReceive($0, from: leader) }
        let commitSenders = (backups + [leader]).filter { receiver in
          backups.count { canReceive(receiver, from: $0) } >= 2 * f
        }
        return runningReplicas.map { receiver in
          commitSenders.count { canReceive(receiver, from: $0) }
        }
      }.max() ?? 0
    }
    checks = [
      PhraseCheck(#"(R\d+) has (\d+) of (\d+) required (PREPARE|COMMIT|CHECKPOINT)s for seq (\d+)"#)
      {
        PhraseCheck.describeMismatch(
          $0[1], voteCount($0[0], $0[3], Int($0[4]) ?? 0), "the number of \($0[3])s")
          ?? PhraseCheck.describeMismatch(
            $0[2], $0[3] == "PREPARE" ? 2 * f : 2 * f + 1, "what it takes")
      },
      PhraseCheck(#"(R\d+), the primary of view (\d+), has (\d+) of (\d+) required VIEW-CHANGEs"#) {
        captures in
        let viewChanges = replica(captures[0]).viewChanges.filter {
          "\($0.view.number)" == captures[1]
        }
        return PhraseCheck.describeMismatch(
          captures[2], Set(viewChanges.map(\.replica)).count, "the number of VIEW-CHANGEs")
          ?? PhraseCheck.describeMismatch(captures[3], 2 * f + 1, "what it takes")
      },
      PhraseCheck(#"(\d+) of (\d+) required replicas (?:is|are) active in view (\d+)"#) {
        captures in
        let activeReplicas = world.replicas.filter {
          $0.isActive && "\($0.view.number)" == captures[2] && !world.isCrashed($0.id)
        }
        return PhraseCheck.describeMismatch(
          captures[0], activeReplicas.count, "how many work there")
          ?? PhraseCheck.describeMismatch(captures[1], 2 * f + 1, "what it takes")
      },
      PhraseCheck(#"seq (\d+) is above (R\d+)'s high watermark \(H = (\d+)\)"#) {
        PhraseCheck.describeMismatch(
          $0[2], replica($0[1]).stableProof.sequence.number + world.settings.logSize, "h + L")
          ?? ((Int($0[0]) ?? 0) > (Int($0[2]) ?? 0) ? nil : "it is not above")
      },
      PhraseCheck(#"(R\d+) cannot propose .* its window \(W = (\d+)\) ends at seq (\d+)"#) {
        let window = world.settings.assignAhead
        return PhraseCheck.describeMismatch($0[1], window, "W")
          ?? PhraseCheck.describeMismatch(
            $0[2], replica($0[0]).lastExecuted.number + window, "its end")
      },
      PhraseCheck("the link faults prevent any new request from committing") { _ in
        // Skip this check if any link fault applies only to one message type.
        let affectsAllMessages = world.networkFaults.allSatisfy { fault in
          !Message.Kind.allCases.contains { fault.command.text.contains($0.rawValue) }
        }
        return affectsAllMessages && maxCommits > 2 * f ? "it gets \(maxCommits) COMMITs" : nil
      },
      PhraseCheck(#"(R\d+) has crashed"#) { world.isCrashed(replica($0[0]).id) ? nil : "it runs" },
      PhraseCheck(
        #"(R\d+) has discarded seq (\d+), so R\d+ needs the state of \1's stable checkpoint at seq (\d+)"#
      ) {
        PhraseCheck.describeMismatch(
          $0[2], replica($0[0]).stableProof.sequence.number, "its stable checkpoint")
          ?? ((Int($0[1]) ?? 0) <= (Int($0[2]) ?? 0) ? nil : "that does not cover it")
      },
      PhraseCheck(#"(R\d+)'s view-change timer is not running"#) { captures in
        let isTimerRunning = world.pendingTimers.contains {
          $0.owner.description == captures[0] && $0.name == .viewChange && !$0.isTwin
        }
        return isTimerRunning ? "it runs" : nil
      },
      PhraseCheck(#"(R\d+)'s view-change timer is not running: no request is waiting"#) {
        replica($0[0]).waitingRequests.isEmpty ? nil : "one waits"
      },
      PhraseCheck("has not been set since a rule was toggled") { _ in "none was" },
    ]
  }
}
