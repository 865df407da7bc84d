package import PBFT
package import Simulation

/// What a cluster must have for a keyword to be of use.
package enum Requirement: Sendable {
  case capability(Capability)
  case phase(Phase)
  case feature(OptionalFeature)

  func isMet(in world: World) -> Bool {
    switch self {
    case .capability(let capability): world.supports(capability)
    case .phase(let phase): Phase.all(in: world.settings.protocol).contains(phase)
    case .feature(let feature): world.settings.protocol == .pbft && feature.isOn(in: world.settings)
    }
  }

  /// The requirement as a sentence for help and the manual.
  package var sentence: String {
    if case .feature(let feature) = self { return "Needs `\(feature.settingsText)`." }
    let protocols: [ReplicationProtocol] = ReplicationProtocol.allCases.filter {
      isMet(in: World(Configuration(scheme: .ideal).adapted(to: $0)))
    }
    return "Only in \(protocols.map(\.name).joinedAsList(with: "and"))."
  }
}
