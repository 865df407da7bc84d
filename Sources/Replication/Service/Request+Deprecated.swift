extension Request {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isAuthentic: Bool { isFromClaimedSender }
}
