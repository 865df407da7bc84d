internal import CTerminal
package import Cells

/// Full-screen control of the terminal: displays frames and reads input.
///
/// The terminal is restored when the console is destroyed, and when the process exits or crashes.
/// Output to standard error is held back until the terminal is restored. Only one console may exist
/// at a time, and only the main thread may use it.
///
/// A typical loop calls ``present(_:theme:)`` and then handles the inputs that
/// ``wait(milliseconds:)`` returns.
package struct Console: ~Copyable {
  /// The terminal's colour depth.
  package let depth: ColourDepth

  /// The glyphs that the terminal can show: ASCII in a non-UTF-8 locale or on the Linux console,
  /// whose font is limited.
  package let glyphs: Glyphs

  private let attributeTable: AttributeTable
  private var displayedFrame: Frame?
  private var rowBuffer: [CTCell] = []
  private var decoder: InputDecoder
  /// The time at which to stop waiting for the rest of an unfinished escape sequence or paste.
  private var escapeSequenceDeadline: ContinuousClock.Instant?

  /// Takes control of the terminal.
  ///
  /// Frames go to the process's controlling terminal, so stdin and stdout may be pipes.
  ///
  /// - Parameters:
  ///   - mouse: Whether to capture the mouse. The user then holds Shift to select text.
  ///   - escapeDelay: The value of the variable `ESCDELAY`, if it is set.
  /// - Throws: `ConsoleError` if there is no usable terminal, before anything is written to it.
  package init(mouse: Bool = true, escapeDelay: String? = nil)
    throws(ConsoleError)
  {
    if let error = ConsoleError(ct_start(mouse)) { throw error }
    let info = ct_info()
    attributeTable = AttributeTable(colourCount: Int(info.colours))
    depth = attributeTable.depth
    decoder = InputDecoder(isLatin1: info.latin1, escapeDelay: escapeDelay)
    glyphs = info.utf8 && String(cString: ct_term()) != "linux" ? .unicode : .ascii
  }

  deinit { ct_stop() }

  /// The terminal's size, as of the last resize that ``wait(milliseconds:)`` reported.
  package var size: Size {
    let info = ct_info()
    return Size(columns: Int(info.columns), rows: Int(info.rows))
  }

  package func setMouseEnabled(_ on: Bool) { ct_set_mouse(on) }

  /// Asks the terminal about itself before the first frame, without waiting for the replies.
  ///
  /// They arrive as ``Input/backgroundColour(isLight:)`` and ``Input/wideSymbols``. Only a terminal
  /// with colours is asked for the colour, and only one that can show symbols for their width.
  package mutating func request(backgroundColour: Bool, symbolWidth: Bool) {
    let asksForWidth: Bool = symbolWidth && !glyphs.isASCII
    ct_query(backgroundColour && depth != .none, asksForWidth)
    decoder.awaitsSymbolWidth = asksForWidth && ct_awaits_reply()
  }

  /// Returns the background colour if its report has arrived, leaving other inputs queued.
  package mutating func takeBackgroundColourReply() -> Input? {
    if readAvailableBytes() {
      escapeSequenceDeadline = decoder.nextByteTimeout.map { ContinuousClock.now + $0 }
    }
    return decoder.takeBackgroundColourReply()
  }

  /// Makes the next frame repaint the whole screen, for example after the user presses Ctrl-L.
  package mutating func setNeedsFullRedraw() { displayedFrame = nil }

  /// Restores the terminal to its original state.
  package consuming func close() {}
}

extension QuitReason {
  /// Ends the process with the signal that caused the quit, so that the shell sees exit status 130
  /// for Ctrl-C and 143 for SIGTERM.
  ///
  /// Close the console before calling this.
  package func terminateProcess() -> Never { ct_die(signal) }
}

// MARK: - Output

extension Console {
  /// The cells and theme of a frame that has been sent to the terminal.
  private struct Frame {
    var buffer: CellBuffer
    var theme: Theme
  }

  /// Displays a frame.
  ///
  /// Unchanged rows are normally not sent again. A frame larger than the screen is clipped, and a
  /// smaller one leaves the rest blank.
  ///
  /// Frames are dropped while the terminal accepts no output. When it accepts output again,
  /// ``wait(milliseconds:)`` returns an ``Input/resize(_:)``.
  package mutating func present(_ screen: borrowing CellBuffer, theme: Theme) {
    guard ct_accepts_output() else { return }
    let buffer = screen.withPortableWidths
    // Repaint everything after a resize, because the terminal may have discarded content that did
    // not fit.
    if displayedFrame?.buffer.size != buffer.size { ct_clear() }
    let previousFrame =
      displayedFrame?.theme == theme && displayedFrame?.buffer.size == buffer.size
      ? displayedFrame : nil
    let caret: Position? = buffer.caret
    if caret == nil { ct_hide_cursor() }
    for y in 0..<buffer.size.rows {
      let cells = buffer.row(y)
      if let previousFrame, previousFrame.buffer.row(y) == cells { continue }
      send(cells, theme: theme, row: y)
    }
    if let caret { ct_show_cursor(Int32(caret.x), Int32(caret.y)) }
    displayedFrame = ct_flush() ? Frame(buffer: buffer, theme: theme) : nil
  }

