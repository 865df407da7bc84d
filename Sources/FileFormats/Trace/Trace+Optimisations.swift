internal import PBFT

// The extra trace fields for MACs and the optimisations of section 5 of the paper. A field is
// omitted if its feature is turned off.

extension Message {
  /// Returns the trace fields for the message's MACs, or none if the message is signed.
  ///
  /// One field says which session key was used for each receiver. A second field lists the
  /// receivers with an invalid MAC, if there are any.
  func macFields(
    named names: (all: String, invalid: String) = ("macs", "badMacs")
  ) -> [(String, JSON)] {
    guard !authenticator.isEmpty else { return [] }
    var entries: [(receiver: String, key: Int, isValid: Bool)] = authenticator.receivers.map {
      ($0.description, authenticator.keyNumber(for: $0) ?? 0, isAuthentic(for: $0))
    }
    if case .reply(let reply) = self {
      entries = [(reply.client.description, 0, isFromClaimedSender)]
    }
    let receiversWithInvalidMAC: [JSON] = entries.filter { !$0.isValid }.map {
      .string($0.receiver)
    }
    return [(names.all, .object(entries.map { ($0.receiver, .number($0.key)) }))]
      + (receiversWithInvalidMAC.isEmpty ? [] : [(names.invalid, .array(receiversWithInvalidMAC))])
  }
}

extension Reply {
  /// The extra trace fields for an optimised reply: a digest reply, a tentative reply or a reply to
  /// a read-only request.
  var optimisationFields: [(String, JSON)] {
    let digestFields: [(String, JSON)] = isDigest ? [("isDigest", .bool(true))] : []
    return switch kind {
    case .committed: digestFields
    case .tentative: digestFields + [("tentative", .bool(true))]
    case .read: digestFields + [("read", .bool(true)), ("version", .number(version.number))]
    }
  }
}

extension Claims {
  var json: JSON {
    func jsonArray(_ entries: [Entry], hasViews: Bool = true) -> JSON {
      .array(
        entries.map { entry in
          .object(
            [("sequence", .number(entry.sequence.number)), ("digest", .digest(entry.digest))]
              + (hasViews ? [("view", .view(entry.view))] : []))
        })
    }
    return .object([
      ("h", .number(low.number)), ("C", jsonArray(checkpoints, hasViews: false)),
      ("P", jsonArray(prepared)),
      ("Q", jsonArray(prePrepared)),
    ])
  }
}

extension TentativeExecution {
  /// The trace fields of the tentatively executed batch, including each request and its result.
  var fields: [(String, JSON)] {
    let requests: [JSON] = outcomes.map { outcome in
      .object(
        outcome.request.fields + [
          ("result", outcome.result.map(JSON.string) ?? .null),
          ("skipped", .bool(outcome.isSkipped)),
        ])
    }
    return [
      ("view", .view(view)), ("sequence", .number(sequence.number)),
      ("digest", .digest(batch.digest)), ("requests", .array(requests)),
    ]
  }
}
