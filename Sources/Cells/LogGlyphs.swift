/// The symbols of the log grid, each of which differs from the others without colour.
package struct LogGlyphs: Hashable, Sendable {
  /// Three bars that rise with the phase.
  package let proposed, prepared, committed: Unicode.Scalar
  package let gap, withheld, tentative, rolledBack, checkpointed, fetched: Unicode.Scalar
  package let stableCheckpoint, unstableCheckpoint: Unicode.Scalar
  /// The sign before the number of requests in a batch.
  package let times: Unicode.Scalar
  package let heldBack: Unicode.Scalar
  /// The brackets around an entry that a VIEW-CHANGE reports as prepared.
  package let reportStart, reportEnd: Unicode.Scalar

  static let unicode: LogGlyphs = LogGlyphs(
    proposed: "▂", prepared: "▄", committed: "▇", gap: "□", withheld: "◇", tentative: "≈",
    rolledBack: "←", checkpointed: "░", fetched: "↓", stableCheckpoint: "●",
    unstableCheckpoint: "○", times: "×", heldBack: "■", reportStart: "‹", reportEnd: "›")

  static let ascii: LogGlyphs = LogGlyphs(
    proposed: "_", prepared: "=", committed: "#", gap: "%", withheld: "/", tentative: "^",
    rolledBack: "<", checkpointed: ":", fetched: "v", stableCheckpoint: "@",
    unstableCheckpoint: "o", times: "&", heldBack: "|", reportStart: "{", reportEnd: "}")
}

extension Glyphs {
  package var log: LogGlyphs { isASCII ? .ascii : .unicode }
}
