package import Language
package import PBFT
package import Simulation

/// Describes trace events, messages and the results of protocol checks as text.
///
/// It also explains why a replica is waiting. Digests appear under the same labels (A, B, …) as on
/// screen.
package struct EventFormatter: Hashable, Sendable {
  /// The digests that are named A, B, …, in the order in which they were first proposed.
  package var labelledDigests: DigestList
  package private(set) var forgedDigests: Set<Digest> = []
  package var cluster: Cluster
  /// The settings that affect the wording, such as the use of MACs.
  ///
  /// For the number of replicas, use `cluster`: these settings are not updated after a
  /// reconfiguration.
  package var settings: Settings = Settings()
  /// The protocol whose events are formatted.
  package var `protocol` = ReplicationProtocol.pbft
  /// The sizes that the cluster had earlier, so that a past event is described with the quorum size
  /// that applied then.
  package var earlierClusters: [Cluster] = []
  /// Whether times are rounded to a hundredth of a second, as on screen, instead of exact to the
  /// microsecond.
  package var usesRoundedTimes: Bool
  /// Whether the text is for a lecture's audience, who cannot type and do not know the invariants' names.
  package var isForAudience: Bool = false
  /// Whether messages are written as in the plain-text trace, with `n1` instead of `seq 1`.
  ///
  /// The trace's notation must stay stable.
  var usesTraceNotation: Bool = false

  package init(
    labelledDigests: DigestList = [], cluster: Cluster = .four, usesRoundedTimes: Bool = false
  ) {
    self.labelledDigests = labelledDigests
    self.cluster = cluster
    self.usesRoundedTimes = usesRoundedTimes
  }

  /// Creates a formatter with a simulation's protocol and settings, and the letters (A, B, …) that
  /// label its requests.
  package init(_ world: World, usesRoundedTimes: Bool = false) {
    self.init(
      labelledDigests: world.requestLabels, cluster: world.cluster,
      usesRoundedTimes: usesRoundedTimes)
    (earlierClusters, forgedDigests) = (world.earlierClusters, world.forgedDigests)
    `protocol` = world.settings.protocol
    settings = world.configuration.settings
  }

  /// Switches to the cluster size of a new membership, and remembers the previous size.
  package mutating func updateClusterSize(from members: Membership) {
    guard members.cluster != cluster else { return }
    earlierClusters.append(cluster)
    cluster = members.cluster
  }

  /// Returns a digest's display name: a letter (A, B, …), `null`, `made-up` for `bogusDigest`, or
  /// else four hexadecimal digits.
  package func name(of digest: Digest) -> String {
    if digest == Batch.null.digest { return nullRequestName }
    if let index = labelledDigests.firstIndex(of: digest) {
      return DigestShortNames.name(of: index)
    }
    return Self.name(ofUnlabelled: digest.firstWord)
  }

  /// Returns a phrase that refers to the digest in a sentence, such as `A` or `a made-up digest`.
  package func phrase(for digest: Digest) -> String {
    isUnproposedBogusDigest(digest) ? "a made-up digest" : markedName(of: digest)
  }

  /// Returns the digest's name, with the words "the forged" if no client sent its request.
  package func markedName(of digest: Digest) -> String {
    (forgedDigests.contains(digest) ? "the forged " : "") + name(of: digest)
  }

  /// Returns whether `digest` is displayed as "made-up".
  ///
  /// That name is used for the fake digest that faulty nodes send, as long as no primary has
  /// proposed it.
  package func isUnproposedBogusDigest(_ digest: Digest) -> Bool {
    digest == Self.bogusDigest && labelledDigests.firstIndex(of: digest) == nil
  }

  /// A fake digest that matches no request; in a command, the user writes it as `bogus`.
  private static let bogusDigest: Digest = Digest(of: Encoder(tag: "bogus"))

  /// Returns the display name of the digest whose first eight bytes equal `number`.
  func name(ofDigestWithPrefix number: Int) -> String {
    let prefix = UInt64(bitPattern: Int64(number))
    if prefix == Batch.null.digest.firstWord { return nullRequestName }
    if let index = labelledDigests.firstIndex(beginning: prefix) {
      return DigestShortNames.name(of: index)
    }
    return Self.name(ofUnlabelled: prefix)
  }

  /// The protocol's vocabulary, such as "view" or "ballot".
  package var terms: Terminology { `protocol`.terms }

  /// Returns a view's name for use in a sentence: `view 1`, or `ballot 1.1` in Multi-Paxos.
  package func label(_ view: View) -> String { "\(terms.view) \(view.name)" }

  private static let clientNames: Set<String> = Set((0...255).map { ClientID($0).description })

  /// Joins clauses as separate sentences, without a final full stop.
  ///
  /// Client names stay in lower case.
  package static func joinedAsSentences(_ clauses: [String]) -> String {
    let laterSentences: [String] = clauses.dropFirst().map { (clause: String) -> String in
      let word: String = String(clause.prefix { $0.isLetter || $0.isNumber })
      return clientNames.contains(word) ? clause : clause.sentenceCased
    }
    return (Array(clauses.prefix(1)) + laterSentences).joined(separator: ". ")
  }

  /// The name of the null request in the command language.
  package var nullRequestName: String { "null" }

  /// Returns a digest's first four hexadecimal digits, or `made-up` for `bogusDigest`.
  ///
  /// `prefix` holds the digest's first eight bytes.
  private static func name(ofUnlabelled prefix: UInt64) -> String {
    prefix == bogusDigest.firstWord
      ? "made-up" : String(prefix >> 48, radix: 16).leftPadded(4, with: "0")
  }

  /// Formats a time in seconds, such as `3.42 s`, rounded if `usesRoundedTimes` is set.
  func secondsText(_ instant: Instant) -> String {
    usesRoundedTimes ? "\(instant.roundedSecondsText) s" : Self.secondsText(instant)
  }

  /// Formats a time in seconds, exact to the microsecond and with at least two decimals, such as
  /// `3.42 s`.
  package static func secondsText(_ instant: Instant) -> String {
    decimalSeconds(instant.microseconds, atLeast: 2) + " s"
  }

  /// Formats microseconds as seconds, with at least `minDecimals` decimal places.
  static func decimalSeconds(_ microseconds: Int, atLeast minDecimals: Int) -> String {
    let magnitude = microseconds.magnitude
    let fraction = TimeLiteral.fractionDigits(
      Int(magnitude % 1_000_000), places: 6, atLeast: minDecimals)
    return (microseconds < 0 ? "-" : "") + String(magnitude / 1_000_000) + "." + fraction
  }
}

extension World {
  /// A formatter that uses this simulation's settings and the letters (A, B, …) that label its
  /// requests.
  package var formatter: EventFormatter { EventFormatter(self) }
}
