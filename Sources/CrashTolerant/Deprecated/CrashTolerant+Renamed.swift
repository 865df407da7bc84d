// Names from earlier releases, forwarded to their replacements.

extension ViewstampedReplica {
  @available(*, deprecated, renamed: "ViewstampedReplica.DoViewChange")
  public typealias Offer = DoViewChange
}
