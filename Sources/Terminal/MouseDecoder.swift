internal import Cells

/// Decodes a terminal's mouse reports into `MouseEvent` values.
struct MouseDecoder {
  /// The last pressed button, kept because legacy reports do not say which button was released.
  private var lastPressedButton = MouseEvent.Button.left

  /// Decodes xterm's button code, column and row; returns nil for an unsupported event.
  ///
  /// Reports in xterm's extended (SGR) format supply `isRelease`. For legacy reports `isRelease` is
  /// nil, and button code 3 means a release.
  mutating func event(_ numbers: [Int], isRelease: Bool? = nil) -> MouseEvent? {
    guard numbers.count == 3, numbers.allSatisfy({ $0 >= 0 }), numbers[0] < 128 else { return nil }
    let position = Position(x: numbers[1] - 1, y: numbers[2] - 1)
    guard position.x >= 0, position.y >= 0 else { return nil }
    // The button code includes these flags: 4 (Shift), 8 (Alt), 16 (Ctrl), 32 (motion) and 64
    // (wheel).
    let button: MouseEvent.Button
    switch numbers[0] & 0b1100_0011 {
    case 0: button = .left
    case 1: button = .middle
    case 2: button = .right
    case 3 where isRelease == nil && numbers[0] & 32 == 0:
      return MouseEvent(lastPressedButton, .release, at: position)
    case 64: return isRelease == true ? nil : MouseEvent(.wheelUp, at: position)
    case 65: return isRelease == true ? nil : MouseEvent(.wheelDown, at: position)
    default: return nil
    }
    if isRelease == true { return MouseEvent(button, .release, at: position) }
    if numbers[0] & 32 != 0 { return MouseEvent(button, .drag, at: position) }
    lastPressedButton = button
    return MouseEvent(button, at: position)
  }
}
