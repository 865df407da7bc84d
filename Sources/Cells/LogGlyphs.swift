/// The symbols of the log grid, each of which differs from the others without colour.
package struct LogGlyphs: Hashable, Sendable {
  /// One, two and three bars, which are thin so that they cut no hole into a filled cell.
  package let proposed, prepared, committed: Unicode.Scalar
  package let gap, withheld, tentative, rolledBack, checkpointed, fetched: Unicode.Scalar
  package let stableCheckpoint, unstableCheckpoint: Unicode.Scalar
  /// The sign before the number of requests in a batch.
  package let times: Unicode.Scalar
  package let heldBack: Unicode.Scalar
  /// The null request, in a cell that is too narrow for the word.
  package let nullRequest: Unicode.Scalar
  /// Marks a fork in the logs, or a wrong result that a client has accepted.
  package let violation: Unicode.Scalar

  static let unicode: LogGlyphs = LogGlyphs(
    proposed: "−", prepared: "=", committed: "≡", gap: "□", withheld: "◇", tentative: "≈",
    rolledBack: "←", checkpointed: "─", fetched: "↓", stableCheckpoint: "▼",
    unstableCheckpoint: "▽", times: "×", heldBack: "■", nullRequest: "∅", violation: "!")

  static let ascii: LogGlyphs = LogGlyphs(
    proposed: "_", prepared: "=", committed: "#", gap: "%", withheld: "/", tentative: "^",
    rolledBack: "<", checkpointed: "-", fetched: "v", stableCheckpoint: "@",
    unstableCheckpoint: "o", times: "&", heldBack: "|", nullRequest: "0", violation: "x")
}

extension Glyphs {
  package var log: LogGlyphs { isASCII ? .ascii : .unicode }
}
