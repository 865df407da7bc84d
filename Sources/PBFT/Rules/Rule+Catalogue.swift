/// Accessors for a rule's ``RuleDefinition``.
extension Rule {
  private static let definitions: [RuleDefinition] = allCases.map(RuleDefinition.of)

  package var definition: RuleDefinition {
    @inline(__always) get { Self.definitions[Int(rawValue)] }
  }

  /// The rule's name in scenarios, sessions, traces and on screen: `within-watermarks`.
  public var name: String { definition.name }

  /// The rule with this name, or nil.
  public init?(name: String) {
    guard let rule = Self.allCases.first(where: { $0.name == name }) else { return nil }
    self = rule
  }

  /// The rule's short human-readable title.
  public var title: String { definition.title }

  package func title(under settings: Settings) -> String {
    settings.cluster.replacingFormulas(
      in: definition.valueFromVariants(\.title, in: settings.protocol, under: settings) ?? title)
  }

  /// The full statement of the rule in English.
  public var sentence: String { definition.statement }

  public func sentence(in protocol: ReplicationProtocol) -> String {
    definition.valueFromVariants(\.statement, in: `protocol`) ?? sentence
  }

  package func sentence(under settings: Settings) -> String {
    definition.valueFromVariants(\.statement, in: settings.protocol, under: settings) ?? sentence
  }

  /// Where the rule is specified, such as `4.2` for that section of the PBFT paper (OSDI '99).
  ///
  /// Other papers have a prefix, as in `TOCS 4.5`. For a rule that this project adds, the text is a
  /// category instead: `extension`, `membership` or `stable storage`.
  public var section: String { definition.source.shortText }

  public func section(in protocol: ReplicationProtocol) -> String {
    source(in: `protocol`).shortText
  }

  /// Returns where the rule is specified for the given protocol.
  ///
  /// If VR or Multi-Paxos reuses a PBFT rule and cites no source of its own, the result is
  /// `.addition`, which marks a rule that this project added.
  package func source(in protocol: ReplicationProtocol) -> Citation {
    definition.valueFromVariants(\.source, in: `protocol`)
      ?? (`protocol` != .pbft && applies(to: .pbft) ? .addition : definition.source)
  }

  /// Returns whether the rule is part of the given protocol.
  public func applies(to protocol: ReplicationProtocol) -> Bool {
    definition.protocols.contains(`protocol`)
  }

  package var isReconfigurationRule: Bool { definition.source == .reconfiguration }
  package var feature: OptionalFeature? { definition.feature }
  /// Example settings that enable the optional feature to which the rule belongs, such as
  /// `auth=macs`.
  package var requiredSettingsText: String? { feature?.settingsText }

  /// The guarantee that is lost if the rule is disabled.
  public var protectedProperty: ProtectedProperty {
    switch definition.purpose {
    case .safety: .safety
    case .liveness: .liveness
    case .resources: .resources
    case .redundant: .nothing
    }
  }

  /// The reason why the rule is redundant, or nil if disabling the rule loses a guarantee.
  public var redundancyReason: String? {
    if case .redundant(let reason) = definition.purpose { reason } else { nil }
  }

  /// The reason why the rule can never be disabled; nil if it can be disabled in at least one
  /// protocol.
  public var reasonCannotBeDisabled: String? {
    if case .forbidden(let reason) = definition.disablingPolicy { reason } else { nil }
  }

  public func reasonCannotBeDisabled(in protocol: ReplicationProtocol) -> String? {
    guard applies(to: `protocol`) else {
      return "\(`protocol`.name) has no such rule (`rules` lists the rules that it has)"
    }
    guard case .onlyInPBFT = definition.disablingPolicy, `protocol` != .pbft else {
      return reasonCannotBeDisabled
    }
    return "the simulator can disable it only for PBFT"
  }

  /// The guarantee that a rule protects.
  ///
  /// Without the rule, the guarantee can fail even though at most f replicas are faulty.
  public enum ProtectedProperty: String, Hashable, Sendable {
    /// The rule prevents incorrect behaviour, such as executing two different requests at one
    /// sequence number.
    case safety
    /// The rule is needed for every correct replica to execute every request without undue delay.
    case liveness
    /// The rule only bounds memory use and work.
    case resources
    /// The rule is redundant: other rules catch every known failure that it would catch.
    case nothing

    /// A phrase for use within a line of text, such as `protects safety`.
    public var phrase: String {
      self == .nothing
        ? "redundant (no known failure without it)" : "protects \(rawValue)"
    }

    /// A full sentence that says which property the rule protects, or that the rule is redundant.
    public var sentence: String {
      self == .nothing
        ? "This rule is redundant, and no failure is known without it." : "This rule \(phrase)."
    }
  }
}
