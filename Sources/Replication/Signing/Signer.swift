/// The private keys with which one replica or client signs its messages.
///
/// A replica has a long-term key and a key for each epoch (the period between two
/// reconfigurations). It erases an epoch's key when the next epoch begins.
public struct Signer: Hashable, Sendable {
  public let owner: Principal
  /// Whether the signer produces only corrupted signatures.
  private var corruptsSignatures: Bool = false
  /// The receivers for which this signer's signatures fail verification.
  private var rejectingReplicas: ReplicaSet = ReplicaSet(mask: 0)
  /// The cryptographic keys, or nil under ``Scheme/ideal``, which uses none.
  private var keys: KeyRing?
  /// The earliest epoch (period between two reconfigurations) whose key the signer still holds.
  package private(set) var epoch: Int = 0
  /// The receivers that get a MAC, and which session key to use for each.
  ///
  /// The value is `.none` if the signer uses digital signatures.
  package internal(set) var authenticator: Authenticator = .none
  /// The number of times that the owner has announced fresh session keys in a NEW-KEY message.
  ///
  /// Like the keys, the counter survives a restart: the journal paper keeps it in a secure
  /// co-processor (TOCS 2002, §5.2.2).
  package var keyRefreshCount: Int = 0

  /// A signer without a key, whose signatures always fail verification.
  public static let broken: Signer = Signer(owner: .replica(ReplicaID(0)), keys: nil)
    .withCorruptSignatures

  init(owner: Principal, keys: KeyRing?) {
    self.owner = owner
    self.keys = keys
  }

  /// Creates the signer that `owner` has in a simulation with the given seed.
  public init(owner: Principal, seed: UInt64, scheme: Scheme) {
    let directory: KeyDirectory = KeyDirectory(seed: seed)
    self.init(
      owner: owner,
      keys: scheme == .ideal
        ? nil
        : KeyRing(of: owner, in: 0, privateKeyDirectory: directory, publicKeyDirectory: directory))
  }

  /// Signs in the owner's name with the long-term key.
  public func sign(_ content: () -> Encoder) -> Signature { sign(as: owner, in: nil, content) }

  /// Signs a message in the name of `sender` (§2).
  ///
  /// The signature is verified here, once. The returned value records the outcome, so that
  /// receivers need not verify it again.
  ///
  /// With MACs (§5.2), the outcome can differ between receivers, and a message for a `client` gets
  /// a single MAC.
  ///
  /// ``Scheme/ideal`` uses no cryptography, so it never calls `content`.
  @inline(__always)
  package func sign(
    as sender: Principal, in messageEpoch: Int?, for client: ClientID? = nil,
    _ content: () -> Encoder
  ) -> Signature {
    if authenticator.isEmpty, isSimulatedSignatureValid(as: sender, in: messageEpoch) {
      return Signature(signedBy: sender, exceptFor: rejectingReplicas)
    }
    return authenticate(as: sender, in: messageEpoch, for: client, content)
  }

  /// Returns whether this signer uses simulated signatures and can validly sign as `sender`.
  ///
  /// The signer must belong to `sender`, must not corrupt its signatures, and must not have erased
  /// the key for `messageEpoch`.
  @inline(__always)
  private func isSimulatedSignatureValid(as sender: Principal, in messageEpoch: Int?) -> Bool {
    keys == nil && !corruptsSignatures && sender == owner && messageEpoch ?? epoch >= epoch
  }

  @inline(never)
  private func authenticate(
    as sender: Principal, in messageEpoch: Int?, for client: ClientID?, _ content: () -> Encoder
  ) -> Signature {
    let macs: Authenticator =
      authenticator.isEmpty || client == nil ? authenticator : .addressedToClient
    let signature: Signature =
      isSimulatedSignatureValid(as: sender, in: messageEpoch)
      ? Signature(signedBy: sender, exceptFor: rejectingReplicas)
      : signAndVerify(claiming: KeyID(sender, epoch: messageEpoch), macs, client, content)
    return signature.with(macs)
  }

