import Cells
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

extension `Lectures from random use` {
  private static let work = [
    "Z", "ZZ", "l", "lll", "hh", "Y", "n", "c", "r", "d", "e", "u", "%", "%g", "↓g", "↓x", "↓w",
    "U", "U", "O", "O", "eO", "O  ", "\\gg", ":run 700ms\n", ":heal\n", ":load 400ms\n",
    ":advance R2 prepared 1\n",
  ]
  private static let looks = [
    "", "0", "1", "2", "3", "C", "N", "D", "L", "Q", "V", "M", "T", "C\\", "C\\\\", "V↓", "Q↓", "z",
  ]
  private static let slides = """
    title "Slides"
    world scheme=ideal
    slide "First" "one"
    stop "A."
    slide "Second" "two"
    stop "B."
    request alice append x a
    step 4
    show quorums 1
    stop "C."
    show cluster
    run 1s
    stop "D."

    """

  @Test(arguments: Seeds.sweep(1...60, keeping: [59]))
  func `each note is a stop with its picture, and there is no other text`(seed: UInt64) throws {
    var random = SplitMix64(seed)
    let folder = try LectureFolder()
    try folder.write("slides.pbft", Self.slides)
    var program = try HeadlessProgram()
    var written: [String: NotedScreen] = [:]
    var typed = ""
    func type(oneOf choices: [String]) {
      let keys = choices[Int.random(in: choices.indices, using: &random)]
      typed += keys + "|"
      program.type(keys)
      program.model.isRunning = false
      let hasWindow = program.model.window != nil && program.caption == nil
      if hasWindow || program.model.isPromptOpen { program.model.returnToTab() }
    }
    let lesson = ["", "", folder.keys("open", "slides.pbft"), ":open 1\n", ":open 2\n"][
      Int(seed % 5)]
    type(oneOf: [lesson])
    for index in 0..<10 {
      let followsLesson = !lesson.isEmpty && index < 6
      type(oneOf: followsLesson ? [" ", " ", "  ", "l"] : Self.work)
      for count in 0..<Int.random(in: (index == 9 ? 1 : 0)...2, using: &random) {
        if count > 0 || Bool.random(using: &random) { type(oneOf: Self.looks) }
        let text = "Note \(index)-\(count)."
        let before = program.noteTexts
        written[text] = program.note(text)
        for old in before.subtracting(program.noteTexts) {
          // A note takes the place of another only as an edit, on the same screen.
          guard let original = written[old] else { continue }
          #expect(original.place == written[text]?.place, "\(typed.debugDescription)")
          written[text] = original
        }
        typed += "NOTE|"
      }
    }
    // Undo can take back the editing of a note.
    written = written.filter { program.noteTexts.contains($0.key) }
    program.type(folder.keys("save", "saved.pbft"))
    for (name, var exporter) in [("a", program), ("b", try folder.open("saved.pbft"))] {
      let stops = try folder.expectStops(of: &exporter, for: written, as: name, after: typed)
      guard lesson.isEmpty, !typed.contains("O|"), !typed.contains("O ") else { continue }
      #expect(
        [stops.lecture.count, stops.page.stops.count] == [written.count, written.count],
        "\(typed.debugDescription)")
    }
  }
}
