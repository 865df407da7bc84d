internal import FileFormats
internal import Scenarios

/// Quiz questions with their answer key, for printing or for the question banks of learning
/// platforms.
package struct QuizSheet: Sendable {
  /// The sheet's title, which records the source of the questions and the random seed so that the
  /// sheet can be generated again.
  package let title: String
  package let items: [QuizItem]
  /// Whether a printable sheet ends with an answer key; question banks always include the answers.
  package let hasAnswerKey: Bool

  package init(title: String, items: [QuizItem], hasAnswerKey: Bool) {
    (self.title, self.items, self.hasAnswerKey) = (title, items, hasAnswerKey)
  }

  package enum Format: String, Hashable, Sendable, CaseIterable {
    /// GIFT, Moodle's plain-text format for quiz questions.
    case gift
    /// Moodle XML.
    case moodle
    /// IMS QTI 2.1: a package of several files, which platforms import as a zip file.
    case qti
    case markdown, html
  }

  package struct File: Hashable, Sendable {
    package let name: String
    package let text: String
  }

  /// Returns the sheet's files in the given format; only QTI has more than one.
  package func files(_ format: Format) -> [File] {
    switch format {
    case .gift: [File(name: "questions.gift", text: giftFormatText)]
    case .moodle: [File(name: "questions.xml", text: moodleXMLText)]
    case .qti: qtiFiles
    case .markdown: [File(name: "questions.md", text: markdown)]
    case .html: [File(name: "questions.html", text: html)]
    }
  }

  /// Returns the bytes of a zip archive that contains the sheet's files in the given format.
  package func archive(_ format: Format) -> [UInt8] {
    var archive: ZipArchive = ZipArchive()
    for file in files(format) { archive.add(file.name, contents: Array(file.text.utf8)) }
    return archive.bytes
  }

  /// Returns the letter that labels a choice: `a` for index 0, `b` for 1, and so on.
  static func letter(_ index: Int) -> String {
    String(Character(Unicode.Scalar(UInt8(97 + min(index, 25)))))
  }
}

extension QuizItem {
  /// Why the answer is right, in one line.
  var answerExplanation: String { solution.explanationTexts.joined(separator: "; ") }

  func feedback(_ choiceIndex: Int) -> String {
    solution.choiceFeedback[choiceIndex] ?? answerExplanation
  }
}
