import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

/// A user who works on the list of parts, and who remembers each word that must be in the export.
private final class Lecturer {
  enum Action: CaseIterable {
    case askWithRepeatedNote, askWithNoteAfterOutcome, askWithFullDisk, writeNote, replaceNote
    case rename, giveRepeatedTitle, delete, deleteAndUndo, playPart, annotateLesson
    case openLecture, export, openOwnExport, reload, startOver, resume
    case replaceNoteAndUndo, quitAndPrune, quitAndViewLecture, quitAndTakeOffer
  }

  private static let repeatedNote = "Ask the class"
  private static let lectures = ["monday", "friday"]

  private let folder: LectureFolder
  private let program: JournalledProgram
  private var random: SplitMix64
  private var nextNumber = 1
  private var exports: [String] = []

  private var notes: Set<String> = []
  /// The command of each question that has the repeated note.
  private var questionsWithRepeatedNote: Set<String> = []
  private var titleCounts: [String: Int] = [:]
  /// The comment above the title of the open lecture.
  private var headingComment: String?
  private var headingCommentsOfExports: [String: String] = [:]
  private(set) var typed = ""

  init(seed: UInt64) throws {
    folder = try LectureFolder()
    program = try JournalledProgram()
    random = SplitMix64(seed)
    for name in Self.lectures { try folder.write("\(name).pbft", Self.lecture(name)) }
  }

  /// Its two parts have the same commands as each other, and as those of the other lecture.
  private static func lecture(_ name: String) -> String {
    let parts = [1, 2].map { number in
      """
      # above \(name) \(number)
      part "Part"
      world scheme=ideal
      request alice append x a  # beside \(name) \(number)
      stop "Stop of \(name) \(number)"
      step
      stop "The end"
      """
    }
    return (["# heading of \(name)\ntitle \"\(name)\""] + parts).joined(separator: "\n\n") + "\n"
  }

  private var model: Model { program.loop?.model ?? Model(history: History(Configuration())) }
  private var entries: [PartList.Entry] { model.parts.entries }

  private func type(_ keys: String) {
    typed += keys + "|"
    program.type(keys)
    program.loop?.model.returnToTab()
  }

  private func choose<Item>(_ items: [Item]) -> Item {
    items[Int.random(in: items.indices, using: &random)]
  }

  private func uniqueNumber() -> Int {
    nextNumber += 1
    return nextNumber
  }

  func act() throws {
    let number = entries.indices.randomElement(using: &random).map { $0 + 1 }
    switch (choose(Action.allCases), number) {
    case (.askWithRepeatedNote, _), (_, nil): askWithRepeatedNote()
    case (.askWithNoteAfterOutcome, _):
      type("®:delay R2>* \(uniqueNumber())ms\nO")
      writeNote()
    case (.askWithFullDisk, _): try askWithFullDisk()
    case (.writeNote, _): writeNote()
    case (.replaceNote, _):
      writeNote()
      writeNote()
    case (.rename, let number?): rename(number, to: "Title \(uniqueNumber())")
    case (.giveRepeatedTitle, let number?): rename(number, to: "The same title")
    case (.delete, let number?):
      forgetWords(of: entries[number - 1])
      type(":parts delete \(number)\n")
    case (.deleteAndUndo, let number?): type(":parts delete \(number)\n:parts undo\n")
    case (.playPart, let number?):
      type(":parts play \(number)\n ")
      writeNote()
    case (.annotateLesson, _):
      type(folder.keys("open", "own.pbft") + "  ")
      writeNote()
    case (.openLecture, _): annotateLecture()
    case (.export, _): try exportAndCheck()
    case (.openOwnExport, _): try openOwnExport()
    case (.reload, let number?):
      if entries[number - 1].isFromLecture { type(":parts play \(number)\n:reload\n") }
    case (.replaceNoteAndUndo, _):
      if writeNote() != nil { type("\"A slip\nU") }
    case (.quitAndPrune, _): try quitAndPrune()
    case (.quitAndViewLecture, _):
      try quitAndOpen(annotateLecture(), pressing: " ")
      program.quit()
      try program.resume()
    case (.quitAndTakeOffer, _): try quitAndOpen(annotateLecture(), pressing: "\n")
    case (.startOver, _): type("®")
    case (.resume, _):
      typed += "resume|"
      try program.stopAndResume()
    }
  }

