internal import PBFT
internal import Simulation

extension Operation {
  fileprivate static let table: CommandTable<Operation> = CommandTable([
    CommandRecord("put", .key, .value, help: "set a key: put x 1") { .put(key: $0, value: $1) },
    CommandRecord(syntax: "add KEY NUMBER", help: "add to a number: add x 1") {
      .add(key: try $0.read(.key), amount: try $0.amount())
    },
    CommandRecord("append", .key, .value, help: "append to a key's value: append x a") {
      .append(key: $0, value: $1)
    },
    CommandRecord("get", .key, help: "read a key: get x") { .get(key: $0) },
    CommandRecord("delete", .key, help: "remove a key: delete x") { .delete(key: $0) },
    CommandRecord(
      syntax: "members EPOCH: CHANGES", help: "add and remove replicas: members 0: +R4 -R2",
      needs: .feature(.reconfiguration)
    ) { .members(try $0.membershipChange()) },
  ])
}

extension Operand<String> {
  fileprivate static let value: Self = Self("VALUE") {
    $0.offer("1", "a value")
    return try $0.text("a value, such as 1 or \"a b\"", maxBytes: Operation.maxTextLength)
  }
}

extension Parser {
  /// Parses an operation such as `append x 1`, which may be quoted as a whole.
  mutating func operation() throws(LanguageError) -> Operation {
    if let token = next, token.kind == .quoted {
      skip()
      var innerParser = try Parser(
        token.text, in: vocabulary, line: line, firstColumn: token.column + 1, isLiteral: true)
      if innerParser.next?.kind == .quoted {
        throw innerParser.unexpectedTokenError("an operation such as put x 1")
      }
      let operation = try innerParser.operation()
      try innerParser.expectEnd()
      return operation
    }
    return try parse(Operation.table, as: "an operation")
  }

  /// Parses a reconfiguration such as `0: +R4 -R2`, which adds R4 to the members of epoch 0 and
  /// removes R2.
  fileprivate mutating func membershipChange() throws(LanguageError) -> MembershipChange {
    offer { [Completion("\($0.world.members.epoch):", "the current epoch")] }
    let expectedSyntax = "the number of the epoch to reconfigure and a colon, such as 0:"
    let epoch = try expectWord(as: "an epoch number with a colon", expectedSyntax) {
      $0.hasSuffix(":") ? naturalNumber($0.dropLast()) : nil
    }
    var (joining, leaving) = ([ReplicaID](), [ReplicaID]())
    repeat {
      offer { context in
        vocabulary.replicas.filter { !(joining + leaving).contains($0) }.map {
          context.world.members.replicas.contains($0)
            ? Completion("-\($0)", "remove this replica") : Completion("+\($0)", "add this replica")
        }
      }
      let token = next
      let replica: ReplicaID
      if consume(sign: "+") {
        replica = try self.replica(after: joining + leaving)
        joining.append(replica)
      } else {
        replica = try leavingReplica()
        leaving.append(replica)
      }
      if let token, (joining + leaving).count(where: { $0 == replica }) > 1 {
        throw parseError("\(replica) is named twice", at: token)
      }
    } while !isAtEnd
    return MembershipChange(for: epoch, joining: joining, leaving: leaving)
  }

  /// Parses a replica to remove, written as `-R2`.
  private mutating func leavingReplica() throws(LanguageError) -> ReplicaID {
    let expectedSyntax = "+R4 to add a replica, or -R2 to remove one"
    let token = try expectWord(expectedSyntax)
    guard token.text.hasPrefix("-"),
      let replica = vocabulary.replica(named: String(token.text.dropFirst()))
    else {
      throw parseError(
        "\(token.quotedExcerpt) is not a membership change", at: token, expectedSyntax)
    }
    return replica
  }

  fileprivate mutating func amount() throws(LanguageError) -> Int {
    offer("1", "a whole number")
    _ = consume(sign: "+")
    return try expectWord(as: "a whole number", "a whole number such as 5 or -3") { Int($0) }
  }
}
