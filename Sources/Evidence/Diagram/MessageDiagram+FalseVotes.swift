internal import PBFT
package import Simulation

extension MessageDiagram {
  /// Returns whether a Byzantine replica votes for a request that nobody has proposed.
  ///
  /// A correct replica's vote can lack a proposal too, if that is too old for the diagram.
  package func isFalseVote(_ arrow: Arrow, in world: World) -> Bool {
    let isVote: Bool = [.prepare, .commit].contains(arrow.message.kind)
    guard isVote, world.isFaultySender(arrow.from), isConflicting(arrow) else { return false }
    return !hasProposal(of: arrow.message.digest)
  }

  private func hasProposal(of digest: Digest?) -> Bool {
    arrows.contains { arrow in
      switch arrow.message {
      case .prePrepare: arrow.message.digest == digest
      case .newView(let newView): newView.prePrepares.contains { $0.digest == digest }
      default: false
      }
    }
  }
}
