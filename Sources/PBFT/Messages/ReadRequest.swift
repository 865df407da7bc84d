/// ⟨READ, o, t, c⟩: a request that each replica answers from its own state, without ordering it (§5.1).
public struct ReadRequest: Hashable, Sendable {
  public let request: Request
  /// Whether every replica must send the full result even though digest replies are enabled.
  public let wantsFullReplies: Bool

  public init(_ request: Request, wantsFullReplies: Bool = false) {
    self.request = request
    self.wantsFullReplies = wantsFullReplies
  }
}
