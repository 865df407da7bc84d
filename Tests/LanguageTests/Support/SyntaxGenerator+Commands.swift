import PBFT
import Simulation

extension SyntaxGenerator {
  /// The number of command variants that `command(form:)` can generate.
  static let commandFormCount = 38

  mutating func command(form: Int) -> Command {
    switch form {
    case 0: .step
    case 1: .run(duration())
    case 2:
      .runUntil(
        condition(depth: 3), within: replicaCount == nil ? valueOrNil { $0.duration() } : duration()
      )
    case 3: .deliver(message())
    case 4: .drop(message())
    case 5: .duplicate(message())
    case 6: .hold(message())
    case 7: .release(message())
    case 8: .request(client(), operation())
    case 9: .load(every: valueOrNil { Duration.milliseconds(1 + $0.integer(below: 999)) })
    case 10: .crash(replica())
    case 11: .restart(replica())
    case 12: .fire(principal(), pick(TimerName.allCases))
    case 13: .delay(link(), by: duration())
    case 14: .holdLink(link())
    case 15: .cut(link())
    case 16: .lose(link(), percent: integer(below: 101))
    case 17: .heal(valueOrNil { $0.link() })
    case 18:
      .partition([
        [.replica(ReplicaID(0)), .client(ClientID(1))], [.replica(replicaOtherThanR0())],
      ])
    case 19: .silence(replica())
    case 20: .equivocate(replica(), equivocation())
    case 21: .honest(replica())
    case 22:
      .rule(
        pick(Rule.allCases.filter { $0.reasonCannotBeDisabled(in: .pbft) == nil }), isOn: coinFlip()
      )
    case 23: .restartEmpty(replica())
    case 24: .corruptState(replica())
    case 25: .misbehave(replica(), faultSpecification())
    case 26: .alter(message(), alteration())
    case 27: .misbehaveClient(client(), clientFault())
    case 28: .honestClient(client())
    case 29: .twin(ReplicaID(0), [])
    case 30:
      .twin(
        ReplicaID(0),
        [[.replica(replicaOtherThanR0())], [.client(client()), .replica(ReplicaID(9))]])
    case 31: .spreadTimers(by: coinFlip() ? .seconds(0) : duration())
    case 32: .jitter(link(), upTo: duration())
    case 33: .duplicateLink(link(), percent: integer(below: 101))
    case 34: .timeout(replica(), duration())
    case 35: .ifAny(messageCommand())
    case 37:
      coinFlip()
        ? .endView
        : .advance(
          valueOrNil { $0.replica() }, pick(Milestone.all(in: .pbft)),
          SequenceNumber(1 + integer(below: 12)))
    default: .forge(forgery())
    }
  }

  private mutating func messageCommand() -> Command {
    pick([
      .deliver(message()), .drop(message()), .duplicate(message()), .hold(message()),
      .release(message()), .alter(message(), alteration()),
      .each(pick(CopyAction.allCases), link(of: pick(Message.Kind.allCases))),
    ])
  }

  private mutating func clientFault() -> ClientFault {
    pick([
      .onlyTo(replica()), .mute, .slow(duration()), .oldTimestamps, .twoOperations, .hugeTimestamp,
      .impatient, .unsigned, .badMAC([replica()]), .badMACToBackups, .writeAsRead,
    ])
  }

  private mutating func alteration() -> Alteration {
    switch integer(below: 10) {
    case 0...4: messageOrEntryAlteration()
    case 5: .result(text())
    case 9:
      coinFlip()
        ? .entry(pick([.p, .o]), .number(sequence()), messageOrEntryAlteration())
        : .entry(pick([.c, .v]), .replica(replica()), messageOrEntryAlteration())
    case 6: .repeated(after: duration())
    case 7: .stale
    default: .corrupt
    }
  }

  /// Returns a random alteration that can apply to a whole message, or to one entry inside a
  /// VIEW-CHANGE or NEW-VIEW.
  private mutating func messageOrEntryAlteration() -> Alteration {
    pick([.view(view()), .sequence(sequence()), .digest(digest()), .sender(replica()), .withheld])
  }

  private mutating func replicaOtherThanR0() -> ReplicaID {
    ReplicaID(1 + integer(below: replicaCount == nil ? 7 : 2))
  }

  private mutating func equivocation() -> Equivocation {
    let groupProposals = list(upTo: 3) { generator in
      Equivocation.GroupProposal(
        generator.request(), [generator.replica()] + generator.list(upTo: 2) { $0.replica() })
    }
    return groupProposals.isEmpty && coinFlip()
      ? Equivocation(with: replica()) : Equivocation(shares: groupProposals, votes: coinFlip())
  }

