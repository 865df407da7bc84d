internal import Cells

/// Decodes the bytes that a terminal sends into input events.
///
/// It is a value without a clock: the same bytes and pauses give the same inputs, however the bytes
/// were split on their way. A sequence that it does not understand is skipped whole, and Escape
/// always starts a new sequence, so that earlier bytes cannot swallow a later key. The grammar is
/// that of ECMA-48, with xterm's reports and markers.
struct InputDecoder {
  /// The inputs that nobody has taken yet.
  private var inputs: [Input] = []
  private var state = State.text
  private var letters: CharacterDecoder
  /// The next letter belongs to an Alt key; such keys mean nothing here.
  private var isAlternate = false
  /// What has come of a paste that has not ended.
  private var pasted: String?
  private var mouse = MouseDecoder()
  /// The beginning of the answer that comes; nothing outside one.
  private var answer: [UInt8] = []
  /// The terminal has been asked something: what begins now is more likely the answer than a key.
  var awaitsAnswer = false

  private enum State {
    case text
    /// After an Escape.
    case escape
    /// After ESC [: the parameters so far.
    case control([UInt8])
    /// After ESC O.
    case shift
    /// After ESC [[: function keys of Linux's own console.
    case console
    /// After ESC [ M: the button, column and row so far, each in a byte.
    case mouse([UInt8])
    /// Within an answer of the terminal, or a string meant for another program; so long.
    case string(Int)
  }

  /// More of a sequence than this is no sequence.
  private static let longest = 4_096
  /// No answer that is understood is as long.
  private static let longestAnswer = 64

  init(isLatin1: Bool = false) { letters = CharacterDecoder(isLatin1: isLatin1) }

  /// The inputs that nobody has taken yet, in order, up to a limit.
  mutating func take(most: Int = .max) -> [Input] {
    defer { inputs.removeFirst(min(most, inputs.count)) }
    return Array(inputs.prefix(most))
  }

  /// The background colour that the terminal has reported, ahead of the inputs that nobody has taken yet.
  mutating func takeBackground() -> Input? {
    let place = inputs.lastIndex { if case .background = $0 { true } else { false } }
    return place.map { inputs.remove(at: $0) }
  }

  /// Whether there are inputs that nobody has taken yet.
  var hasInputs: Bool { !inputs.isEmpty }

  /// How long to wait for the next byte before an unfinished sequence counts as complete; nil if
  /// none is unfinished.
  var sequenceTimeout: Duration? {
    // What comes after a pause may still belong to it, and must not be taken for keys.
    if pasted != nil { return .seconds(10) }
    // An Escape typed by hand comes alone; what belongs to a sequence comes at once, or after a hiccup of the line.
    if isKeyEscape { return .milliseconds(awaitsAnswer ? 500 : 50) }
    if case .text = state { return nil }
    return awaitsAnswer ? .seconds(3) : .milliseconds(500)
  }

  /// Nothing has come for that long.
  mutating func pause() {
    if isKeyEscape { add(.escape) }
    state = .text
    answer = []
    isAlternate = false
    endPaste()
  }

  mutating func take(_ bytes: some Sequence<UInt8>) { for byte in bytes { take(byte) } }

  private mutating func take(_ byte: UInt8) {
    if byte == Self.escape {
      if isKeyEscape { add(.escape) }
      if case .escape = state { answer = [] }
      letters.forget()
      isAlternate = false
      state = .escape
      return
    }
    switch state {
    case .text: takeText(byte)
    case .escape: begin(byte)
    case .control(let parameters): takeControl(byte, parameters)
    case .shift:
      state = .text
      add(Key(shifted: byte))
    case .console:
      state = .text
      if (65...69).contains(byte) { add(.function(Int(byte) - 64)) }
    case .mouse(let bytes): takeMouse(byte, bytes)
    case .string(let length): takeString(byte, length)
    }
  }

  private static let escape: UInt8 = 27

  /// What has come last is an Escape, and not the one with which an answer ends.
  private var isKeyEscape: Bool { if case .escape = state { answer.isEmpty } else { false } }

  // MARK: Text

  private mutating func takeText(_ byte: UInt8) {
    guard let scalar = letters.take(byte) else { return }
    defer { isAlternate = false }
    if isAlternate { return }
    guard pasted == nil else {
      if let pasted, pasted.utf8.count < Input.longestPaste {
        self.pasted?.unicodeScalars.append(scalar == "\r" ? "\n" : scalar)
      }
      return
    }
    add(Key(typed: scalar))
  }

  private mutating func endPaste() {
    if let pasted { inputs.append(.paste(pasted)) }
    pasted = nil
  }

  /// A key; within a paste there are none.
  private mutating func add(_ key: Key?) {
    if let key, pasted == nil { inputs.append(.key(key)) }
  }

  // MARK: Sequences

