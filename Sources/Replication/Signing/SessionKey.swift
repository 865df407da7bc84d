/// Identifies the secret key that one sender shares with one receiver.
struct SessionKeyName: Hashable, Sendable {
  /// The sender, together with the message's membership epoch if the message has one.
  let sender: KeyName
  let receiver: Principal
  let number: Int

  /// The sender, receiver, key number and epoch packed into one unique integer.
  fileprivate var identifier: UInt64 {
    UInt64(sender.owner.encodedID) | UInt64(receiver.encodedID) << 12 | UInt64(number) << 24
      | UInt64(truncatingIfNeeded: sender.epoch.map { $0 + 1 } ?? 0) << 28
  }
}

/// A secret key for MACs (HMAC-SHA-512-256).
struct SessionKey: Sendable {
  private let bytes: [UInt8]

  /// Derives the key from a simulation's master key of 32 bytes.
  init(_ name: SessionKeyName, from master: [UInt8]) {
    bytes = Sodium.shared.macKey(name.identifier, from: master)
  }

  func mac(over content: [UInt8]) -> [UInt8] {
    Sodium.shared.mac(over: content, key: bytes)
  }

  func verifies(_ tag: [UInt8], over content: [UInt8]) -> Bool {
    Sodium.shared.verifies(mac: tag, over: content, key: bytes)
  }
}

/// One entry of an authenticator, and its verification by its receiver.
package struct MACCheck: Hashable, Sendable {
  package let receiver: Principal
  package let keyNumber: Int
  package let tag: [UInt8]
  package let isValid: Bool

  /// Computes the MAC with the sender's key, and verifies it with the key that the receiver
  /// expects.
  ///
  /// If `isCorrupted` is set, the MAC's bits are inverted before verification.
  init(
    over content: Encoder, with key: SessionKey, isCorrupted: Bool, expecting name: SessionKeyName,
    _ expected: SessionKey
  ) {
    let validTag: [UInt8] = key.mac(over: content.bytes)
    receiver = name.receiver
    keyNumber = name.number
    tag = isCorrupted ? validTag.map { ~$0 } : validTag
    isValid = expected.verifies(tag, over: content.bytes)
  }
}

extension Authenticator {
  /// Computes and verifies each MAC of a message.
  ///
  /// - Parameters:
  ///   - content: The bytes of the message.
  ///   - actualSender: The sender whose keys compute the MACs.
  ///   - claimedSender: The sender whose keys the receivers verify the MACs with.
  ///   - client: The receiver, if the message is a REPLY.
  ///   - masters: The master keys from which the sender's and the receivers' keys derive.
  ///   - isCorrupted: Whether the entry for a receiver is corrupted.
  /// - Returns: One check for each entry.
  func checks(
    over content: Encoder, by actualSender: KeyName, claiming claimedSender: KeyName,
    client: ClientID?,
    masters: (sender: [UInt8], receiver: [UInt8]), isCorrupted: (Principal) -> Bool
  ) -> [MACCheck] {
    func check(_ receiver: Principal, _ number: Int) -> MACCheck {
      let name: SessionKeyName = SessionKeyName(
        sender: actualSender, receiver: receiver, number: number)
      let expected: SessionKeyName = SessionKeyName(
        sender: claimedSender, receiver: receiver, number: number)
      let key: SessionKey = SessionKey(name, from: masters.sender)
      let isShared: Bool = name == expected && masters.sender == masters.receiver
      return MACCheck(
        over: content, with: key, isCorrupted: isCorrupted(receiver), expecting: expected,
        isShared ? key : SessionKey(expected, from: masters.receiver))
    }
    if self == .forClient { return client.map { [check(.client($0), 0)] } ?? [] }
    return receivers.map { check(.replica($0), keyNumber(for: $0) ?? 0) }
  }
}
