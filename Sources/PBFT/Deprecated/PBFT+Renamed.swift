// Names from earlier releases, forwarded to their replacements.

@available(*, deprecated, renamed: "RuleResult")
public typealias Finding = RuleResult

@available(*, deprecated, renamed: "MissingMessages")
public typealias Lack = MissingMessages

@available(*, deprecated, renamed: "VoteRequirement")
public typealias Need = VoteRequirement

@available(*, deprecated, renamed: "ReportingOptions")
public typealias Tells = ReportingOptions

extension Observation {
  @available(*, deprecated, renamed: "Observation.ViewEntry")
  public typealias Entrance = ViewEntry
}

extension TimerState {
  @available(*, deprecated, renamed: "TimerState.InactiveReason")
  public typealias Rest = InactiveReason
}
