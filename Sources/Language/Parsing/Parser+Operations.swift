internal import PBFT

/// The keywords with which a client operation can begin.
let operationKeywords = ["put", "add", "append", "get", "delete", "members"]

extension Parser {
  /// Parses an operation such as `append x 1`, which may be quoted as a whole.
  mutating func operation() throws(LanguageError) -> Operation {
    let expectedSyntax = "an operation: \(operationKeywords.joined(separator: ", "))"
    if let token = next, token.kind == .quoted {
      skip()
      var innerParser = try Parser(
        token.text, in: vocabulary, line: line, firstColumn: token.column + 1, isLiteral: true)
      innerParser.skipsNormalisation = skipsNormalisation
      if innerParser.next?.kind == .quoted {
        throw innerParser.unexpectedTokenError(expectedSyntax)
      }
      let operation = try innerParser.operation()
      try innerParser.expectEnd()
      return operation
    }
    let token = try expectWord(expectedSyntax, among: operationKeywords)
    switch token.text.lowercased() {
    case "put": return .put(key: try key(), value: try value())
    case "add": return .add(key: try key(), amount: try amount())
    case "append": return .append(key: try key(), value: try value())
    case "get": return .get(key: try key())
    case "delete": return .delete(key: try key())
    case "members": return .members(try membershipChange())
    default:
      throw parseError(
        "unknown operation \(token.quotedExcerpt)", at: token, expectedSyntax,
        among: operationKeywords)
    }
  }

  /// Parses a reconfiguration such as `0: +R4 -R2`, which adds R4 to the members of epoch 0 and
  /// removes R2.
  private mutating func membershipChange() throws(LanguageError) -> MembershipChange {
    let expectedSyntax = "the number of the epoch to reconfigure and a colon, such as 0:"
    let epoch = try expectWord(as: "an epoch number with a colon", expectedSyntax) {
      $0.hasSuffix(":") ? naturalNumber($0.dropLast()) : nil
    }
    var (joining, leaving) = ([ReplicaID](), [ReplicaID]())
    repeat {
      let token = next
      let replica: ReplicaID
      if consume(sign: "+") {
        replica = try self.replica()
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

  private mutating func key() throws(LanguageError) -> String {
    try text("a key, such as x", maxBytes: Operation.maxTextLength)
  }

  private mutating func value() throws(LanguageError) -> String {
    try text("a value, such as 1 or \"a b\"", maxBytes: Operation.maxTextLength)
  }

  private mutating func amount() throws(LanguageError) -> Int {
    _ = consume(sign: "+")
    return try expectWord(as: "a whole number", "a whole number such as 5 or -3") { Int($0) }
  }
}
