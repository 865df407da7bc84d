import Benign
import PBFT
import Simulation

/// Uses the module `Benign` and other names of release 07f9d94; it only has to compile.
enum FormerNames {
  static func offers(of replica: ViewstampedReplica) -> [ViewstampedReplica.Offer] {
    Array(replica.offers)
  }

  static func reason(of error: any Error) -> String? { (error as? Refusal)?.reason }

  static func isTimer(_ upcoming: Upcoming) -> Bool {
    if case Upcoming.alarm = upcoming { true } else { false }
  }

  static func stands(in world: World) -> [Stand] {
    world.hasGuests ? world.guests.compactMap(\.node.stand) : []
  }
}
