internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The list of the messages in flight.
struct InFlightDrawing: Drawing {
  let scene: Scene

  /// The number of columns reserved for the heading to the left of the list.
  private static let listIndent = 14

  func parts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    let region = bodyLayout.inFlight
    return [

      ScreenPart(
        "in flight", region,
        click: { position in
          messagePlaces(region).first {
            region.contains($0.region.origin) && $0.region.contains(position)
          }
          .map { .message($0.envelope.id) }
        }
      ) { drawInFlight(&$0, region) }
    ]
  }

  /// Draws as many of the messages in flight as fit in the region.
  private func drawInFlight(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows > 0 else { return }
    let isFocused = scene.cursor.focus == .messages
    // Choose a heading that leaves a space before the list.
    let count = scene.inFlight.count
    let heading = fitting(Self.listIndent - 2, ["in flight \(count)", "\(count) msgs", "\(count)"])
    buffer.put(
      heading, at: region.origin.moved(right: 1),
      style: isFocused ? Style(.focus) : Style(.label, .bold))
    let places = messagePlaces(region)
    let earlier = earlierMessages
    for place in places where region.contains(place.region.origin) {
      let item = changed(place.item, place.envelope, earlier)
      buffer.put(
        item, at: place.region.origin, maxWidth: place.region.columns, ellipsis: glyphs.ellipsis)
      if isFocused, place.envelope.id == scene.listedCopy?.id {
        buffer.restyle(place.region) { $0.reverse }
      }
    }
    if let last = places.last, last.region.y >= region.endY {
      buffer.put([Span(text(glyphs.ellipsis), .quiet)], endingAt: region.endX, y: region.endY - 1)
    }
  }

  /// Lays out all messages in flight; those scrolled out of view get positions above or below the
  /// region.
  func messagePlaces(_ region: Region) -> [(envelope: Envelope, item: [Span], region: Region)] {
    let indent = Self.listIndent
    let room = max(region.columns - indent - 1, 0)
    var places: [(envelope: Envelope, item: [Span], row: Int, x: Int)] = []
    var (row, x) = (0, 0)
    for envelope in scene.inFlight {
      let item = item(envelope, isNext: envelope.id == scene.inFlight.first?.id)
      if x > 0, x + item.columns > room { (row, x) = (row + 1, 0) }
      places.append((envelope, item, row, x))
      x += item.columns + 2
    }
    let wanted =
      scene.cursor.focus == .messages ? scene.listedCopy?.id : scene.pointedMessages.first
    let chosen = wanted.flatMap { wanted in places.first { $0.envelope.id == wanted } }
    let firstRow = chosen.map { max(0, $0.row - region.rows + 1) } ?? 0
    return places.map { place in
      let columns = min(place.item.columns, room - place.x)
      let area = Region(
        x: region.x + indent + place.x, y: region.y + place.row - firstRow, columns: columns,
        rows: 1)
      return (place.envelope, place.item, area)
    }
  }

  /// The messages that were in flight one step earlier, by ID.
  private var earlierMessages: [Int: Envelope] {
    Dictionary(scene.before.inFlight.map { ($0.id, $0) }) { first, _ in first }
  }

  /// Underlines the ID of a new message, or the parts of an existing message's entry that the last
  /// step changed.
  private func changed(_ item: [Span], _ envelope: Envelope, _ earlier: [Int: Envelope]) -> [Span] {
    guard let was = earlier[envelope.id] else {
      return [Span(item[0].text, item[0].style.changed(if: true))] + item.dropFirst()
    }
    return zip(item, self.item(was, isNext: false)).map { now, then in
      Span(now.text, now.style.changed(if: now.text != then.text))
    }
  }

  /// Returns a message's list entry: its ID, sender and recipient, kind, request label and arrival
  /// time.
  private func item(_ envelope: Envelope, isNext: Bool) -> [Span] {
    let message = envelope.message
    let style = isNext ? scene.style(message).bold : scene.style(message)
    let arrow = text(glyphs.arrowRight)
    let due = envelope.due.map(\.rounded) ?? "\(text(glyphs.held))held"
    return [
      Span("#\(envelope.id)", .quiet),
      Span(" \(envelope.link.ends.from)\(arrow)\(envelope.link.ends.to) "),
      Span(message.kind.rawValue + message.qualifier, style),
      Span(
        message.requestDigest.map { " " + scene.letter($0) } ?? "",
        Style(scene.role(of: message.requestDigest))
      ), Span(" "), Span(due, .quiet),
    ]
  }
}
