internal import FileFormats
internal import Language
internal import Scenarios

/// Exports a quiz in the formats that the Moodle learning platform can import.
extension QuizSheet {
  /// The questions in GIFT format, as specified at docs.moodle.org/en/GIFT_format.
  var giftFormatText: String {
    var lines = ["// \(title.escapingControlCharacters)", ""]
    for (itemIndex, item) in items.enumerated() {
      lines.append(
        "::\(questionName(itemIndex, item)):: \(item.question.text.escapedForGIFT) {")
      for (choiceIndex, choice) in item.question.choices.enumerated() {
        let correctnessMarker = choiceIndex == item.correctIndex ? "=" : "~"
        lines.append(
          "  \(correctnessMarker)\(choice.escapedForGIFT)#\(item.feedback(choiceIndex).escapedForGIFT)"
        )
      }
      lines.append("}")
      lines.append("")
    }
    return lines.joined(separator: "\n")
  }

  /// Returns a question's name in a question bank; the name has only digits, letters, hyphens and a
  /// space.
  func questionName(_ itemIndex: Int, _ item: QuizItem) -> String {
    "\(itemIndex + 1) \(item.kind.keyword)"
  }

  /// The questions in Moodle XML, as specified at docs.moodle.org/en/Moodle_XML_format.
  var moodleXMLText: String {
    func text(_ tagName: String, _ text: String, _ attributes: String = " format=\"plain_text\"")
      -> String
    {
      "<\(tagName)\(attributes)><text>\(text.escapedForXML)</text></\(tagName)>"
    }
    var lines = ["<?xml version=\"1.0\" encoding=\"UTF-8\"?>", "<quiz>"]
    for (itemIndex, item) in items.enumerated() {
      lines += [
        "  <question type=\"multichoice\">",
        "    " + text("name", questionName(itemIndex, item), ""),
        "    " + text("questiontext", item.question.text),
        "    " + text("generalfeedback", item.answerExplanation),
        "    <defaultgrade>1</defaultgrade><single>true</single>",
        "    <shuffleanswers>true</shuffleanswers><answernumbering>abc</answernumbering>",
      ]
      for (choiceIndex, choice) in item.question.choices.enumerated() {
        let attributes =
          " fraction=\"\(choiceIndex == item.correctIndex ? 100 : 0)\" format=\"plain_text\""
        lines.append(
          "    <answer\(attributes)><text>\(choice.escapedForXML)</text>"
            + text("feedback", item.feedback(choiceIndex)) + "</answer>")
      }
      lines.append("  </question>")
    }
    return (lines + ["</quiz>", ""]).joined(separator: "\n")
  }
}
