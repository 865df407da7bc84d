/// The name, description, source and other metadata of one ``Rule``.
package struct RuleDefinition: Sendable {
  /// The rule's name, which must never change because saved files contain it.
  let name: String
  let title: String
  /// The citation for the rule; if several protocols share the rule, the citation is for the first
  /// one in `protocols`.
  package let source: Citation
  let protocols: [ReplicationProtocol]
  package let topic: Topic
  let purpose: Purpose
  let quantities: [Quantity]
  /// The optional feature that must be enabled for the rule to apply, or nil if the rule needs
  /// none.
  let feature: OptionalFeature?
  let statement: String
  let disabling: Disabling
  let variants: [Variant]

  init(
    name: String, title: String, source: Citation, _ statement: String,
    protocols: [ReplicationProtocol], topic: Topic, purpose: Purpose, quantities: [Quantity],
    feature: OptionalFeature? = nil, disabling: Disabling = .possible, variants: [Variant] = []
  ) {
    (self.name, self.title, self.source, self.statement) = (name, title, source, statement)
    (self.protocols, self.topic, self.purpose) = (protocols, topic, purpose)
    (self.quantities, self.feature) = (quantities, feature)
    (self.disabling, self.variants) = (disabling, variants)
  }

  /// The headings under which the rules' demo scenarios are listed, in display order.
  package enum Topic: Sendable, CaseIterable {
    case normalCase, quorums, viewChanges, timeouts, byzantine, checkpoints, recovery
    case macs, optimisations, reconfiguration, otherProtocols
  }

  enum Purpose {
    case safety, liveness, resources
    case redundant(because: String)
  }

  /// Whether the user can disable a rule.
  enum Disabling {
    case possible, onlyInPBFT
    case impossible(because: String)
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

  /// Returns the value that overrides one field of this definition for the given protocol and
  /// settings; nil if there is none.
  ///
  /// The first applicable variant that defines the field wins.
  func variantField<Field>(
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
