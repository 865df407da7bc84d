internal import CTerminal
package import Cells

/// The terminal, taken over: pictures go out, inputs come in.
///
/// It is given back as it was, whatever happens: when the value's life ends, when the process exits, and
/// when it crashes. What the program writes to standard error meanwhile is kept and printed after that.
/// There is one terminal, so there may be one console at a time, and it belongs to the main thread.
///
/// ```swift
/// var console = try Console()
/// while true {
///   console.present(draw(model, console.size), theme: theme)
///   for input in console.wait() { model.update(input) }
/// }
/// ```
package struct Console: ~Copyable {
  /// How many colours can be shown; none if none were wanted.
  package let depth: ColourDepth

  /// The set the terminal can show: ASCII outside UTF-8, and on Linux's own console, whose font is small.
  package let glyphs: Glyphs

  private let inks: AttributeTable
  private var shown: Frame?
  private var row: [CTCell] = []
  private var decoder: InputDecoder
  /// When what has begun to come is taken for whole.
  private var patience: ContinuousClock.Instant?

  /// Takes the terminal over.
  ///
  /// The picture goes to the terminal the process was started from, so input and output may be pipes.
  ///
  /// - Parameters:
  ///   - mouse: Whether the mouse is ours. While it is, the user selects text with Shift held down.
  ///   - colour: Without it nothing but bold, reverse and underline is ever sent.
  /// - Throws: If there is no terminal, or none that a picture can be drawn on. Nothing has been written to
  ///   it then.
  package init(mouse: Bool = true, colour: Bool = true) throws(ConsoleError) {
    if let error = ConsoleError(ct_start(mouse, colour)) { throw error }
    let info = ct_info()
    inks = AttributeTable(colours: Int(info.colours))
    depth = inks.depth
    decoder = InputDecoder(isLatin1: info.latin1)
    glyphs = info.utf8 && String(cString: ct_term()) != "linux" ? .unicode : .ascii
  }

  deinit { ct_stop() }

  /// The size it has now, as far as ``wait(milliseconds:)`` has told.
  package var size: Size {
    let info = ct_info()
    return Size(columns: Int(info.columns), rows: Int(info.rows))
  }

  /// Switches the mouse on or off.
  package func setMouse(_ on: Bool) { ct_set_mouse(on) }

  /// Asks the terminal for its background colour.
  ///
  /// Nobody waits for the answer: it is an ``Input/background(isLight:)`` among the others, or never comes. Where there
  /// are only a few colours it makes no difference, and nothing is asked.
  package func askForBackground() { if depth == .indexed256 { ct_query_background() } }

  /// The answer to that, if it has come by now; other inputs stay where they are.
  package mutating func takeBackground() -> Input? {
    if read() { patience = decoder.sequenceTimeout.map { ContinuousClock.now + $0 } }
    return decoder.takeBackground()
  }

  /// Has the next picture sent whole, whatever is believed to be on the screen (Ctrl-L).
  package mutating func redraw() { shown = nil }

  /// Gives the terminal back.
  package consuming func close() {}
}

extension QuitReason {
  /// Ends the process by the signal that asked for it, so that the shell sees 130 for Ctrl-C and 143 for SIGTERM.
  ///
  /// The terminal is to be given back before.
  package func die() -> Never { ct_die(signal) }
}

// MARK: - Out

extension Console {
  /// What is on the screen.
  private struct Frame {
    var buffer: CellBuffer
    var theme: Theme
  }

  /// Shows a picture: what has changed since the last one is sent, at once.
  ///
  /// A picture larger than the screen is clipped, and one that is smaller leaves the rest blank. A terminal that takes
  /// nothing gets none; ``Input/resize(_:)`` tells when it takes pictures again.
  package mutating func present(_ picture: borrowing CellBuffer, theme: Theme) {
    guard ct_accepts_output() else { return }
    let buffer = picture.portable
    // The terminal may have had another size in between, and have thrown away what did not fit.
    if shown?.buffer.size != buffer.size { ct_clear() }
    let before = shown?.theme == theme && shown?.buffer.size == buffer.size ? shown : nil
    for y in 0..<buffer.size.rows {
      let cells = buffer.row(y)
      if let before, before.buffer.row(y) == cells { continue }
      send(cells, theme: theme, row: y)
    }
    shown = ct_flush() ? Frame(buffer: buffer, theme: theme) : nil
  }

