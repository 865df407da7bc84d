internal import Language

/// The visible text of an answer that was typed into a web page's editor, in lines.
struct HTMLText {
  private var lines: [String] = []
  private var line: String = ""
  private var title: String?
  /// The names of the struck-out element that is being read, and of the elements that are open in it.
  private var struckOutElements: [String] = []
  private let isCommand: (String) -> Bool

  private static let lineBreakingTags: Set<String> = [
    "blockquote", "br", "dd", "div", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li", "ol",
    "p", "pre", "table", "title", "tr", "ul",
  ]
  private static let strikingTags: Set<String> = ["del", "s", "strike"]
  private static let voidTags: Set<String> = ["br", "col", "hr", "img", "input", "wbr"]
  /// The elements that need no end tag before another of their kind.
  private static let siblingTags: Set<String> = ["dd", "dt", "li", "p", "td", "th", "tr"]
  private static let entities: [String: String] = [
    "amp": "&", "apos": "'", "gt": ">", "harr": "↔", "hellip": "…", "ldquo": "“", "lsquo": "‘",
    "lt": "<", "mdash": "—", "nbsp": " ", "ndash": "–", "quot": "\"", "rarr": "→", "rdquo": "”",
    "rsquo": "’",
  ]

  var text: String { lines.map { $0 + "\n" }.joined() }

  /// Returns whether a text starts with a tag and ends an element.
  static func isMarkup(_ text: String) -> Bool {
    let start: Substring = text.drop(while: \.isWhitespace)
    return startsTag(start.utf8) && start.contains("</")
  }

  /// Reads a page; a newline ends a line, unless its whole paragraph is one command.
  init(_ html: String, isCommand: @escaping (String) -> Bool) {
    self.isCommand = isCommand
    var rest: Substring.UTF8View = html[...].utf8
    while !rest.isEmpty {
      if rest.starts(with: "<!--".utf8) {
        rest = Self.text(after: "-->", in: rest)
      } else if Self.startsTag(rest) {
        readTag(&rest)
      } else {
        let end: String.Index = rest.dropFirst().firstIndex(of: UInt8(ascii: "<")) ?? rest.endIndex
        if struckOutElements.isEmpty { append(String(decoding: rest[..<end], as: UTF8.self)) }
        rest = rest[end...]
      }
    }
    endLine()
  }

  private static func startsTag(_ text: Substring.UTF8View) -> Bool {
    guard text.first == UInt8(ascii: "<"), let second = text.dropFirst().first else { return false }
    let character: Character = Character(Unicode.Scalar(second))
    return character.isASCII && (character.isLetter || "/!?".contains(character))
  }

  /// Returns what follows the first occurrence of a lower-case marker, in any case.
  private static func text(after marker: String, in text: Substring.UTF8View) -> Substring.UTF8View
  {
    var rest: Substring.UTF8View = text
    while !rest.isEmpty, !rest.starts(with: marker.utf8, by: { $0 == $1 || $0 | 0x20 == $1 }) {
      rest = rest.dropFirst()
    }
    return rest.dropFirst(marker.utf8.count)
  }

  private mutating func readTag(_ rest: inout Substring.UTF8View) {
    let isEndTag: Bool = rest.starts(with: "</".utf8)
    rest = rest.dropFirst(isEndTag ? 2 : 1)
    let name: String = String(
      decoding: rest.prefix { $0 > 0x20 && !"/>".utf8.contains($0) }, as: UTF8.self
    ).lowercased()
    // An attribute's value can contain `>`.
    let start: Substring.UTF8View = rest
    var (quote, previous): (UInt8?, UInt8) = (nil, 0)
    while let byte = rest.popFirst(), quote != nil || byte != UInt8(ascii: ">") {
      if byte == quote {
        quote = nil
      } else if quote == nil, previous == UInt8(ascii: "="), "\"'".utf8.contains(byte) {
        quote = byte
      }
      previous = byte
    }
    let tag: String = String(decoding: start[..<rest.startIndex], as: UTF8.self)
    if !isEndTag, name == "script" || name == "style" {
      rest = Self.text(after: "</\(name)>", in: rest)
    } else if isEndTag {
      close(name)
    } else if !Self.voidTags.contains(name) {
      open(
        name,
        isStruckOut: Self.strikingTags.contains(name) || tag.lowercased().contains("line-through"))
    }
    // Canvas repeats the page's title, which names the assignment and the student, as a heading.
    if isEndTag, name == "title" { (title, line) = (line.trimmed, "") }
    if isEndTag, name == "h1", line.trimmed == title { line = "" }
    if name == "td" || name == "th" { line += " " }
    if Self.lineBreakingTags.contains(name) { endLine() }
  }

  private mutating func open(_ name: String, isStruckOut: Bool) {
    if Self.siblingTags.contains(name), struckOutElements.last == name { close(name) }
    if isStruckOut || !struckOutElements.isEmpty { struckOutElements.append(name) }
  }

  /// Ends an element and all that are open in it; an unlisted one encloses the struck-out element.
  private mutating func close(_ name: String) {
    struckOutElements.removeSubrange((struckOutElements.lastIndex(of: name) ?? 0)...)
  }

  private mutating func append(_ text: String) {
    var rest: Substring = text[...]
    while let character = rest.popFirst() {
      if character == "&", let end = rest.prefix(10).firstIndex(of: ";"),
        let decoded = Self.decodeEntity(rest[..<end])
      {
        line += decoded
        rest = rest[end...].dropFirst()
      } else {
        line.append(character)
      }
    }
  }

  private static func decodeEntity(_ name: Substring) -> String? {
    guard name.hasPrefix("#") else { return entities[String(name)] }
    let isHexadecimal: Bool = name.dropFirst().first?.lowercased() == "x"
    return UInt32(name.dropFirst(isHexadecimal ? 2 : 1), radix: isHexadecimal ? 16 : 10)
      .flatMap(Unicode.Scalar.init).map(String.init)
  }

  private mutating func endLine() {
    let parts: [String] = line.split(whereSeparator: \.isNewline)
      .filter { !$0.allSatisfy(\.isWhitespace) }.map { String($0).trimmed }
    let joined: String = parts.joined(separator: " ")
    // After a `#`, the later lines would become part of a comment.
    let isWrapped: Bool = parts.count > 1 && !joined.contains("#") && isCommand(joined)
    lines += isWrapped ? [joined] : parts
    line = ""
  }
}
