/// The pieces of frames, rules and trees, in one weight.
package struct LineGlyphs: Hashable, Sendable {
  package var horizontal: Unicode.Scalar
  package var vertical: Unicode.Scalar
  package var topLeft: Unicode.Scalar
  package var topRight: Unicode.Scalar
  package var bottomLeft: Unicode.Scalar
  package var bottomRight: Unicode.Scalar
  /// A line that goes on to the right from a vertical one: `├`.
  package var teeRight: Unicode.Scalar
  /// A line that goes on to the left from a vertical one: `┤`.
  package var teeLeft: Unicode.Scalar
  /// A line that goes on downwards from a horizontal one: `┬`.
  package var teeDown: Unicode.Scalar

  static let light = LineGlyphs("─│┌┐└┘├┤┬")
  static let heavy = LineGlyphs("━┃┏┓┗┛┣┫┳")
  static let ascii = LineGlyphs("-|+++++++")
  static let asciiHeavy = LineGlyphs("=|#######")

  /// Nine pieces in the order of the properties above.
  private init(_ pieces: StaticString) {
    let all = Array(pieces.description.unicodeScalars)
    precondition(all.count == 9, "a set of line pieces has 9, not \(all.count)")
    (horizontal, vertical) = (all[0], all[1])
    (topLeft, topRight, bottomLeft, bottomRight) = (all[2], all[3], all[4], all[5])
    (teeRight, teeLeft, teeDown) = (all[6], all[7], all[8])
  }
}

/// Every special character the program draws, by what it stands for.
///
/// Code that draws takes its glyphs from a value of this type and never writes one itself, so the
/// whole program can be drawn with plain ASCII: for the Linux console, for locale C, and for terminals
/// set up for Chinese, Japanese or Korean, which show box drawing and dots two columns wide.
///
/// The Unicode set has only what is in the common fonts of terminals and what no terminal takes for an
/// emoji. That rules out the skull, the warning sign, the heavy check mark, the lightning, and the
/// triangles of media players. Slanted lines are braille (``Segment``), which terminals take from a fallback font.
package struct Glyphs: Hashable, Sendable {
  /// Whether every glyph is below 128.
  package var isASCII: Bool

  package var light: LineGlyphs
  /// For what has the focus.
  package var heavy: LineGlyphs

  // MARK: Votes and phases

  /// There: a proposal, a quorum; on the ladder, the sender.
  package var received: Unicode.Scalar
  /// There in part: some of a quorum, a proposal without its requests.
  package var kept: Unicode.Scalar
  /// Nothing yet.
  package var empty: Unicode.Scalar
  /// Refused by a rule.
  package var refused: Unicode.Scalar
  /// Executed, accepted, fulfilled.
  package var done: Unicode.Scalar

  // MARK: Replicas

  /// The leader of the view.
  package var primary: Unicode.Scalar
  /// Stopped, and answering nothing.
  package var crashed: Unicode.Scalar
  /// Under an adversary's control.
  package var faulty: Unicode.Scalar

  // MARK: Messages

  /// Sent to the right; on a ladder, the head of an arrow.
  package var arrowRight: Unicode.Scalar
  /// Sent to the left.
  package var arrowLeft: Unicode.Scalar
  /// In a log.
  package var sent: Unicode.Scalar { isASCII ? ">" : "→" }
  package var got: Unicode.Scalar { isASCII ? "<" : "←" }
  /// The time that a timer has left.
  package var time: Unicode.Scalar { isASCII ? "#" : "■" }
  package var arrowUp: Unicode.Scalar
  package var arrowDown: Unicode.Scalar
  /// Held on a link until somebody releases it.
  package var held: Unicode.Scalar
  /// The path of a message where the link is cut or slow.
  package var dashed: Unicode.Scalar
  /// The lane of a replica or client with a faulty link.
  package var dashedDown: Unicode.Scalar

  // MARK: Running

  package var running: Unicode.Scalar
  package var paused: Unicode.Scalar
  /// Here is the present, or the point one is looking at.
  package var here: Unicode.Scalar
  /// Another moment worth going to.
  package var mark: Unicode.Scalar

  // MARK: Writing

  /// Is not what it is on the other side.
  package var differs: Unicode.Scalar
  /// Stands for text that was cut off.
  package var ellipsis: Unicode.Scalar
  /// The place where typed text goes.
  package var cursor: Unicode.Scalar
  /// The left edge of what a lesson says.
  package var margin: Unicode.Scalar
  /// The filled part of a bar.
  package var full: Unicode.Scalar
  /// The part of a bar that is not filled yet.
  package var shade: Unicode.Scalar
  /// One of several that are counted off.
  package var tick: Unicode.Scalar
}

extension Glyphs {
  /// For terminals that speak UTF-8.
  package static let unicode = Glyphs(
    isASCII: false, light: .light, heavy: .heavy,
    received: "●", kept: "○", empty: "·", refused: "✗", done: "✓",
    primary: "★", crashed: "✗", faulty: "◆",
    arrowRight: "►", arrowLeft: "◄", arrowUp: "▲", arrowDown: "▼",
    held: "■", dashed: "╌", dashedDown: "┆",
    running: "►", paused: "■", here: "●", mark: "•",
    differs: "≠",
    ellipsis: "…", cursor: "█", margin: "▌", full: "█", shade: "░", tick: "▐")

  /// For all others; every glyph is below 128.
  package static let ascii = Glyphs(
    isASCII: true, light: .ascii, heavy: .asciiHeavy,
    received: "*", kept: "o", empty: ".", refused: "x", done: "+",
    primary: "*", crashed: "x", faulty: "!",
    arrowRight: ">", arrowLeft: "<", arrowUp: "^", arrowDown: "v",
    held: "%", dashed: "~", dashedDown: ":",
    running: ">", paused: "#", here: "@", mark: ",",
    differs: "!",
    ellipsis: "~", cursor: "_", margin: "|", full: "#", shade: ".", tick: "#")
}
