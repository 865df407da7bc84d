internal import FileFormats
internal import Scenarios

/// The printable formats: Markdown and a self-contained HTML file.
extension QuizSheet {
  var markdown: String {
    var lines = ["# \(title.escapedForMarkdown)", ""]
    for (itemIndex, item) in items.enumerated() {
      lines += ["**\(itemIndex + 1).** \(item.question.text.escapedForMarkdown)", ""]
      for (choiceIndex, choice) in item.question.choices.enumerated() {
        lines.append("- \(Self.letter(choiceIndex))) \(choice.escapedForMarkdown)")
      }
      lines.append("")
    }
    guard hasAnswerKey else { return lines.joined(separator: "\n") }
    lines += ["## Key", ""]
    for (itemIndex, item) in items.enumerated() {
      lines.append(
        "\(itemIndex + 1). **\(Self.letter(item.correctIndex)))** \(item.answer.escapedForMarkdown): \(item.answerExplanation.escapedForMarkdown)"
      )
    }
    return (lines + [""]).joined(separator: "\n")
  }

  var html: String {
    let questions = items.map { item in
      "<li><p>\(item.question.text.escapedForXML)</p><ol type=\"a\">"
        + item.question.choices.map { "<li>\($0.escapedForXML)</li>" }.joined() + "</ol></li>"
    }
    let answerKeyLines =
      hasAnswerKey
      ? ["<section class=\"key\"><h2>Key</h2><ol>"]
        + items.map {
          "<li><b>\(Self.letter($0.correctIndex))</b> \($0.answer.escapedForXML): \($0.answerExplanation.escapedForXML)</li>"
        } + ["</ol></section>"] : []
    return
      ([
        "<!DOCTYPE html>", "<html lang=\"en\"><head><meta charset=\"utf-8\">",
        "<title>\(title.escapedForXML)</title>", "<style>\(Self.styleSheet)</style></head><body>",
        "<h1>\(title.escapedForXML)</h1>", "<p class=\"name\">Name:</p>", "<ol>",
      ] + questions + ["</ol>"] + answerKeyLines + ["</body></html>", ""]).joined(separator: "\n")
  }

  private static let styleSheet = """
    body{font:11pt/1.45 Georgia,serif;max-width:44em;margin:2em auto;padding:0 1em}\
    h1{font-size:15pt}.name{border-bottom:1px solid;width:20em}\
    body>ol>li{break-inside:avoid;margin:1em 0}li p{margin:0 0 .3em}\
    .key{break-before:page}
    """
}
