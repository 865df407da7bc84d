/// The name, description, source and other metadata of one ``Rule``.
package struct RuleDefinition: Sendable {
  /// The rule's name, which must never change because saved files contain it.
  let name: String
  let title: String
  /// The publication and section that describe the rule.
  ///
  /// If several protocols share the rule, the citation is for the first one in `protocols`.
  package let source: Citation
  let protocols: [ReplicationProtocol]
  package let topic: Topic
  let purpose: Purpose
  /// The optional feature that must be enabled for the rule to apply, or nil if the rule needs
  /// none.
  let feature: OptionalFeature?
  let statement: String
  let disablingPolicy: DisablingPolicy
  let variants: [Variant]

  init(
    name: String, title: String, source: Citation, _ statement: String,
    protocols: [ReplicationProtocol], topic: Topic, purpose: Purpose,
    feature: OptionalFeature? = nil, disablingPolicy: DisablingPolicy = .allowed,
    variants: [Variant] = []
  ) {
    (self.name, self.title, self.source, self.statement) = (name, title, source, statement)
    (self.protocols, self.topic, self.purpose) = (protocols, topic, purpose)
    self.feature = feature
    self.disablingPolicy = disablingPolicy
    self.variants = variants
  }

  /// The subject area of a rule.
  ///
  /// The list of demos uses these topics as headings, in this order.
  package enum Topic: Sendable, CaseIterable {
    case normalCase, quorums, viewChanges, checkpoints, timeouts, byzantine, recovery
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

  /// An alternative title, statement or citation for a rule, used with a particular protocol or
  /// with MACs.
  struct Variant {
    /// The protocol or authentication mode in which the alternative text is used; `vr` is
    /// Viewstamped Replication.
    enum Scope { case vr, paxos, crashTolerant, macs, requestMACs }

    let scope: Scope
    let title, statement: String?
    let source: Citation?

    init(_ scope: Scope, title: String? = nil, source: Citation? = nil, _ statement: String? = nil)
    {
      (self.scope, self.title, self.source, self.statement) = (scope, title, source, statement)
    }
  }

  /// Returns the alternative title, statement or citation that the rule has under the given
  /// protocol and settings, or nil if there is none.
  ///
  /// If several alternatives apply, the earliest in `variants` is used.
  func valueFromVariants<Field>(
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
