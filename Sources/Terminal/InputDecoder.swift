internal import Cells

/// Decodes a terminal's byte stream into input events.
///
/// The decoder reads no clock: the same bytes and timeouts give the same inputs, however the bytes
/// are split into chunks. Unknown escape sequences are skipped. Except as a mouse coordinate, ESC
/// starts a new sequence, so that an unfinished sequence cannot consume the next one.
/// The grammar is that of ECMA-48, plus
/// xterm's extensions for mouse events, colour queries and bracketed paste.
struct InputDecoder {
  /// The decoded inputs that have not been returned yet.
  private var inputs: [Input] = []
  private var state = State.text
  private var characterDecoder: CharacterDecoder
  /// Whether the next character is part of an Alt key combination.
  private var isAltKey = false
  /// The text received so far in a bracketed paste; nil outside a paste.
  private var pastedText: String?
  private var mouseDecoder = MouseDecoder()
  /// The first bytes of the terminal's reply to a query, while that reply is arriving; otherwise
  /// empty.
  private var replyBytes: [UInt8] = []
  /// Whether a query to the terminal is still unanswered.
  ///
  /// If so, an ESC byte is more likely to be the start of the reply than the Escape key.
  var awaitsReply = false
  /// Whether the next report of the cursor's position gives the width of a symbol.
  var awaitsSymbolWidth: Bool = false
  /// How long a lone ESC waits before it counts as the Escape key.
  private let escapeDelay: Duration

  private enum State {
    case text
    /// The last byte was ESC.
    case escape
    /// A lone ESC has counted as the Escape key, but the rest of a sequence may still arrive.
    case afterEscapeKey
    /// `[` or `O` came next, and the byte after it decides whether it was a key.
    case possibleSequence(UInt8)
    /// Inside a control sequence (`ESC [`), with the parameter bytes received so far.
    case controlSequence([UInt8])
    /// After `ESC O`, which is followed by one byte that names a key.
    case awaitingKeyCode
    /// After `ESC [ [`, which starts a function key on the Linux console.
    case linuxFunctionKey
    /// Inside a legacy mouse report (`ESC [ M`), with the button, column and row bytes received so
    /// far.
    case mouse([UInt8])
    /// Inside a control string, such as a terminal reply, with its length so far.
    case controlString(Int)
  }

  /// The maximum length of an escape sequence; a longer one is abandoned.
  private static let maxSequenceLength = 4_096
  /// The length in bytes at which a terminal reply is truncated; all recognised replies are
  /// shorter.
  private static let maxReplyLength = 64

  /// Creates a decoder.
  ///
  /// `escapeDelay` is the value of `ESCDELAY`, in milliseconds as for ncurses.
  init(isLatin1: Bool = false, escapeDelay: String? = nil) {
    characterDecoder = CharacterDecoder(isLatin1: isLatin1)
    self.escapeDelay = .milliseconds(escapeDelay.flatMap { UInt32($0) } ?? 50)
  }

  /// Removes and returns the oldest decoded inputs, up to a limit.
  mutating func takeInputs(limit: Int = .max) -> [Input] {
    defer { inputs.removeFirst(min(limit, inputs.count)) }
    return Array(inputs.prefix(limit))
  }

  /// Removes and returns the latest background colour report, leaving other inputs queued.
  mutating func takeBackgroundColourReply() -> Input? {
    let index = inputs.lastIndex { if case .backgroundColour = $0 { true } else { false } }
    return index.map { inputs.remove(at: $0) }
  }

  /// Whether any decoded inputs are queued.
  var hasInputs: Bool { !inputs.isEmpty }

  /// How long to wait for the next byte of an escape sequence or a paste; nil if neither is in
  /// progress.
  var nextByteTimeout: Duration? {
    // Use a long timeout during a paste, so that pasted text that arrives late is not mistaken for
    // key presses.
    if pastedText != nil { return .seconds(10) }
    // The Escape key sends a lone ESC byte. If the ESC starts an escape sequence instead, the
    // remaining bytes follow at once or after a short network delay.
    if mayBeEscapeKey { return max(escapeDelay, awaitsReply ? .milliseconds(500) : .zero) }
    return switch state {
    case .text, .afterEscapeKey: nil
    case .possibleSequence: max(escapeDelay, .milliseconds(200))
    default: max(escapeDelay, awaitsReply ? .seconds(3) : .milliseconds(500))
    }
  }

  /// Ends any unfinished sequence or paste, after no byte has arrived for `nextByteTimeout`.
  mutating func handleTimeout() {
    queueUndecidedKey()
    state = mayBeEscapeKey ? .afterEscapeKey : .text
    replyBytes = []
    isAltKey = false
    endPaste()
  }

  mutating func feed(_ bytes: some Sequence<UInt8>) { for byte in bytes { feed(byte) } }