  /// What an Escape is followed by says what it begins.
  private mutating func begin(_ byte: UInt8) {
    if byte != UInt8(ascii: "\\") { answer = [] }
    switch byte {
    case UInt8(ascii: "["): state = .control([])
    case UInt8(ascii: "O"): state = .shift
    case UInt8(ascii: "\\"):
      state = .text
      endAnswer()
    // Answers to questions that somebody has asked, and what programs tell each other: OSC, DCS, APC, PM, SOS.
    case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "_"), UInt8(ascii: "^"),
      UInt8(ascii: "X"):
      state = .string(0)
      answer = [byte]
    default:
      // Alt and a letter must not close one thing and trigger another.
      state = .text
      isAlternate = true
      takeText(byte)
    }
  }

  /// BEL ends it, and so does ESC \.
  private mutating func takeString(_ byte: UInt8, _ length: Int) {
    if byte == 7 {
      state = .text
      endAnswer()
    } else if length == Self.longest {
      state = .text
      answer = []
    } else {
      state = .string(length + 1)
      if answer.count < Self.longestAnswer { answer.append(byte) }
    }
  }

  private mutating func endAnswer() {
    if pasted == nil, let isLight = Self.isLightBackground(answer) {
      inputs.append(.background(isLight: isLight))
    }
    answer = []
  }

  private mutating func takeControl(_ byte: UInt8, _ parameters: [UInt8]) {
    switch byte {
    case 0x20..<0x40:
      state = parameters.count < Self.longest ? .control(parameters + [byte]) : .text
    case UInt8(ascii: "[") where parameters.isEmpty: state = .console
    case UInt8(ascii: "M") where parameters.isEmpty: state = .mouse([])
    case 0x40..<0x7F:
      state = .text
      finish(byte, parameters)
    default:
      // No sequence has such a byte: this one was cut off.
      state = .text
      takeText(byte)
    }
  }

  /// A whole sequence.
  private mutating func finish(_ last: UInt8, _ parameters: [UInt8]) {
    if parameters.first == UInt8(ascii: "<") {
      let numbers = Self.numbers(parameters.dropFirst())
      if pasted == nil, let event = mouse.event(numbers, isRelease: last == UInt8(ascii: "m")) {
        inputs.append(.mouse(event))
      }
      return
    }
    let numbers = Self.numbers(parameters[...])
    switch (last, numbers.first) {
    case (UInt8(ascii: "~"), 200): pasted = pasted ?? ""
    case (UInt8(ascii: "~"), 201): endPaste()
    default: add(Key(control: last, numbers))
    }
  }

  private mutating func takeMouse(_ byte: UInt8, _ bytes: [UInt8]) {
    // Each is 32 more than it says.
    guard byte >= 32 else {
      state = .text
      takeText(byte)
      return
    }
    let numbers = (bytes + [byte]).map { Int($0) - 32 }
    guard numbers.count == 3 else {
      state = .mouse(bytes + [byte])
      return
    }
    state = .text
    if pasted == nil, let event = mouse.event(numbers) { inputs.append(.mouse(event)) }
  }

  /// The numbers between semicolons; -1 where there is none.
  private static func numbers(_ parameters: ArraySlice<UInt8>) -> [Int] {
    parameters.split(separator: UInt8(ascii: ";"), omittingEmptySubsequences: false).map {
      Int(String(decoding: $0, as: UTF8.self)) ?? -1
    }
  }
}

/// The answer of a terminal about its background colour.
extension InputDecoder {
  /// Whether the colour is a light one; nil for what is no such answer, or not a whole one.
  ///
  /// `]11;rgb:ffff/ffff/ffff`: red, green and blue in one to four digits each. Some put `rgba` before it, and how
  /// opaque it is behind it.
  static func isLightBackground(_ answer: [UInt8]) -> Bool? {
    let parts = String(decoding: answer, as: UTF8.self)
      .split(separator: ":", omittingEmptySubsequences: false)
    let counts = ["]11;rgb": 3, "]11;rgba": 4]
    guard parts.count == 2, let count = counts[String(parts[0])] else { return nil }
    let shares = parts[1].split(separator: "/", omittingEmptySubsequences: false).map(share)
    guard shares.count == count, !shares.contains(nil) else { return nil }
    // The eye takes green for brighter than red, and red for brighter than blue.
    let light = zip(shares, [299, 587, 114]).reduce(0) { $0 + ($1.0 ?? 0) * $1.1 }
    return light > 500 * 1_000
  }

  /// How much of a colour there is, in thousandths.
  private static func share(_ digits: Substring) -> Int? {
    guard (1...4).contains(digits.utf8.count), digits.allSatisfy(\.isHexDigit),
      let number = Int(digits, radix: 16)
    else { return nil }
    return number * 1_000 / ((1 << (4 * digits.utf8.count)) - 1)
  }
}
