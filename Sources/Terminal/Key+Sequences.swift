internal import Cells

/// Decodes keys from a terminal's input bytes and escape sequences.
extension Key {
  /// Creates the key press for a typed character.
  ///
  /// Most control codes become Ctrl combinations: for example, code 1 is Ctrl-A.
  init(typed scalar: Unicode.Scalar) {
    switch scalar.value {
    case 8, 127: self = .backspace
    case 9: self = .tab
    case 10, 13: self = .enter
    case 0: self = .control(" ")
    case 1...26: self = .control(Character(Unicode.Scalar(UInt8(scalar.value) + 96)))
    case 27..<32: self = .control(Character(Unicode.Scalar(UInt8(scalar.value) + 64)))
    default: self = .character(Character(scalar))
    }
  }

  /// Creates the key for a character that is typed with Alt; nil unless it edits text.
  init?(withAlt scalar: Unicode.Scalar) {
    switch Key(typed: scalar) {
    case .character("b"): self = .wordLeft
    case .character("f"): self = .wordRight
    case .backspace: self = .deleteWordLeft
    case .character("d"): self = .deleteWordRight
    default: return nil
    }
  }

  /// Creates the key for the byte that follows `ESC O`; nil for an unsupported key.
  init?(afterSingleShift byte: UInt8) {
    switch byte {
    case UInt8(ascii: "M"): self = .enter
    case UInt8(ascii: "P")...UInt8(ascii: "S"): self = .function(Int(byte) - 79)
    // rxvt sends these for Ctrl and an arrow.
    case UInt8(ascii: "c"): self = .wordRight
    case UInt8(ascii: "d"): self = .wordLeft
    default: self.init(letter: byte)
    }
  }

  /// Creates the key for a lower-case letter after `ESC [`, which is Shift and an arrow in rxvt.
  init?(shiftedArrow byte: UInt8) {
    switch byte {
    case UInt8(ascii: "a"): self = .up
    case UInt8(ascii: "b"): self = .down
    case UInt8(ascii: "c"): self = .shiftRight
    case UInt8(ascii: "d"): self = .shiftLeft
    default: return nil
    }
  }

  /// Creates the key for a control sequence (`ESC [`) from its final byte and parameters; nil if
  /// unsupported.
  ///
  /// The sequence's second parameter is 1 plus the sum of the modifiers (Shift 1, Alt 2, Ctrl 4).
  /// Except with the left and right arrows, Shift is ignored and any other modifier gives nil.
  init?(control finalByte: UInt8, _ parameters: [Int]) {
    if [[1, 2], [1, 3], [1, 5]].contains(parameters), let arrow = Key(letter: finalByte),
      arrow == .left || arrow == .right
    {
      let (left, right): (Key, Key) =
        parameters[1] == 2 ? (.shiftLeft, .shiftRight) : (.wordLeft, .wordRight)
      self = arrow == .left ? left : right
      return
    }
    guard parameters.count < 3, parameters.count < 2 || parameters[1] == 1 || parameters[1] == 2
    else {
      return nil
    }
    let keyCode = parameters.first ?? -1
    if finalByte == UInt8(ascii: "~") {
      self.init(number: keyCode)
    } else if finalByte == UInt8(ascii: "Z") {
      self = .backTab
    } else {
      // The only number allowed before the letter is 1, as in `ESC [ 1 A`. A `keyCode` of -1 means
      // that there is no number.
      guard keyCode == -1 || keyCode == 1 else { return nil }
      self.init(letter: finalByte)
    }
  }

  private init?(letter: UInt8) {
    switch letter {
    case UInt8(ascii: "A"): self = .up
    case UInt8(ascii: "B"): self = .down
    case UInt8(ascii: "C"): self = .right
    case UInt8(ascii: "D"): self = .left
    case UInt8(ascii: "F"): self = .end
    case UInt8(ascii: "H"): self = .home
    default: return nil
    }
  }

  private init?(number: Int) {
    switch number {
    case 1, 7: self = .home
    case 4, 8: self = .end
    case 3: self = .delete
    case 5: self = .pageUp
    case 6: self = .pageDown
    // The function key codes skip 16 and 22 for historical reasons.
    case 11...15: self = .function(number - 10)
    case 17...21: self = .function(number - 11)
    case 23, 24: self = .function(number - 12)
    default: return nil
    }
  }
}
