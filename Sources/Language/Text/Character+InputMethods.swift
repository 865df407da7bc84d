extension Character {
  /// The key for which a Chinese or Japanese input method gives this character; nil if there is none.
  package var keyOfInputMethod: Character? {
    switch self {
    case "\u{3000}": " "
    case "。": "."
    // Chinese input methods give this for the backslash, but at the prompt it is a comma too.
    case "、": ","
    case "・": "/"
    case "￥", "¥": "\\"
    case "ー", "−": "-"
    case "—": "_"
    case "“", "”": "\""
    case "‘", "’": "'"
    case "「", "【": "["
    case "」", "】": "]"
    case "『": "{"
    case "』": "}"
    case "《": "<"
    case "》": ">"
    case "あ": "a"
    case "い": "i"
    case "う": "u"
    case "え": "e"
    case "お": "o"
    case "ん": "n"
    default: unicodeScalars.first.flatMap(TextNormalizer.asciiFromFullWidth)
    }
  }
}

extension String {
  /// The text with ASCII in place of full-width letters, digits and punctuation.
  package var withoutFullWidthForms: String {
    String(map { $0.unicodeScalars.first.flatMap(TextNormalizer.asciiFromFullWidth) ?? $0 })
  }
}