  private func signAndVerify(
    claiming claimedKey: KeyID, _ macs: Authenticator, _ client: ClientID?,
    _ content: () -> Encoder
  ) -> Signature {
    let signingKey: KeyID = KeyID(owner, epoch: claimedKey.epoch.map { max($0, epoch) })
    if let keys, !macs.isEmpty {
      let checks: [MACCheck] = macs.macChecks(
        over: content(), by: signingKey, claiming: claimedKey, client: client,
        masters: keys.masterKeys
      ) { receiver in
        guard case .replica(let replica) = receiver else { return corruptsSignatures }
        return corruptsSignatures || rejectingReplicas.contains(replica)
      }
      var failedReceivers: ReplicaSet = rejectingReplicas
      for check in checks where !check.isValid {
        if case .replica(let replica) = check.receiver { failedReceivers.insert(replica) }
      }
      // A faulty sender may deliberately give every replica an invalid MAC. If the sender used the
      // right key, the message is still recorded as coming from that sender.
      let areMACFailuresDeliberate: Bool =
        client == nil && failedReceivers == rejectingReplicas && signingKey == claimedKey
      if checks.contains(where: \.isValid) || (areMACFailuresDeliberate && !corruptsSignatures) {
        return Signature(signedBy: claimedKey.owner, exceptFor: failedReceivers)
      }
    } else if let keys {
      let check: SignatureCheck = SignatureCheck(
        signing: content(), with: corruptsSignatures ? nil : keys.keyPair(signingKey),
        against: keys.publicKey(claimedKey)
      )
      if check.isValid {
        return Signature(signedBy: claimedKey.owner, exceptFor: rejectingReplicas)
      }
    }
    // Verification failed for the claimed sender. If the cause is a wrong key, record which key was
    // used, so that the failure can be explained.
    if corruptsSignatures || signingKey == claimedKey { return .invalid }
    return signingKey.epoch == claimedKey.epoch
      ? Signature(signedBy: owner, exceptFor: rejectingReplicas)
      : Signature(signedBy: owner, inWrongEpoch: epoch)
  }

  /// A placeholder signature that only records the owner, for protocols whose messages are not
  /// signed.
  ///
  /// It is invalid if this signer corrupts its signatures.
  public var placeholderSignature: Signature {
    corruptsSignatures ? .invalid : Signature(signedBy: owner)
  }

  /// Returns a copy for use after the reconfiguration that starts `epoch`.
  ///
  /// The copy can no longer sign validly for earlier epochs.
  package func advanced(toEpoch epoch: Int) -> Signer {
    guard epoch > self.epoch else { return self }
    var signer: Signer = self
    signer.epoch = epoch
    signer.keys = keys.map {
      KeyRing(
        of: owner, in: epoch, privateKeyDirectory: $0.privateKeyDirectory,
        publicKeyDirectory: $0.publicKeyDirectory)
    }
    return signer
  }

  /// A copy of this signer whose signatures always fail verification.
  package var withCorruptSignatures: Signer {
    var signer: Signer = self
    signer.corruptsSignatures = true
    return signer
  }

  /// Returns a copy whose signatures fail verification at the given replicas.
  package func withInvalidSignatures(for replicas: ReplicaSet) -> Signer {
    var signer: Signer = self
    signer.rejectingReplicas = replicas
    return signer
  }

  /// Signs `content` with the long-term key, and returns the 64-byte signature.
  ///
  /// Returns nil for ``Scheme/ideal``, which has no keys.
  public func signatureBytes(for content: Encoder) -> [UInt8]? {
    keys?.keyPair(KeyID(owner, epoch: nil)).signature(over: content.bytes)
  }

  /// Returns whether `bytes` is a valid signature of `content` under the owner's long-term public
  /// key.
  ///
  /// The result is always false under ``Scheme/ideal``, which has no keys.
  public func isValidSignature(_ bytes: [UInt8], over content: Encoder) -> Bool {
    guard let keys else { return false }
    return KeyPair.verifies(
      bytes, over: content.bytes, under: keys.publicKey(KeyID(owner, epoch: nil)))
  }

  public static func == (lhs: Self, rhs: Self) -> Bool {
    lhs.owner == rhs.owner && lhs.corruptsSignatures == rhs.corruptsSignatures
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(owner) }
}
