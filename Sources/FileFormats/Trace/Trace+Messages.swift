internal import Language
internal import PBFT
internal import Simulation

extension JSON {
  static func name(_ name: some CustomStringConvertible) -> JSON { .string(name.description) }
  /// Encodes a view as its number, or after a reconfiguration as the string `epoch.view`, such as
  /// `1.0`.
  static func view(_ view: View) -> JSON {
    view.epoch == 0 ? .number(view.number) : .string(view.name)
  }
  static func digest(_ digest: Digest?) -> JSON { digest.map { .string($0.description) } ?? .null }
  static func time(_ instant: Instant?) -> JSON {
    instant.map { .number($0.microseconds) } ?? .null
  }
  static func signer(_ signature: Signature) -> JSON {
    signature.signedBy.map { .name($0) } ?? .null
  }
}

extension Message {
  /// The JSON fields that describe the message in a trace.
  ///
  /// `author` is the claimed sender, and `signedBy` is the owner of the key that signed the
  /// message.
  var fields: [(String, JSON)] {
    let commonFields: [(String, JSON)] = [
      ("type", .string(kind.rawValue)), ("author", .name(author)),
      ("signedBy", signedBy.map { .name($0) } ?? .null),
    ]
    return commonFields + macFields() + typeSpecificFields
  }

  /// The trace fields for the view, sequence number and digest of a PRE-PREPARE, PREPARE, COMMIT or
  /// CHECKPOINT.
  ///
  /// A CHECKPOINT has no view.
  private var voteFields: [(String, JSON)] {
    (view.map { [("view", .view($0))] } ?? [])
      + [("sequence", sequence.map { .number($0.number) } ?? .null), ("digest", .digest(digest))]
  }

  /// A PRE-PREPARE, PREPARE or CHECKPOINT in the short form used inside another message.
  fileprivate var embeddedJSON: JSON {
    .object(voteFields + [("author", .name(author)), ("signedBy", .signer(signature))])
  }

  private var typeSpecificFields: [(String, JSON)] {
    switch self {
    case .request(let request): return request.fields
    case .prePrepare(_, let batch): return voteFields + (batch?.fields ?? [("requests", .null)])
    case .prepare, .commit, .checkpoint: return voteFields
    case .reply(let reply):
      return [
        ("view", .view(reply.view)), ("client", .name(reply.client)),
        ("timestamp", .number(reply.timestamp.number)), ("result", .string(reply.result)),
      ] + reply.optimisationFields
    case .viewChange(let viewChange): return viewChange.fields
    case .newView(let newView):
      return [
        ("view", .view(newView.view)),
        ("V", .array(newView.viewChanges.map { .object($0.fieldsInNewView) })),
        ("O", .array(newView.prePrepares.map { Message.prePrepare($0, nil).embeddedJSON })),
      ]
    case .status(let status): return status.fields
    case .fetch(let fetch): return fetch.item.fields
    case .data(let data): return data.item.fields + data.content.fields
    case .epoch(let epoch):
      return [
        ("epoch", .number(epoch.number)),
        ("proofs", .array(epoch.proofs.map { .object($0.fields) })),
      ]
    case .benign(let message): return message.fields
    case .read(let read):
      return read.request.fields + [("fullReplies", .bool(read.wantsFullReplies))]
    case .viewChangeAck(let ack):
      return [
        ("view", .view(ack.view)), ("subject", .name(ack.subject)), ("digest", .digest(ack.digest)),
      ]
    case .newKey(let newKey): return [("counter", .number(newKey.counter))]
    case .decided(let decidedMessage):
      return [
        ("epoch", .number(decidedMessage.epoch)),
        ("sequence", .number(decidedMessage.sequence.number)),
        ("digest", .digest(decidedMessage.digest)),
      ] + decidedMessage.batch.fields
    }
  }
}