  private mutating func send(_ cells: ArraySlice<Cell>, theme: Theme, row y: Int) {
    rowBuffer.removeAll(keepingCapacity: true)
    // Adjacent cells mostly share a style, so look up the attributes only when the style changes.
    var style = Style.plain
    var cell = attributeTable.cell(theme.attributes(for: style, depth: depth))
    for sourceCell in cells {
      if sourceCell.style != style {
        style = sourceCell.style
        cell = attributeTable.cell(theme.attributes(for: style, depth: depth))
      }
      cell.glyph = sourceCell.isRightHalf ? 0 : sourceCell.glyph.value
      cell.isWide = sourceCell.isLeftHalf
      func combiningMark(_ index: Int) -> UInt32 { sourceCell[index]?.value ?? 0 }
      cell.marks =
        sourceCell.hasCombiningMarks
        ? (combiningMark(1), combiningMark(2), combiningMark(3), combiningMark(4)) : (0, 0, 0, 0)
      rowBuffer.append(cell)
    }
    ct_put_row(Int32(y), rowBuffer, Int32(rowBuffer.count))
  }
}

// MARK: - Input

extension Console {
  /// Blocks until there is input or the timeout passes, and returns the pending inputs.
  ///
  /// Inputs are returned together, so that a burst of key repeats or resizes needs only one redraw.
  /// A very large burst is split over several calls, so that signals are handled in between. Ctrl-Z
  /// suspends the program inside this call.
  ///
  /// - Parameter milliseconds: The timeout; nil waits indefinitely, without using the CPU.
  /// - Returns: The inputs in order, followed by ``Input/tick`` if the timeout has passed.
  package mutating func wait(milliseconds: Int? = nil) -> [Input] {
    let deadline = milliseconds.map { ContinuousClock.now + .milliseconds(Int32(clamping: $0)) }
    while true {
      let wakeTime = [deadline, escapeSequenceDeadline].compactMap { $0 }.min()
      ct_wait(decoder.hasInputs ? 0 : Self.milliseconds(until: wakeTime))
      let inputs = takePendingInputs()
      if let deadline, ContinuousClock.now >= deadline { return inputs + [.tick] }
      if !inputs.isEmpty { return inputs }
    }
  }

  /// Returns the milliseconds until `end`, rounded up to avoid waking early, or -1 for no timeout.
  private static func milliseconds(until end: ContinuousClock.Instant?) -> Int32 {
    guard let end else { return -1 }
    let remainingMilliseconds = ContinuousClock.now.duration(to: end) / .milliseconds(1)
    return Int32(min(max(remainingMilliseconds.rounded(.up), 0), 1_000_000_000))
  }

  /// The maximum number of decoded inputs that one call of `wait` returns.
  private static let maxInputsPerWait = 500

  /// Returns up to `maxInputsPerWait` decoded inputs in order, together with any resize or quit
  /// signal.
  private mutating func takePendingInputs() -> [Input] {
    let events = ct_take_events()
    if decoder.hasInputs {
      // Return the already decoded inputs before reading more bytes.
    } else if readAvailableBytes() {
      escapeSequenceDeadline = decoder.nextByteTimeout.map { ContinuousClock.now + $0 }
    } else if let escapeSequenceDeadline, ContinuousClock.now >= escapeSequenceDeadline {
      decoder.handleTimeout()
      self.escapeSequenceDeadline = nil
    }
    var inputs = decoder.takeInputs(limit: Self.maxInputsPerWait)
    if events.resized {
      displayedFrame = nil
      inputs.insert(.resize(size), at: 0)
    }
    if events.quit != 0 { inputs.append(.quit(QuitReason(signal: events.quit))) }
    return inputs
  }

  /// Feeds the available bytes to the decoder, and returns whether there were any.
  ///
  /// It reads at most 64 KiB, so that endless input cannot prevent frames from being drawn.
  private mutating func readAvailableBytes() -> Bool {
    decoder.awaitsReply = ct_awaits_reply()
    for chunkIndex in 0..<16 {
      var count = 0
      let bytes = [UInt8](unsafeUninitializedCapacity: 4_096) { buffer, initialisedCount in
        guard let start = buffer.baseAddress else { return }
        count = Int(ct_read(start, Int32(buffer.count)))
        initialisedCount = count
      }
      if count == 0 {
        decoder.awaitsReply = ct_awaits_reply()
        return chunkIndex > 0
      }
      decoder.feed(bytes)
    }
    return true
  }
}