  private mutating func feed(_ byte: UInt8) {
    if case .mouse(let bytes) = state, !bytes.isEmpty { return handleMouseByte(byte, bytes) }
    if byte == Self.escapeByte {
      queueUndecidedKey()
      if case .escape = state { replyBytes = [] }
      characterDecoder.reset()
      isAltKey = false
      state = .escape
      return
    }
    switch state {
    case .text: handleTextByte(byte)
    case .escape: beginEscapeSequence(byte)
    case .afterEscapeKey where "[O".utf8.contains(byte): state = .possibleSequence(byte)
    case .possibleSequence(let introducer) where Self.startsSequence(introducer, byte):
      beginEscapeSequence(introducer)
      feed(byte)
    case .afterEscapeKey, .possibleSequence:
      queueUndecidedKey()
      state = .text
      handleTextByte(byte)
    case .controlSequence(let parameters): handleControlSequenceByte(byte, parameters)
    case .awaitingKeyCode:
      state = .text
      queueKey(Key(afterSingleShift: byte))
    case .linuxFunctionKey:
      state = .text
      if (65...69).contains(byte) { queueKey(.function(Int(byte) - 64)) }
    case .mouse(let bytes): handleMouseByte(byte, bytes)
    case .controlString(let length): handleControlStringByte(byte, length)
    }
  }

  private static let escapeByte: UInt8 = 27

  /// Whether the last byte was an ESC that may be a press of the Escape key.
  ///
  /// An ESC inside a terminal reply does not count, because replies can end with `ESC \`.
  private var mayBeEscapeKey: Bool { if case .escape = state { replyBytes.isEmpty } else { false } }

  /// Queues the last byte as a key, if it was held back because it might have started a sequence.
  private mutating func queueUndecidedKey() {
    if mayBeEscapeKey { queueKey(.escape) }
    if case .possibleSequence(let byte) = state { handleTextByte(byte) }
  }

  /// Returns whether a terminal sends these two bytes after ESC for a key, the mouse or a reply.
  private static func startsSequence(_ introducer: UInt8, _ byte: UInt8) -> Bool {
    introducer == UInt8(ascii: "O")
      ? Key(afterSingleShift: byte) != nil
      : Key(control: byte, []) != nil || "123456789<?M".utf8.contains(byte)
  }

  // MARK: Text

  private mutating func handleTextByte(_ byte: UInt8) {
    guard let scalar = characterDecoder.decode(byte) else { return }
    defer { isAltKey = false }
    if isAltKey { return queueKey(Key(withAlt: scalar)) }
    guard pastedText == nil else {
      if let pastedText, pastedText.utf8.count < Input.maxPasteBytes {
        self.pastedText?.unicodeScalars.append(scalar == "\r" ? "\n" : scalar)
      }
      return
    }
    queueKey(Key(typed: scalar))
  }

  private mutating func endPaste() {
    if let pastedText { inputs.append(.paste(pastedText)) }
    pastedText = nil
  }

  /// Queues a key press, unless a paste is in progress.
  private mutating func queueKey(_ key: Key?) {
    if let key, pastedText == nil { inputs.append(.key(key)) }
  }

  // MARK: Sequences

