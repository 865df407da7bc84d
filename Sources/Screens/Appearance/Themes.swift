package import Cells

/// The built-in themes, which the `t` key cycles through.
///
/// The phase colours were measured to be distinguishable with red, green or blue colour blindness
/// and to contrast well with the background. No information is conveyed by colour alone.
package enum Themes {
  package static let all = [dark, light, highContrast, mono]

  /// The theme with this name, or nil.
  package static func named(_ name: String) -> Theme? { all.first { $0.name == name } }

  /// Returns the light or dark theme that matches the value of `COLORFGBG`.
  ///
  /// The value holds the foreground and background colour numbers; `0;15` is black on white. The
  /// default is dark.
  package static func theme(forTerminalColours colours: String?) -> Theme {
    let background = colours?.split(separator: ";").last.flatMap { Int($0) } ?? 0
    return background == 7 || (9...15).contains(background) ? light : dark
  }

  package static let dark = Theme(
    name: "dark",
    indexed256: attributeTable(
      background: 234,
      Colours(
        plain: 252, muted: 246, headerText: 255, headerBackground: 24, frame: 243, focus: 255,
        prePrepare: 75, prepare: 178, commit: 49, viewChange: 225, fault: 167, client: 250,
        checkpointAndCatchUp: 147, leader: 220, label: 110, key: 222, lesson: 230,
        requestColours: [51, 208, 135, 230], executedText: 194, executedFill: 22, freeText: 247,
        freeFill: 236)),
    sixteen: withoutRequestFills(darkSixteenColourAttributes), monochrome: monochromeEmphasis)

  package static let light = Theme(
    name: "light",
    indexed256: withoutRequestFills(
      attributeTable(
        background: 231,
        Colours(
          plain: 234, muted: 241, headerText: 231, headerBackground: 24, frame: 244, focus: 16,
          prePrepare: 27, prepare: 130, commit: 23, viewChange: 54, fault: 88, client: 238,
          checkpointAndCatchUp: 60, leader: 94, label: 24, key: 94, lesson: 18,
          requestColours: [26, 131, 52, 17], executedText: 234, executedFill: 114, freeText: 241,
          freeFill: 254))),
    sixteen: withoutRequestFills(lightSixteenColourAttributes), monochrome: monochromeEmphasis)

  package static let highContrast = Theme(
    name: "high-contrast",
    indexed256: attributeTable(
      background: 16,
      Colours(
        plain: 231, muted: 251, headerText: 16, headerBackground: 231, frame: 250, focus: 231,
        prePrepare: 75, prepare: 226, commit: 49, viewChange: 225, fault: 203, client: 231,
        checkpointAndCatchUp: 189, leader: 220, label: 231, key: 228, lesson: 231,
        requestColours: [51, 178, 141, 230], executedText: 231, executedFill: 22, freeText: 251,
        freeFill: 236)),
    sixteen: withoutRequestFills(darkSixteenColourAttributes), monochrome: monochromeEmphasis)

  /// A theme without colour, even on a colour terminal.
  package static let mono = Theme(
    name: "mono", indexed256: monochromeEmphasis.map { TextAttributes(emphasis: $0) },
    sixteen: monochromeEmphasis.map { TextAttributes(emphasis: $0) }, monochrome: monochromeEmphasis
  )

  /// A theme's colours as indices into the 256-colour palette.
  ///
  /// All indices are 16 or above, because those colours are the same on every terminal.
  private struct Colours {
    let plain, muted, headerText, headerBackground, frame, focus: UInt8
    let prePrepare, prepare, commit, viewChange, fault, client: UInt8
    let checkpointAndCatchUp, leader, label, key, lesson: UInt8
    /// The four colours that are assigned to requests in turn.
    let requestColours: [UInt8]
    let executedText, executedFill, freeText, freeFill: UInt8
  }

  /// Builds a theme's table of text attributes, indexed by `Role.rawValue`.
  private static func attributeTable(background: UInt8, _ colours: Colours) -> [TextAttributes] {
    func attributes(_ colour: UInt8, _ emphasis: Emphasis = []) -> TextAttributes {
      TextAttributes(.index(colour), on: .index(background), emphasis: emphasis)
    }
    func filled(_ fill: UInt8, text: UInt8 = background, _ emphasis: Emphasis = .bold)
      -> TextAttributes
    {
      TextAttributes(.index(text), on: .index(fill), emphasis: emphasis)
    }
    let cells: [TextAttributes] = [
      filled(colours.prePrepare), filled(colours.prepare), filled(colours.commit),
      filled(colours.executedFill, text: colours.executedText, []),
      filled(colours.freeFill, text: colours.freeText, []),
      filled(colours.freeFill, text: colours.key), filled(colours.viewChange),
      attributes(colours.focus, .bold),
    ]
    return [
      attributes(colours.plain), attributes(colours.muted),
      TextAttributes(
        .index(colours.headerText), on: .index(colours.headerBackground), emphasis: .bold),
      TextAttributes(.index(background), on: .index(colours.fault), emphasis: .bold),
      attributes(colours.frame), attributes(colours.focus, .bold),
      attributes(colours.prePrepare), attributes(colours.prepare), attributes(colours.commit),
      attributes(colours.viewChange), attributes(colours.fault, .bold), attributes(colours.client),
      attributes(colours.checkpointAndCatchUp), attributes(colours.commit),
      attributes(colours.leader, .bold),
      attributes(colours.label), attributes(colours.key, .bold), attributes(colours.lesson, .bold),
      attributes(colours.key),
    ] + colours.requestColours.map { attributes($0, .bold) } + cells
  }

  /// Keeps the requests' letters unfilled, for a table in which they share colours with the phases.
  ///
  /// A filled letter would look like a cell of the logs in that phase.
  private static func withoutRequestFills(_ attributes: [TextAttributes]) -> [TextAttributes] {
    var table = attributes
    for role in [Role.requestA, .requestB, .requestC, .requestD] {
      table[Int(role.rawValue)].allowsFill = false
    }
    return table
  }

  /// The text attributes for dark terminals with 8 or 16 colours, indexed by `Role.rawValue`.
  ///
  /// The terminal's own background colour is kept, so only reverse video can fill a cell.
  private static let darkSixteenColourAttributes: [TextAttributes] = [
    TextAttributes(), TextAttributes(), TextAttributes(emphasis: [.reverse, .bold]),
    TextAttributes(.index(1), emphasis: [.reverse, .bold]),
    TextAttributes(), TextAttributes(emphasis: .bold),
    TextAttributes(.index(6), emphasis: .bold), TextAttributes(.index(3)),
    TextAttributes(.index(2)),
    TextAttributes(.index(5), emphasis: .bold),
    TextAttributes(.index(1), emphasis: .bold), TextAttributes(), TextAttributes(.index(6)),
    TextAttributes(.index(2)),
    TextAttributes(.index(3), emphasis: .bold), TextAttributes(.index(6)),
    TextAttributes(emphasis: .bold), TextAttributes(emphasis: .bold),
    TextAttributes(.index(3)),
    TextAttributes(.index(6), emphasis: .bold), TextAttributes(.index(3), emphasis: .bold),
    TextAttributes(.index(5), emphasis: .bold), TextAttributes(.index(2), emphasis: .bold),
    TextAttributes(.index(6), emphasis: .reverse), TextAttributes(.index(3), emphasis: .reverse),
    TextAttributes(.index(2), emphasis: .reverse), TextAttributes(.index(2)),
    TextAttributes(emphasis: .underline), TextAttributes(.index(3), emphasis: .underline),
    TextAttributes(.index(5), emphasis: [.reverse, .bold]),
    TextAttributes(emphasis: [.reverse, .bold]),
  ]

  /// The text attributes for light terminals with 8 or 16 colours, indexed by `Role.rawValue`.
  ///
  /// Only red, blue and magenta are dark enough to read there. Coloured text is rarely bold,
  /// because many terminals brighten bold text.
  private static let lightSixteenColourAttributes: [TextAttributes] = {
    let (red, blue, magenta): (Colour, Colour, Colour) = (.index(1), .index(4), .index(5))
    let bold: TextAttributes = TextAttributes(emphasis: .bold)
    let attributesByRole: [Role: TextAttributes] = [
      .header: TextAttributes(emphasis: [.reverse, .bold]),
      .alert: TextAttributes(red, emphasis: .reverse),
      .focus: bold, .prePrepare: TextAttributes(blue), .prepare: TextAttributes(magenta),
      .commit: bold, .viewChange: TextAttributes(blue, emphasis: .bold),
      .fault: TextAttributes(red),
      .maintenanceMessage: TextAttributes(blue), .leader: TextAttributes(blue, emphasis: .bold),
      .label: TextAttributes(blue), .key: bold, .lesson: bold, .notice: TextAttributes(magenta),
      .requestA: TextAttributes(blue), .requestB: TextAttributes(magenta), .requestC: bold,
      .requestD: TextAttributes(red), .prePreparedCell: TextAttributes(blue, emphasis: .reverse),
      .preparedCell: TextAttributes(magenta, emphasis: .reverse),
      .committedCell: TextAttributes(emphasis: .reverse),
      .freeCell: TextAttributes(emphasis: .underline),
      .missingCell: TextAttributes(magenta, emphasis: .underline),
      .newViewCell: TextAttributes(blue, emphasis: [.reverse, .bold]),
      .brightCellMarker: TextAttributes(emphasis: [.reverse, .bold]),
    ]
    return (0...Role.brightCellMarker.rawValue).map { attributesByRole[Role($0)] ?? .standard }
  }()

  /// The text emphasis, such as bold or underline, for a screen without colour, indexed by
  /// `Role.rawValue`.
  ///
  /// The protocol phases have no emphasis, because letters and shapes distinguish them. A log cell
  /// in progress is in reverse video, and an empty slot is underlined.
  private static let monochromeEmphasis: [Emphasis] = [
    [], [], [.reverse, .bold], [.reverse, .bold, .underline], [], .bold,
    [], [], [], [], .bold, [], [], [], .bold, .underline, .bold, .bold, .bold,
    .bold, .bold, .bold, .bold,
    .reverse, .reverse, .reverse, [], .underline, [.underline, .bold], .reverse, [.reverse, .bold],
  ]
}