extension Request {
  var fields: [(String, JSON)] {
    [
      ("client", .name(client)), ("timestamp", .number(timestamp.number)),
      ("operation", .string(operation.description)), ("requestDigest", .digest(digest)),
      ("requestSignedBy", .signer(signature)),
    ] + Message.request(self).macFields(named: ("requestMacs", "requestBadMacs"))
  }
}

extension Batch {
  /// The trace fields for everything that the batch's digest covers: its requests and any clock
  /// reading.
  fileprivate var fields: [(String, JSON)] {
    [("requests", .array(requests.map { .object($0.fields) }))]
      + (clock.map { [("clock", .number($0))] } ?? [])
  }
}

extension Membership {
  /// The trace fields: the epoch, the last sequence number of the previous epoch, and the members
  /// in the order in which they become primary.
  var fields: [(String, JSON)] {
    [
      ("epoch", .number(epoch)), ("since", .number(since.number)),
      ("members", .array(primaryOrder.map { .name($0) })),
    ]
  }
}

extension EpochProof {
  fileprivate var fields: [(String, JSON)] {
    members.fields + [
      ("serviceDigest", .digest(service)),
      ("checkpoints", .array(checkpoints.map { Message.checkpoint($0).embeddedJSON })),
    ]
  }
}

extension ViewChange {
  /// The VIEW-CHANGE's trace fields: its view, stable checkpoint, checkpoint proof (C) and prepared
  /// certificates (P).
  ///
  /// With MACs, the sender's unproven claims replace the proofs. The message's digest is then
  /// included too, because VIEW-CHANGE-ACKs refer to it.
  fileprivate var fields: [(String, JSON)] {
    if let claims {
      return [("view", .view(view)), ("digest", .digest(digest)), ("claims", claims.json)]
    }
    return [
      ("view", .view(view)), ("stable", .number(stableProof.sequence.number)),
      ("stableDigest", .digest(stableProof.digest)),
      ("C", .array(stableProof.checkpoints.map { Message.checkpoint($0).embeddedJSON })),
      ("P", .array(prepared.map { .object($0.fields) })),
    ]
  }

  /// The trace fields of a VIEW-CHANGE that is embedded in a NEW-VIEW.
  ///
  /// Unlike `fields`, they include the author and the signer.
  fileprivate var fieldsInNewView: [(String, JSON)] {
    [("author", .name(replica)), ("signedBy", .signer(signature))]
      + Message.viewChange(self).macFields() + fields
  }
}

extension PreparedProof {
  fileprivate var fields: [(String, JSON)] {
    [
      ("prePrepare", Message.prePrepare(prePrepare, nil).embeddedJSON),
      ("prepares", .array(prepares.map { Message.prepare($0).embeddedJSON })),
    ]
  }
}

extension Status {
  fileprivate var fields: [(String, JSON)] {
    func members(_ mask: UInt16) -> JSON {
      .array((0..<16).filter { mask & (1 << $0) != 0 }.map { .name(ReplicaID($0)) })
    }
    return [
      ("view", .view(view)), ("active", .bool(isActive)),
      ("h", .number(lowWatermark.number)), ("lastExecuted", .number(lastExecuted.number)),
      ("periods", .number(timeoutsWithoutProgress)),
      (
        "lacks",
        .array(
          missing.map { slot in
            .object([
              ("sequence", .number(slot.sequence.number)),
              ("hasPrePrepare", .bool(slot.hasPrePrepare)),
              ("prepares", members(slot.prepares)), ("commits", members(slot.commits)),
            ])
          })
      ),
    ] + (skippedUpTo.map { [("skipped", .number($0.number))] } ?? [])
  }
}

extension FetchItem {
  fileprivate var fields: [(String, JSON)] {
    var itemKind = "batch"
    if case .state = self { itemKind = "state" }
    return [
      ("item", .string(itemKind)), ("sequence", .number(sequence.number)),
      ("digest", .digest(digest)),
    ]
  }
}