  private func askWithRepeatedNote() {
    let command = "delay R3>* \(uniqueNumber())ms"
    type("®\"\(Self.repeatedNote)\n:\(command)\nO")
    questionsWithRepeatedNote.insert(command)
  }

  private func askWithFullDisk() throws {
    var note: String?
    try program.withUnwritableJournals {
      type("®3c")
      note = writeNote()
      type("®")
    }
    program.loop?.autosaveBeforeExit()
    #expect(try program.savedNotes().contains(#require(note)), "\(typed)")
  }

  @discardableResult
  private func writeNote() -> String? {
    let replaced = model.history.note(at: model.history.step)
    guard replaced != Self.repeatedNote else { return nil }
    if let replaced { notes.remove(replaced) }
    let note = "Note \(uniqueNumber())."
    type("\"\(note)\n")
    notes.insert(note)
    return note
  }

  private func rename(_ number: Int, to title: String) {
    forgetTitle(entries[number - 1].part.title)
    type(":parts rename \(number) \"\(title)\"\n")
    titleCounts[title, default: 0] += 1
  }

  private func forgetTitle(_ title: String) {
    titleCounts[title] = titleCounts[title].map { max($0 - 1, 0) }
  }

  private func forgetWords(of entry: PartList.Entry) {
    let text = entry.part.scenario.text
    notes = notes.filter { !text.contains($0) }
    questionsWithRepeatedNote = questionsWithRepeatedNote.filter { !text.contains($0) }
    forgetTitle(entry.part.title)
  }

  /// Opens a lecture and writes a note in it; returns the name of its file.
  @discardableResult
  private func annotateLecture() -> String {
    let name = choose(Self.lectures)
    type(folder.keys("open", "\(name).pbft") + " ")
    headingComment = "# heading of \(name)"
    writeNote()
    return "\(name).pbft"
  }

  private func quitAndOpen(_ lecture: String, pressing key: String) throws {
    typed += "quit|"
    program.quit()
    try program.startAfresh()
    type(folder.keys("open", lecture) + key)
  }

  /// Returns to the words after more sessions than the program keeps journals of.
  private func quitAndPrune() throws {
    writeNote()
    typed += "quit, prune|"
    program.quit()
    let journal = try #require(program.folder.journals.first).path
    try program.startAfresh()
    program.type(String(repeating: "c®", count: StateFolder.maxJournals + 1))
    program.quit()
    try program.resume(journal)
    // The event loop does this before it waits for the first key.
    program.loop?.writeJournal()
  }

  private func openOwnExport() throws {
    if exports.isEmpty { try exportAndCheck() }
    let name = choose(exports)
    type(folder.keys("open", name))
    headingComment = headingCommentsOfExports[name]
  }

  func exportAndCheck() throws {
    if entries.isEmpty { askWithRepeatedNote() }
    let name = "export-\(uniqueNumber()).pbft"
    type(folder.keys("export", name))
    exports.append(name)
    headingCommentsOfExports[name] = headingComment

    let text = try folder.text(of: name)
    let context: Comment = "\(typed.debugDescription)\n\(text)"
    let titles = try folder.open(name).titles
    #expect(titles == entries.map(\.part.title), context)
    for (title, count) in titleCounts { #expect(titles.count { $0 == title } >= count, context) }
    for note in notes { #expect(text.contains(note), context) }
    for command in questionsWithRepeatedNote {
      let parts = text.split(separator: "\n\n").filter { $0.contains(command) }
      #expect(parts.contains { $0.contains(Self.repeatedNote) }, context)
    }
    if let headingComment { #expect(text.contains(headingComment), context) }
    for stop in text.matches(of: #/Stop of (\w+ \d)/#) {
      #expect(text.contains("# above \(stop.1)") && text.contains("# beside \(stop.1)"), context)
    }
  }
}

extension `Lectures from random use` {
  @Test(arguments: Seeds.sweep(1...60))
  func `each note, title and comment is exported unless the user deleted it`(seed: UInt64) throws {
    let lecturer = try Lecturer(seed: seed)
    for _ in 0..<14 { try lecturer.act() }
    try lecturer.exportAndCheck()
  }
}
