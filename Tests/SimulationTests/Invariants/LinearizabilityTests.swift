import PBFT
import SeedSupport
import Testing

@testable import Simulation

@Suite struct `The linearizability checker` {
  /// One client operation, with the times at which the client sent it and accepted its result.
  private struct Call {
    let request: Request
    let sentAt: Int
    var serverResult: String?
    var accepted: (time: Int, result: String)?
  }

  private static let signer = Configuration(scheme: .ideal).signer(of: .client(alice))
  private var checker = LinearizabilityChecker(Settings())
  private var calls: [Call] = []
  private var server = KeyValueStore()
  private var time = 0

  @discardableResult
  private mutating func send(_ operation: Operation, isFaulty: Bool = false) -> Int {
    time += 1
    let request = Request(operation, timestamp: Timestamp(time), client: alice, by: Self.signer)
    calls.append(Call(request: request, sentAt: time))
    if isFaulty { checker.recordFaultyRequest(request) } else { checker.recordRequest(request) }
    return calls.count - 1
  }

  private mutating func execute(_ call: Int) {
    if calls[call].serverResult == nil {
      calls[call].serverResult = server.execute(calls[call].request.operation)
    }
  }

  /// Makes the client accept the server's result, or `falseResult` if given, and returns any
  /// violation.
  private mutating func accept(_ call: Int, _ falseResult: String? = nil) -> Violation? {
    execute(call)
    time += 1
    calls[call].accepted = (time, falseResult ?? calls[call].serverResult ?? "")
    return checker.recordResult(calls[call].accepted?.result, for: RequestName(calls[call].request))
  }

  /// Returns whether any order of the calls explains their results.
  ///
  /// Unanswered calls may be left out.
  private func hasLinearization(_ remaining: [Call], from store: KeyValueStore = KeyValueStore())
    -> Bool
  {
    guard let deadline = remaining.compactMap(\.accepted?.time).min() else { return true }
    return remaining.indices.contains { index in
      var (store, others) = (store, remaining)
      let call = others.remove(at: index)
      let result = store.execute(call.request.operation)
      return call.sentAt < deadline && (call.accepted?.result ?? result) == result
        && hasLinearization(others, from: store)
    }
  }

  @Test func `the linearizability checker agrees with a brute-force search on small histories`() {
    let operations: [Operation] = [
      .get(key: "x"), .get(key: "x"), .put(key: "x", value: "a"), .put(key: "x", value: "1"),
      .put(key: "x", value: "nil"), .append(key: "x", value: "a"), .add(key: "x", amount: 1),
      .delete(key: "x"), .put(key: "y", value: "a"), .get(key: "y"),
    ]
    var (verdicts, deferrals) = ([true: 0, false: 0], 0)
    for seed in Seeds.part(0, of: 1, outOf: 1_000) {
      var (run, random) = (Self(), SplitMix64(seed))
      func below(_ bound: Int) -> Int { Int(random.next() % UInt64(bound)) }
      let clients = [2, 3, 4, 7][below(4)]
      var (pending, isViolated, isLinearizable) = ([Int](), false, true)
      while !isViolated, run.calls.count < 7 || !pending.isEmpty {
        if run.calls.count < 7, pending.count < clients, clients == 7 || below(clients) > 0 {
          let isFaulty = below(10) == 0
          let call = run.send(operations[below(operations.count)], isFaulty: isFaulty)
          if !isFaulty { pending.append(call) }
        } else if !run.calls.isEmpty, below(2) == 0 {
          run.execute(below(run.calls.count))
        } else if !pending.isEmpty {
          let falseResult = below(5) == 0 ? ["nil", "a", "1", "aa", "2"][below(5)] : nil
          isViolated = run.accept(pending.remove(at: below(pending.count)), falseResult) != nil
          isLinearizable = hasLinearization(run.calls)
          // The checker may miss a violation only while it reports that it has postponed checking
          // some results.
          if !isViolated, run.checker.backlog.deferredResults > 0, !pending.isEmpty {
            deferrals += 1
          } else if isViolated == isLinearizable {
            fail("linearizable: \(isLinearizable), but the checker disagrees", seed)
          }
        }
      }
      verdicts[isLinearizable, default: 0] += 1
    }
    #expect(
      Seeds.fromEnvironment != nil || verdicts.values.allSatisfy { $0 > 250 } && deferrals > 10,
      "\(verdicts) \(deferrals)")
  }

  @Test
  mutating func `a linearizability violation names the stale read and the write that it missed`()
    throws
  {
    #expect(accept(send(.put(key: "x", value: "a"))) == nil)
    let found = accept(send(.get(key: "x")), "nil")
    let violation = try #require(found)
    #expect(violation.operation == .get(key: "x") && violation.accepted == "nil")
    #expect(violation.predecessor?.operation == .put(key: "x", value: "a"))
  }

  @Test(arguments: [64, 512])
  mutating func `the checker finds the one wrong result among many concurrent operations`(
    concurrency: Int
  ) {
    var pending: [Int] = []
    for number in 0..<3 * concurrency {
      pending.append(
        send(
          [.add(key: "x", amount: 1), .get(key: "x"), .add(key: "x", amount: number)][number % 3]))
      execute(number)
      if pending.count == concurrency { #expect(accept(pending.remove(at: number % 5)) == nil) }
    }
    #expect(checker.backlog.deferredResults > 0)
    let violations = pending.compactMap { accept($0, $0 == 3 * concurrency - 9 ? "-1" : nil) }
    #expect(violations.map(\.accepted) == ["-1"] && checker.backlog.abandonedKeys.isEmpty)
  }

  @Test(arguments: [false, true])
  mutating func `with little concurrency, the linearizability checker keeps up with a long run`(
    withStuckCalls: Bool
  ) {
    let stuck = withStuckCalls ? [send(.get(key: "x")), send(.append(key: "x", value: "!"))] : []
    var last = send(.add(key: "x", amount: 1))
    for _ in 0..<1_000 {
      let next = send(.add(key: "x", amount: 1))
      #expect(accept(last) == nil)
      last = next
    }
    #expect(checker.backlog.deferredResults == 0 && (withStuckCalls || checker.longestHistory < 16))
    if let read = stuck.first { #expect(accept(read, "500") == nil) }
    #expect(accept(last, "7")?.accepted == "7")
  }

  @Test mutating func `the linearizability checker gives up only on the store key with too many orderings`() {
    for letter in "abcdefgh" { send(.append(key: "x", value: "\(letter)"), isFaulty: true) }
    #expect(accept(send(.get(key: "x")), "z") == nil)
    #expect(checker.backlog.abandonedKeys == ["x"])
    #expect(accept(send(.get(key: "y")), "z") != nil)
  }
}