extension DataMessage.Content {
  fileprivate var fields: [(String, JSON)] {
    switch self {
    case .batch(let batch): return batch.fields
    case .state(let snapshot):
      let state: [JSON] = snapshot.store.entries.map {
        .array([.string($0.key), .string($0.value)])
      }
      let replies: [JSON] = snapshot.replies.entriesByClient.map { client, entry in
        .array([.name(client), .number(entry.timestamp.number), .string(entry.result)])
      }
      return [("state", .array(state)), ("replies", .array(replies))]
    }
  }
}

extension RuleResult {
  var fields: [(String, JSON)] {
    let valueFields = values.namedNumbers.map { name, number -> (String, JSON) in
      switch name {
      case .held, .offered: (String(describing: name), .string(Self.hexadecimal(number)))
      // In the trace, the JSON key `held` names the digest, timestamp or view that the replica
      // already had.
      case .heldTimestamp, .heldView: ("held", .number(number))
      case .client: (String(describing: name), .number(ClientID(number).index))
      case .view, .ownView: (String(describing: name), .view(View(number)))
      default: (String(describing: name), .number(number))
      }
    }
    return [
      ("verdict", .string(verdict.keyword)), ("rule", .string(rule.name)),
      ("values", .object(valueFields)),
    ]
  }

  /// Formats the first eight bytes of a digest, given as an integer, as 16 hexadecimal digits.
  private static func hexadecimal(_ number: Int) -> String {
    String(UInt64(bitPattern: Int64(number)), radix: 16).leftPadded(16, with: "0")
  }
}

extension Selection {
  /// The trace fields for the min-s, max-s and set O that a replica computed for a new view.
  ///
  /// If backups do not verify O, the replica may accept a different O from the primary. The
  /// primary's O is then written under the JSON key `believed`.
  var fields: [(String, JSON)] {
    let receivedProposals = unverifiedPrePrepares.map { proposals in
      JSON.array(
        proposals.map {
          .object([("sequence", .number($0.sequence.number)), ("digest", .digest($0.digest))])
        })
    }
    return computedNewViewFields + (receivedProposals.map { [("believed", $0)] } ?? [])
  }

  private var computedNewViewFields: [(String, JSON)] {
    [
      ("minS", .number(minS.number)), ("maxS", .number(maxS.number)),
      (
        "O",
        .array(
          rows.map { row in
            var fields: [(String, JSON)] = [
              ("sequence", .number(row.sequence.number)), ("digest", .digest(row.digest)),
            ]
            if case .proof(let view, let certificateSenders) = row.reason {
              fields.append(("provedIn", .view(view)))
              fields.append(("provedBy", .array(certificateSenders.map { .name($0) })))
            } else {
              fields.append(("provedIn", .null))
            }
            return .object(fields)
          })
      ),
    ]
  }
}

extension Violation {
  var fields: [(String, JSON)] {
    var fields: [(String, JSON)] = [
      ("invariant", .string(invariant.name)), ("sequence", .number(sequence.number)),
      ("view", .view(view)), ("witnesses", .array(witnesses.map(\.json))),
    ]
    if let request {
      fields.append(("client", .name(request.client)))
      fields.append(("timestamp", .number(request.timestamp.number)))
    }
    if let acceptedResult { fields.append(("accepted", .string(acceptedResult))) }
    if let operation { fields.append(("operation", .string(operation.description))) }
    if let predecessor {
      fields.append(
        (
          "after",
          .object([
            ("client", .name(predecessor.request.client)),
            ("timestamp", .number(predecessor.request.timestamp.number)),
            ("operation", .string(predecessor.operation.description)),
            ("accepted", .string(predecessor.result)),
          ])
        ))
    }
    if let window {
      fields.append(("h", .number(window.low.number)))
      fields.append(("H", .number(window.high.number)))
    }
    return fields
  }
}

extension Violation.Witness {
  fileprivate var json: JSON {
    var fields: [(String, JSON)] = [("replica", .name(replica)), ("digest", .digest(digest))]
    if let result { fields.append(("result", .string(result))) }
    if let sequence { fields.append(("sequence", .number(sequence.number))) }
    if isTentative { fields.append(("tentative", .bool(true))) }
    return .object(fields)
  }
}