  private mutating func faultSpecification() -> FaultSpecification {
    let kind = pick(FaultKind.allCases)
    let parameter: FaultSpecification.Parameter? =
      switch kind.parameterForm {
      case .none: nil
      case .message: .message(pick(Message.Kind.allCases))
      case .client: .client(client())
      case .time: .time(duration())
      case .count: .count(2 + integer(below: 19))
      case .view: .view(view())
      case .replica: .replica(replica())
      case .words(let words): valueOrNil { .word($0.pick(words)) }
      }
    let firstSequenceNumber = integer(below: 9)
    let firstViewNumber = integer(below: 5)
    let recipients: [Principal]? = valueOrNil { generator in
      let first = generator.principal()
      let second = generator.principal()
      return first == second ? [first] : [first, second]
    }
    return FaultSpecification(
      kind, parameter,
      target: FaultTarget(
        to: recipients,
        numbers: valueOrNil {
          SequenceNumber(
            firstSequenceNumber)...SequenceNumber(firstSequenceNumber + $0.integer(below: 3))
        },
        views: valueOrNil { View(firstViewNumber)...View(firstViewNumber + $0.integer(below: 3)) }))
  }

  private mutating func forgery() -> Forgery {
    Forgery(
      from: replica(), to: principal(), claim: valueOrNil { $0.replica() }, content: forgedContent()
    )
  }

  private mutating func forgedContent() -> Forgery.Content {
    switch pick(Message.Kind.allCases) {
    case .request: .request(request())
    case .prePrepare: .prePrepare(view(), sequence(), digest())
    case .prepare: .prepare(view(), sequence(), digest())
    case .commit: .commit(view(), sequence(), digest())
    case .checkpoint: .checkpoint(sequence(), digest())
    case .reply: .reply(view(), request(), result: text())
    case .viewChange:
      .viewChange(
        view(),
        stable: valueOrNil { generator in
          Forgery.ClaimedCheckpoint(
            generator.sequence(), generator.digest(), from: generator.list(upTo: 3) { $0.replica() }
          )
        },
        prepared: list(upTo: 2) { Forgery.ClaimedProof($0.sequence(), $0.view(), $0.digest()) })
    case .newView: .newView(view(), from: list(upTo: 3) { $0.replica() }, emptyO: coinFlip())
    case .status: .status(view())
    case .decided: .decided(sequence(), digest())
    case .fetch: .fetch(sequence(), digest())
    case .data: coinFlip() ? .data(sequence(), digest()) : .dataState(sequence())
    case .epoch:
      .epoch(
        integer(below: 9), members: [replica()] + list(upTo: 3) { $0.replica() },
        from: list(upTo: 3) { $0.replica() })
    case let kind:
      .told(
        kind,
        Forgery.CrashTolerantFields(
          view(), valueOrNil { $0.sequence() }, of: valueOrNil { $0.view() },
          list(upTo: 3) { $0.digest() }))
    }
  }

  mutating func scope() -> Scope {
    switch integer(below: 3) {
    case 0: .replica(replica())
    case 1: .allCorrect
    default: .anyCorrect
    }
  }

  mutating func condition(depth: Int) -> Condition {
    if depth > 0, coinFlip() {
      return switch integer(below: 4) {
      case 3: .among([.pbft], condition(depth: depth - 1))
      case 0: .not(condition(depth: depth - 1))
      case 1: .and(condition(depth: depth - 1), condition(depth: depth - 1))
      default: .or(condition(depth: depth - 1), condition(depth: depth - 1))
      }
    }
    return switch integer(below: 19) {
    case 0:
      .phase(
        pick(Phase.allCases), sequence(), valueOrNil { $0.digest() },
        scope())
    case 1:
      pick([Condition.executed, Condition.tentative, Condition.rolledBack])(
        sequence(), valueOrNil { $0.digest() }, scope())
    case 2: .view(view(), scope())
    case 3: .changing(view(), scope())
    case 4: .stable(sequence(), scope())
    case 5: .value(key: text(), text(), scope())
    case 6: .accepted(request(), result: valueOrNil { $0.text() })
    case 7: .crashed(replica())
    case 8: .faulty(replica())
    case 9:
      pick([Condition.refused, Condition.notYet, Condition.nothingNew])(
        pick(Rule.allCases), scope())
    case 10: .violated(valueOrNil { $0.pick(Invariant.allCases) })
    case 11: .idle
    case 12:
      .measure(
        pick(Measure.allCases), coinFlip() ? .equal : .atMost, integer(below: 1_000), scope())
    case 13: .acceptedRule(pick(Rule.allCases), scope())
    case 14:
      .sent(link(of: pick(Message.Kind.allCases)), pick(Relation.allCases), integer(below: 3))
    case 15:
      coinFlip()
        ? .contains(
          pick([.p, .o]), .number(sequence()), valueOrNil { $0.digest() }, scope())
        : .contains(pick([.c, .v]), valueOrNil { .replica($0.replica()) }, nil, scope())
    case 16:
      .disk(
        pick([
          .phase(
            pick([.prePrepared, .prepared, .committed]), sequence(), valueOrNil { $0.digest() },
            scope()),
          .view(view(), scope()), .changing(view(), scope()), .stable(sequence(), scope()),
        ]))
    case 17: .timer(principal(), pick(TimerName.allCases))
    default: .time(Instant(microseconds: duration().microseconds))
    }
  }
}
