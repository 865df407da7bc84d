/// The name, description, source and other metadata of one ``Rule``.
package struct RuleDefinition: Sendable {
  /// The rule's name, which must never change because saved files contain it.
  let name: String
  let title: String
  /// Where the rule is published.
  ///
  /// If several protocols share the rule, this cites the source for `protocols[0]`.
  package let source: Citation
  let protocols: [ReplicationProtocol]
  package let topic: Topic
  let purpose: Purpose
  /// The labels of the numbers that a check of this rule can report.
  let reportedQuantities: [Quantity]
  /// The optional feature that must be enabled for the rule to apply, or nil if the rule needs
  /// none.
  let feature: OptionalFeature?
  let statement: String
  let disablingPolicy: DisablingPolicy
  let variants: [Variant]

  init(
    name: String, title: String, source: Citation, _ statement: String,
    protocols: [ReplicationProtocol], topic: Topic, purpose: Purpose,
    reportedQuantities: [Quantity],
    feature: OptionalFeature? = nil, disablingPolicy: DisablingPolicy = .allowed,
    variants: [Variant] = []
  ) {
    (self.name, self.title, self.source, self.statement) = (name, title, source, statement)
    (self.protocols, self.topic, self.purpose) = (protocols, topic, purpose)
    (self.reportedQuantities, self.feature) = (reportedQuantities, feature)
    (self.disablingPolicy, self.variants) = (disablingPolicy, variants)
  }

  /// The subject area of a rule.
  ///
  /// The list of demos uses these topics as headings, in this order.
  package enum Topic: Sendable, CaseIterable {
    case normalCase, quorums, viewChanges, timeouts, byzantine, checkpoints, recovery
    case macs, optimisations, reconfiguration, otherProtocols
  }

  enum Purpose {
    case safety, liveness, resources
    case redundant(because: String)
  }

  /// Whether the user can disable a rule.
  enum DisablingPolicy {
    case allowed, onlyInPBFT
    case forbidden(because: String)
  }

  /// The parts of a rule's definition that differ in another protocol or with MACs.
  struct Variant {
    enum Scope { case vr, paxos, crashTolerant, macs, requestMACs }

    let scope: Scope
    let title, statement: String?
    let source: Citation?

    init(_ scope: Scope, title: String? = nil, source: Citation? = nil, _ statement: String? = nil)
    {
      (self.scope, self.title, self.source, self.statement) = (scope, title, source, statement)
    }
  }

  /// Returns a field, such as the title, from the first variant that defines it and applies to the
  /// given protocol and settings.
  ///
  /// Returns nil if there is no such variant.
  func overridingValue<Field>(
    _ field: (Variant) -> Field?, in protocol: ReplicationProtocol, under settings: Settings? = nil
  ) -> Field? {
    variants.filter {
      switch $0.scope {
      case .vr: `protocol` == .vr
      case .paxos: `protocol` == .paxos
      case .crashTolerant: `protocol`.toleratesOnlyCrashes
      case .macs: settings?.usesMACs == true
      case .requestMACs: settings?.requestsUseMACs == true
      }
    }.compactMap(field).first
  }
}
