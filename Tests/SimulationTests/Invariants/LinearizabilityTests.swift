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
    var acceptedResult: (time: Int, result: String)?
  }

  private static let signer = Configuration(scheme: .ideal).signer(of: .client(alice))
  private var checker = LinearizabilityChecker(Settings())
  private var calls: [Call] = []
  private var serverStore = KeyValueStore()
  private var time = 0

  @discardableResult
  private mutating func send(_ operation: Operation, isFaulty: Bool = false) -> Int {
    time += 1
    let request = Request(operation, timestamp: Timestamp(time), client: alice, by: Self.signer)
    calls.append(Call(request: request, sentAt: time))
    if isFaulty { checker.recordFaultyRequest(request) } else { checker.recordRequest(request) }
    return calls.count - 1
  }

  private mutating func execute(_ callIndex: Int) {
    if calls[callIndex].serverResult == nil {
      calls[callIndex].serverResult = serverStore.execute(calls[callIndex].request.operation)
    }
  }

  /// Makes the client accept the server's result, or `forgedResult` if given, and returns any
  /// violation.
  private mutating func accept(_ callIndex: Int, _ forgedResult: String? = nil) -> Violation? {
    execute(callIndex)
    time += 1
    calls[callIndex].acceptedResult = (time, forgedResult ?? calls[callIndex].serverResult ?? "")
    return checker.recordResult(
      calls[callIndex].acceptedResult?.result, for: RequestName(calls[callIndex].request))
  }

  /// Returns whether running the calls one at a time, in some order, would give their accepted
  /// results.
  ///
  /// A call that finished before another was sent must come first. Unanswered calls may be left
  /// out.
  private func hasLinearization(
    _ remainingCalls: [Call], from store: KeyValueStore = KeyValueStore()
  )
    -> Bool
  {
    guard let earliestFinishTime = remainingCalls.compactMap(\.acceptedResult?.time).min() else {
      return true
    }
    return remainingCalls.indices.contains { index in
      var (store, otherCalls) = (store, remainingCalls)
      let call = otherCalls.remove(at: index)
      let result = store.execute(call.request.operation)
      return call.sentAt < earliestFinishTime && (call.acceptedResult?.result ?? result) == result
        && hasLinearization(otherCalls, from: store)
    }
  }

  @Test func `the linearizability checker agrees with a brute-force search on small histories`() {
    let operations: [Operation] = [
      .get(key: "x"), .get(key: "x"), .put(key: "x", value: "a"), .put(key: "x", value: "1"),
      .put(key: "x", value: "nil"), .append(key: "x", value: "a"), .add(key: "x", amount: 1),
      .delete(key: "x"), .put(key: "y", value: "a"), .get(key: "y"),
    ]
    var (countsByVerdict, deferralCount) = ([true: 0, false: 0], 0)
    for seed in Seeds.sweep(1...1_000) {
      var (run, random) = (Self(), SplitMix64(seed))
      func randomInteger(below bound: Int) -> Int { Int(random.next() % UInt64(bound)) }
      let clientCount = [2, 3, 4, 7][randomInteger(below: 4)]
      var (pendingCalls, isViolated, isLinearizable) = ([Int](), false, true)
      while !isViolated, run.calls.count < 7 || !pendingCalls.isEmpty {
        if run.calls.count < 7, pendingCalls.count < clientCount,
          clientCount == 7 || randomInteger(below: clientCount) > 0
        {
          let isClientFaulty = randomInteger(below: 10) == 0
          let callIndex = run.send(
            operations[randomInteger(below: operations.count)], isFaulty: isClientFaulty)
          if !isClientFaulty { pendingCalls.append(callIndex) }
        } else if !run.calls.isEmpty, randomInteger(below: 2) == 0 {
          run.execute(randomInteger(below: run.calls.count))
        } else if !pendingCalls.isEmpty {
          let forgedResult =
            randomInteger(below: 5) == 0
            ? ["nil", "a", "1", "aa", "2"][randomInteger(below: 5)] : nil
          isViolated =
            run.accept(
              pendingCalls.remove(at: randomInteger(below: pendingCalls.count)), forgedResult)
            != nil
          isLinearizable = hasLinearization(run.calls)
          // The checker must agree with the brute-force search, except that it may report a
          // violation late while calls are pending.
          if !isViolated, run.checker.uncheckedResults.uncheckedResultCount > 0,
            !pendingCalls.isEmpty
          {
            deferralCount += 1
          } else if isViolated == isLinearizable {
            fail("linearizable: \(isLinearizable), but the checker disagrees", seed)
          }
        }
      }
      countsByVerdict[isLinearizable, default: 0] += 1
    }
    #expect(
      Seeds.fromEnvironment != nil
        || countsByVerdict.values.allSatisfy { $0 > Sweep.threshold(250) }
          && deferralCount > Sweep.threshold(10),
      "\(countsByVerdict) \(deferralCount)")
  }

  @Test
  mutating func `a linearizability violation names the stale read and the write that it missed`()
    throws
  {
    #expect(accept(send(.put(key: "x", value: "a"))) == nil)
    let reportedViolation = accept(send(.get(key: "x")), "nil")
    let violation = try #require(reportedViolation)
    #expect(violation.operation == .get(key: "x") && violation.acceptedResult == "nil")
    #expect(violation.predecessor?.operation == .put(key: "x", value: "a"))
  }

  @Test(arguments: [64, 512])
  mutating func `the checker finds the one wrong result among many concurrent operations`(
    concurrency: Int
  ) {
    var pendingCalls: [Int] = []
    for callIndex in 0..<3 * concurrency {
      pendingCalls.append(
        send(
          [.add(key: "x", amount: 1), .get(key: "x"), .add(key: "x", amount: callIndex)][
            callIndex % 3]))
      execute(callIndex)
      if pendingCalls.count == concurrency {
        #expect(accept(pendingCalls.remove(at: callIndex % 5)) == nil)
      }
    }
    #expect(checker.uncheckedResults.uncheckedResultCount > 0)
    let violations = pendingCalls.compactMap { accept($0, $0 == 3 * concurrency - 9 ? "-1" : nil) }
    #expect(
      violations.map(\.acceptedResult) == ["-1"] && checker.uncheckedResults.abandonedKeys.isEmpty)
  }

  @Test(arguments: [false, true])
  mutating func `the checker verifies every result in a long run with little concurrency`(
    hasUnansweredCalls: Bool
  ) {
    let unansweredCalls =
      hasUnansweredCalls ? [send(.get(key: "x")), send(.append(key: "x", value: "!"))] : []
    var previousCall = send(.add(key: "x", amount: 1))
    for _ in 0..<1_000 {
      let nextCall = send(.add(key: "x", amount: 1))
      #expect(accept(previousCall) == nil)
      previousCall = nextCall
    }
    #expect(
      checker.uncheckedResults.uncheckedResultCount == 0
        && (hasUnansweredCalls || checker.longestHistoryLength < 16))
    if let read = unansweredCalls.first { #expect(accept(read, "500") == nil) }
    #expect(accept(previousCall, "7")?.acceptedResult == "7")
  }

  @Test
  mutating func
    `after the checker gives up on one store entry, it still checks the other entries`()
  {
    for letter in "abcdefgh" { send(.append(key: "x", value: "\(letter)"), isFaulty: true) }
    #expect(accept(send(.get(key: "x")), "z") == nil)
    #expect(checker.uncheckedResults.abandonedKeys == ["x"])
    #expect(accept(send(.get(key: "y")), "z") != nil)
  }
}