  /// Handles the byte after ESC, which determines the kind of sequence.
  private mutating func beginEscapeSequence(_ byte: UInt8) {
    if byte != UInt8(ascii: "\\") { replyBytes = [] }
    switch byte {
    case UInt8(ascii: "["): state = .controlSequence([])
    case UInt8(ascii: "O"): state = .awaitingKeyCode
    case UInt8(ascii: "\\"):
      state = .text
      finishTerminalReply()
    // Each of these bytes starts a control string (OSC, DCS, APC, PM or SOS), which may be the
    // terminal's reply to a query.
    case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "_"), UInt8(ascii: "^"),
      UInt8(ascii: "X"):
      state = .controlString(0)
      replyBytes = [byte]
    default:
      // A terminal sends Alt-x as ESC followed by x, which must not act as two key presses. At
      // start-up, however, keys queue up and ESC waits longer, so there they are two.
      state = .text
      if awaitsReply { queueKey(.escape) } else { isAltKey = true }
      handleTextByte(byte)
    }
  }

  /// Handles a byte of a control string, which ends with BEL or `ESC \`.
  private mutating func handleControlStringByte(_ byte: UInt8, _ length: Int) {
    if byte == 7 {
      state = .text
      finishTerminalReply()
    } else if length == Self.maxSequenceLength {
      state = .text
      replyBytes = []
    } else {
      state = .controlString(length + 1)
      if replyBytes.count < Self.maxReplyLength { replyBytes.append(byte) }
    }
  }

  private mutating func finishTerminalReply() {
    if pastedText == nil, let isLight = Self.isLightBackground(replyBytes) {
      inputs.append(.backgroundColour(isLight: isLight))
    }
    replyBytes = []
  }

  private mutating func handleControlSequenceByte(_ byte: UInt8, _ parameters: [UInt8]) {
    switch byte {
    // With Shift, rxvt ends the sequences of Home, Delete and the like in `$` instead of `~`.
    case UInt8(ascii: "$") where parameters.count == 1:
      state = .text
      handleControlSequence(UInt8(ascii: "~"), parameters)
    case 0x20..<0x40:
      state =
        parameters.count < Self.maxSequenceLength ? .controlSequence(parameters + [byte]) : .text
    case UInt8(ascii: "[") where parameters.isEmpty: state = .linuxFunctionKey
    case UInt8(ascii: "M") where parameters.isEmpty: state = .mouse([])
    case 0x40..<0x7F:
      state = .text
      handleControlSequence(byte, parameters)
    default:
      // This byte cannot occur in a control sequence, so the sequence was truncated; treat the byte
      // as text.
      state = .text
      handleTextByte(byte)
    }
  }

  /// Handles a complete control sequence, given its final byte and its parameters.
  private mutating func handleControlSequence(_ finalByte: UInt8, _ parameters: [UInt8]) {
    if parameters.first == UInt8(ascii: "<") {
      let numbers = Self.parseParameters(parameters.dropFirst())
      if pastedText == nil,
        let event = mouseDecoder.event(numbers, isRelease: finalByte == UInt8(ascii: "m"))
      {
        inputs.append(.mouse(event))
      }
      return
    }
    let numbers = Self.parseParameters(parameters[...])
    switch (finalByte, numbers.first) {
    case (UInt8(ascii: "~"), 200): pastedText = pastedText ?? ""
    case (UInt8(ascii: "~"), 201): endPaste()
    case (UInt8(ascii: "R"), _) where awaitsSymbolWidth && numbers.count == 2:
      awaitsSymbolWidth = false
      // The symbol was drawn in column 1.
      if numbers[1] > 2 { inputs.append(.wideSymbols) }
    case (UInt8(ascii: "a")...UInt8(ascii: "d"), _) where parameters.isEmpty:
      queueKey(Key(shiftedArrow: finalByte))
    default: queueKey(Key(control: finalByte, numbers))
    }
  }

  private mutating func handleMouseByte(_ byte: UInt8, _ bytes: [UInt8]) {
    // A legacy mouse report encodes the number n as the byte n + 32. For a coordinate beyond 223,
    // a terminal sends 0 or lets the byte overflow, so only the button must be 32 or more.
    guard byte >= 32 || !bytes.isEmpty else {
      state = .text
      handleTextByte(byte)
      return
    }
    let numbers = (bytes + [byte]).map { Int($0) - 32 }
    guard numbers.count == 3 else {
      state = .mouse(bytes + [byte])
      return
    }
    state = .text
    if pastedText == nil, let event = mouseDecoder.event(numbers) { inputs.append(.mouse(event)) }
  }

  /// Parses semicolon-separated parameters, using -1 for an empty or invalid one.
  private static func parseParameters(_ parameters: ArraySlice<UInt8>) -> [Int] {
    parameters.split(separator: UInt8(ascii: ";"), omittingEmptySubsequences: false).map {
      Int(String(decoding: $0, as: UTF8.self)) ?? -1
    }
  }
}

/// Parses the terminal's reply to the background colour query.
extension InputDecoder {
  /// Returns whether the reported background colour is light, or nil if the reply is not a complete
  /// colour report.
  ///
  /// A report looks like `]11;rgb:ffff/ffff/ffff`, with one to four hex digits per channel. Some
  /// terminals send `rgba` and a fourth, alpha channel.
  static func isLightBackground(_ reply: [UInt8]) -> Bool? {
    let parts = String(decoding: reply, as: UTF8.self)
      .split(separator: ":", omittingEmptySubsequences: false)
    let channelCountByPrefix = ["]11;rgb": 3, "]11;rgba": 4]
    guard parts.count == 2, let channelCount = channelCountByPrefix[String(parts[0])] else {
      return nil
    }
    let channels = parts[1].split(separator: "/", omittingEmptySubsequences: false).map(intensity)
    guard channels.count == channelCount, !channels.contains(nil) else { return nil }
    // Weight the channels by perceived brightness: green most, then red, then blue.
    let brightness = zip(channels, [299, 587, 114]).reduce(0) { $0 + ($1.0 ?? 0) * $1.1 }
    return brightness > 500 * 1_000
  }

  /// Converts the hex digits of a colour channel to an intensity from 0 to 1,000.
  private static func intensity(_ digits: Substring) -> Int? {
    guard (1...4).contains(digits.utf8.count), digits.allSatisfy(\.isHexDigit),
      let number = Int(digits, radix: 16)
    else { return nil }
    return number * 1_000 / ((1 << (4 * digits.utf8.count)) - 1)
  }
}
