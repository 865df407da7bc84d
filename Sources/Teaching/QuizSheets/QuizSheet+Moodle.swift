internal import FileFormats
internal import Language
internal import Scenarios

/// The formats that Moodle imports.
extension QuizSheet {
  /// The questions in GIFT format, as specified at docs.moodle.org/en/GIFT_format.
  var gift: String {
    var lines = ["// \(title.visible)", ""]
    for (number, item) in items.enumerated() {
      lines.append(
        "::\(name(number, item)):: \(item.question.text.escapedForGIFT) {")
      for (place, choice) in item.question.choices.enumerated() {
        let mark = place == item.right ? "=" : "~"
        lines.append("  \(mark)\(choice.escapedForGIFT)#\(item.remark(place).escapedForGIFT)")
      }
      lines.append("}")
      lines.append("")
    }
    return lines.joined(separator: "\n")
  }

  /// Returns a question's name in a question bank; the name has only digits, letters, hyphens and a
  /// space.
  func name(_ number: Int, _ item: QuizItem) -> String { "\(number + 1) \(item.kind.word)" }

  /// The questions in Moodle XML, as specified at docs.moodle.org/en/Moodle_XML_format.
  var moodle: String {
    func text(_ tag: String, _ text: String, _ attributes: String = " format=\"plain_text\"")
      -> String
    {
      "<\(tag)\(attributes)><text>\(text.escapedForXML)</text></\(tag)>"
    }
    var lines = ["<?xml version=\"1.0\" encoding=\"UTF-8\"?>", "<quiz>"]
    for (number, item) in items.enumerated() {
      lines += [
        "  <question type=\"multichoice\">",
        "    " + text("name", name(number, item), ""),
        "    " + text("questiontext", item.question.text),
        "    " + text("generalfeedback", item.reason),
        "    <defaultgrade>1</defaultgrade><single>true</single>",
        "    <shuffleanswers>true</shuffleanswers><answernumbering>abc</answernumbering>",
      ]
      for (place, choice) in item.question.choices.enumerated() {
        let attributes = " fraction=\"\(place == item.right ? 100 : 0)\" format=\"plain_text\""
        lines.append(
          "    <answer\(attributes)><text>\(choice.escapedForXML)</text>"
            + text("feedback", item.remark(place)) + "</answer>")
      }
      lines.append("  </question>")
    }
    return (lines + ["</quiz>", ""]).joined(separator: "\n")
  }
}
