/// Identifies the secret key that one sender shares with one receiver.
struct SessionKeyID: Hashable, Sendable {
  /// The sender and, unless the key is a long-term key, the key's epoch.
  ///
  /// An epoch is the period between two changes of membership.
  let sender: KeyID
  let receiver: Principal
  let keyNumber: Int

  /// The sender, receiver, key number and epoch packed into one unique integer.
  fileprivate var packedValue: UInt64 {
    UInt64(sender.owner.encodedID) | UInt64(receiver.encodedID) << 12 | UInt64(keyNumber) << 24
      | UInt64(truncatingIfNeeded: sender.epoch.map { $0 + 1 } ?? 0) << 28
  }
}

/// A secret key for MACs (HMAC-SHA-512-256).
struct SessionKey: Sendable {
  private let bytes: [UInt8]

  /// Derives the key from a simulation's master key of 32 bytes.
  init(_ id: SessionKeyID, from masterKey: [UInt8]) {
    bytes = Sodium.shared.macKey(id.packedValue, from: masterKey)
  }

  func mac(over content: [UInt8]) -> [UInt8] {
    Sodium.shared.mac(over: content, key: bytes)
  }

  func isValidMAC(_ tag: [UInt8], over content: [UInt8]) -> Bool {
    Sodium.shared.isValid(mac: tag, over: content, key: bytes)
  }
}

/// The MAC for one receiver of a message, and the result of verifying that MAC.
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
    over content: Encoder, with key: SessionKey, isCorrupted: Bool,
    expecting expectedKeyID: SessionKeyID,
    _ expectedKey: SessionKey
  ) {
    let validTag: [UInt8] = key.mac(over: content.bytes)
    receiver = expectedKeyID.receiver
    keyNumber = expectedKeyID.keyNumber
    tag = isCorrupted ? validTag.map { ~$0 } : validTag
    isValid = expectedKey.isValidMAC(tag, over: content.bytes)
  }
}

extension Authenticator {
  /// Computes and verifies the MAC for each receiver of a message.
  ///
  /// - Parameters:
  ///   - content: The bytes of the message.
  ///   - actualSender: The real sender, whose keys are used to compute the MACs.
  ///   - claimedSender: The sender named in the message, whose keys are used to verify the MACs.
  ///   - client: The receiver, if the message is a REPLY.
  ///   - masters: The master keys from which the sender's and the receivers' keys derive.
  ///   - isCorrupted: Returns whether the MAC for a given receiver is corrupted.
  /// - Returns: One result for each receiver.
  func macChecks(
    over content: Encoder, by actualSender: KeyID, claiming claimedSender: KeyID,
    client: ClientID?,
    masters: (sender: [UInt8], receiver: [UInt8]), isCorrupted: (Principal) -> Bool
  ) -> [MACCheck] {
    func check(_ receiver: Principal, _ keyNumber: Int) -> MACCheck {
      let actualKeyID: SessionKeyID = SessionKeyID(
        sender: actualSender, receiver: receiver, keyNumber: keyNumber)
      let expectedKeyID: SessionKeyID = SessionKeyID(
        sender: claimedSender, receiver: receiver, keyNumber: keyNumber)
      let key: SessionKey = SessionKey(actualKeyID, from: masters.sender)
      let keysMatch: Bool = actualKeyID == expectedKeyID && masters.sender == masters.receiver
      return MACCheck(
        over: content, with: key, isCorrupted: isCorrupted(receiver), expecting: expectedKeyID,
        keysMatch ? key : SessionKey(expectedKeyID, from: masters.receiver))
    }
    if self == .addressedToClient { return client.map { [check(.client($0), 0)] } ?? [] }
    return receivers.map { check(.replica($0), keyNumber(for: $0) ?? 0) }
  }
}