  private mutating func send(_ cells: ArraySlice<Cell>, theme: Theme, row y: Int) {
    row.removeAll(keepingCapacity: true)
    // Neighbours mostly look the same, so the ink is looked up once for a run.
    var style = Style.plain
    var cell = inks.cell(theme.attributes(for: style, depth: depth))
    for next in cells {
      if next.style != style {
        style = next.style
        cell = inks.cell(theme.attributes(for: style, depth: depth))
      }
      cell.glyph = next.isRightHalf ? 0 : next.glyph.value
      cell.isWide = next.isLeftHalf
      func mark(_ place: Int) -> UInt32 { next[place]?.value ?? 0 }
      cell.marks = next.hasMarks ? (mark(1), mark(2), mark(3), mark(4)) : (0, 0, 0, 0)
      row.append(cell)
    }
    ct_put_row(Int32(y), row, Int32(row.count))
  }
}

// MARK: - In

extension Console {
  /// Sleeps until there is input, and returns what there is.
  ///
  /// A held key and a window that is being resized thus cost one picture for a burst, not one for each. Of thousands
  /// of keys it returns some at a time, so that signals are heard in between.
  /// Ctrl-Z is dealt with here: it returns when the program is continued.
  ///
  /// - Parameter milliseconds: The longest to sleep; without it, for ever, and nothing is burnt meanwhile.
  /// - Returns: The inputs in order; ``Input/tick`` is the last if the time has passed.
  package mutating func wait(milliseconds: Int? = nil) -> [Input] {
    let deadline = milliseconds.map { ContinuousClock.now + .milliseconds(Int32(clamping: $0)) }
    while true {
      let end = [deadline, patience].compactMap { $0 }.min()
      ct_wait(decoder.hasInputs ? 0 : Self.milliseconds(until: end))
      let inputs = drain()
      if let deadline, ContinuousClock.now >= deadline { return inputs + [.tick] }
      if !inputs.isEmpty { return inputs }
    }
  }

  /// How long to sleep: for ever without an end, and else not so short that one wakes before it.
  private static func milliseconds(until end: ContinuousClock.Instant?) -> Int32 {
    guard let end else { return -1 }
    let left = ContinuousClock.now.duration(to: end) / .milliseconds(1)
    return Int32(min(max(left.rounded(.up), 0), 1_000_000_000))
  }

  /// More inputs than these are not returned at once.
  private static let mostInputs = 500

  /// What has come, in order.
  private mutating func drain() -> [Input] {
    let news = ct_take_events()
    if decoder.hasInputs {
      // First those that have come already.
    } else if read() {
      patience = decoder.sequenceTimeout.map { ContinuousClock.now + $0 }
    } else if let patience, ContinuousClock.now >= patience {
      decoder.pause()
      self.patience = nil
    }
    var inputs = decoder.take(most: Self.mostInputs)
    if news.resized {
      shown = nil
      inputs.insert(.resize(size), at: 0)
    }
    if news.quit != 0 { inputs.append(.quit(QuitReason(signal: news.quit))) }
    return inputs
  }

  /// Takes the bytes that have come; whether there were any.
  ///
  /// Of a terminal that never stops sending it takes so many, so that there is a picture now and then.
  private mutating func read() -> Bool {
    for piece in 0..<16 {
      var count = 0
      let bytes = [UInt8](unsafeUninitializedCapacity: 4_096) { buffer, filled in
        guard let start = buffer.baseAddress else { return }
        count = Int(ct_read(start, Int32(buffer.count)))
        filled = count
      }
      if count == 0 {
        decoder.awaitsAnswer = ct_awaits_reply()
        return piece > 0
      }
      decoder.take(bytes)
    }
    return true
  }
}
