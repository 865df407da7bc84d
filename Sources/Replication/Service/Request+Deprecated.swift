extension Request {
  @available(*, deprecated, renamed: "isOfAuthor")
  public var isAuthentic: Bool { isOfAuthor }
}
