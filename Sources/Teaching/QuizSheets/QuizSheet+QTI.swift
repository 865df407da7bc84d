internal import FileFormats
internal import Scenarios

/// Export in the IMS QTI 2.1 quiz format, which consists of one file for each question, a file that
/// lists them, and a manifest.
extension QuizSheet {
  var qtiFiles: [File] {
    let questionFiles = items.enumerated().map { index, item in
      File(name: "item-\(index + 1).xml", text: qtiItemXML(item, index + 1))
    }
    return [
      File(name: "imsmanifest.xml", text: manifestXML),
      File(name: "test.xml", text: assessmentTestXML),
    ]
      + questionFiles
  }

  private static let xmlDeclaration = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>"
  private static let namespace = "http://www.imsglobal.org/xsd/imsqti_v2p1"

  private func qtiItemXML(_ item: QuizItem, _ number: Int) -> String {
    let choices = item.question.choices.enumerated().map { index, choice in
      "      <simpleChoice identifier=\"\(Self.letter(index))\">\(choice.escapedForXML)</simpleChoice>"
    }
    var lines: [String] = [
      Self.xmlDeclaration,
      "<assessmentItem xmlns=\"\(Self.namespace)\" identifier=\"item-\(number)\" "
        + "title=\"\(questionName(number - 1, item).escapedForXML)\" adaptive=\"false\" timeDependent=\"false\">",
      "  <responseDeclaration identifier=\"RESPONSE\" cardinality=\"single\" baseType=\"identifier\">",
      "    <correctResponse><value>\(Self.letter(item.correctIndex))</value></correctResponse>",
      "  </responseDeclaration>",
      "  <outcomeDeclaration identifier=\"SCORE\" cardinality=\"single\" baseType=\"float\"/>",
      "  <outcomeDeclaration identifier=\"FEEDBACK\" cardinality=\"multiple\" baseType=\"identifier\"/>",
      "  <itemBody>",
      "    <choiceInteraction responseIdentifier=\"RESPONSE\" shuffle=\"true\" maxChoices=\"1\">",
      "      <prompt>\(item.question.text.escapedForXML)</prompt>",
    ]
    lines += choices
    lines += ["    </choiceInteraction>", "  </itemBody>"]
    lines += Self.responseProcessingXML(item)
    for index in item.question.choices.indices where index != item.correctIndex {
      lines.append(Self.modalFeedbackXML("feedback-\(Self.letter(index))", item.feedback(index)))
    }
    lines += [Self.modalFeedbackXML("general", item.answerExplanation), "</assessmentItem>", ""]
    return lines.joined(separator: "\n")
  }

  /// Returns the XML that scores an answer and selects the feedback to show.
  ///
  /// The Canvas learning platform requires this structure. Each wrong choice needs its own
  /// condition, which adds that choice's feedback to `FEEDBACK`. The question's explanation must
  /// have the identifier `general`.
  private static func responseProcessingXML(_ item: QuizItem) -> [String] {
    func feedbackActionXML(_ identifier: String) -> String {
      "<setOutcomeValue identifier=\"FEEDBACK\"><multiple><variable identifier=\"FEEDBACK\"/>"
        + "<baseValue baseType=\"identifier\">\(identifier)</baseValue></multiple></setOutcomeValue>"
    }
    let scoringActionXML: String =
      "<setOutcomeValue identifier=\"SCORE\"><baseValue baseType=\"float\">1</baseValue></setOutcomeValue>"
    var lines: [String] = ["  <responseProcessing>"]
    for index in item.question.choices.indices {
      lines += [
        "    <responseCondition><responseIf>",
        "      <match><variable identifier=\"RESPONSE\"/>"
          + "<baseValue baseType=\"identifier\">\(letter(index))</baseValue></match>",
        "      "
          + (index == item.correctIndex
            ? scoringActionXML : feedbackActionXML("feedback-\(letter(index))")),
        "    </responseIf></responseCondition>",
      ]
    }
    return lines + ["    " + feedbackActionXML("general"), "  </responseProcessing>"]
  }

  private static func modalFeedbackXML(_ identifier: String, _ text: String) -> String {
    "  <modalFeedback outcomeIdentifier=\"FEEDBACK\" identifier=\"\(identifier)\" showHide=\"show\">"
      + "<p>\(text.escapedForXML)</p></modalFeedback>"
  }

  private var assessmentTestXML: String {
    let itemReferences = items.indices.map {
      "      <assessmentItemRef identifier=\"item-\($0 + 1)\" href=\"item-\($0 + 1).xml\"/>"
    }
    return
      ([
        Self.xmlDeclaration,
        "<assessmentTest xmlns=\"\(Self.namespace)\" identifier=\"pbftscope\" title=\"\(title.escapedForXML)\">",
        "  <testPart identifier=\"all\" navigationMode=\"nonlinear\" submissionMode=\"individual\">",
        "    <assessmentSection identifier=\"section\" title=\"\(title.escapedForXML)\" visible=\"true\">",
      ] + itemReferences + ["    </assessmentSection>", "  </testPart>", "</assessmentTest>", ""])
      .joined(separator: "\n")
  }

  private var manifestXML: String {
    let resources = items.indices.map {
      "    <resource identifier=\"item-\($0 + 1)\" type=\"imsqti_item_xmlv2p1\" href=\"item-\($0 + 1).xml\">"
        + "<file href=\"item-\($0 + 1).xml\"/></resource>"
    }
    var lines: [String] = [
      Self.xmlDeclaration,
      "<manifest xmlns=\"http://www.imsglobal.org/xsd/imscp_v1p1\" identifier=\"pbftscope-manifest\">",
      // Without this metadata, the Canvas learning platform mistakes the package for QTI 1.2.
      "  <metadata><schema>QTIv2.1 Package</schema><schemaversion>1.0.0</schemaversion></metadata>",
      "  <organizations/>", "  <resources>",
      "    <resource identifier=\"test\" type=\"imsqti_test_xmlv2p1\" href=\"test.xml\">",
      "      <file href=\"test.xml\"/>",
    ]
    lines += items.indices.map { "      <dependency identifierref=\"item-\($0 + 1)\"/>" }
    lines.append("    </resource>")
    lines += resources
    return (lines + ["  </resources>", "</manifest>", ""]).joined(separator: "\n")
  }
}
