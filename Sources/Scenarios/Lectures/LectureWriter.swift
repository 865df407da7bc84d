internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Writes the list of lessons and questions as a lecture, and replays each part from its text.
package struct LectureWriter: Sendable {
  package struct Output: Sendable {
    package let text: String
    package let partCount: Int
    /// The title of each part that was left out, with the reason.
    package let omissions: [String]
  }

  /// Returns a reader that finds a file where it will be, although it is not written yet.
  package typealias ReaderMaker = @Sendable (LectureReader.File) -> LectureReader

  private let makeReader: ReaderMaker
  private let path: String

  /// `path` is the absolute path of the file to write, beside which named parts are looked for.
  package init(to path: String, checkingWith makeReader: @escaping ReaderMaker) {
    self.makeReader = makeReader
    self.path = path
  }

  /// `shouldContinue` receives the number of each part, and returns false to stop.
  package func write(_ list: PartList, shouldContinue: (Int) -> Bool = { _ in true })
    throws(LectureError) -> Output
  {
    var blocks: [String] = []
    var omissions: [String] = []
    for (index, entry) in list.entries.enumerated() {
      guard shouldContinue(index + 1) else { throw LectureError("the export was stopped") }
      do throws(LectureError) { blocks.append(try text(of: entry, in: list)) } catch {
        omissions.append("part \(index + 1), \(quoted(entry.part.title)), is left out: \(error)")
        // The part may have the user's words, and will count as exported.
        let lines: [String] = TextLines(Self.textInPlace(entry.part)).map { "# " + $0 }
        blocks.append((["# Left out: \(error)".onOneLine] + lines).joined(separator: "\n"))
      }
    }
    let partCount: Int = blocks.count - omissions.count
    guard partCount > 0 else {
      throw LectureError(
        omissions.first
          ?? "there is nothing to export; write a note, open a lesson, or ask for an outcome")
    }
    let heading: String = list.lecture.heading.lines.joined(separator: "\n")
    let closing: String = list.lecture.heading.comments.closingLines.joined(separator: "\n")
    let sections: [String] = [heading] + blocks + (closing.isEmpty ? [] : [closing])
    let text: String = sections.joined(separator: "\n\n") + "\n"
    do throws(LectureError) { _ = try read(text) } catch {
      throw LectureError("nothing was written, because the lecture would not open: \(error)")
    }
    return Output(
      text: text, partCount: partCount, omissions: omissions)
  }

  private func text(of entry: PartList.Entry, in list: PartList) throws(LectureError) -> String {
    let part: Lecture.Part = list.partToPlay(entry)
    let exact: String = reference(to: part) ?? Self.textInPlace(part)
    let outcome: ReachedOutcome? = try replay(exact)
    guard entry.verdict != nil else { return Self.addingComments(of: part, to: exact) }
    // A follow-up that also plays its question has the outcome of both, which the user has not seen.
    try entry.requireVerdict(of: part == entry.part ? outcome : entry.part.scenario.lastOutcome())
    var withoutWaits: Lecture.Part = part
    withoutWaits.scenario = part.scenario.withoutShortWaits
    let shorter: String = Self.textInPlace(withoutWaits)
    let isEquivalent: Bool =
      shorter == exact || (try? replay(shorter))?.caption() == outcome?.caption()
    return Self.addingComments(of: part, to: isEquivalent ? shorter : exact)
  }

  private static func addingComments(of part: Lecture.Part, to text: String) -> String {
    (part.commentsInLecture + [text]).joined(separator: "\n")
  }

  /// Returns a line that names the part; nil if no name gives the same part from the new file.
  private func reference(to part: Lecture.Part) -> String? {
    let lines: [String] = possibleNames(of: part).flatMap { name in
      [nil, part.title].map { LectureFile.partLine(name: name, title: $0) }
    }
    return lines.first { line in
      guard let named = try? read(line).parts, named.count == 1 else { return false }
      return named[0].scenario.text == part.scenario.text
        && named[0].comments.texts == part.comments.texts
    }
  }

  private func possibleNames(of part: Lecture.Part) -> [String] {
    let folder: Substring = path[...(path.lastIndex(of: "/") ?? path.startIndex)]
    let builtInNames: [String]
    switch part.source {
    case .file(let file): return file.hasPrefix(folder) ? [String(file.trimmingPrefix(folder))] : []
    case .builtIn(let name): builtInNames = [name]
    // A question may have been answered by the demo of a rule, which has the rule's name.
    case nil: builtInNames = part.scenario.disabledRules.map { "rules/" + $0.name }
    }
    // A file in the folder, such as the new one, can hide the short name of a lesson.
    return builtInNames + builtInNames.map { "demos/" + $0 }
  }

  private static func textInPlace(_ part: Lecture.Part) -> String {
    let scenario: Scenario = part.scenario
    var heading: [String] = [LectureFile.partLine(name: nil, title: part.title)]
    heading += scenario.metadata.textLines
    let cluster: Configuration = scenario.configuration
    if scenario.otherProtocols.isEmpty {
      heading.append(
        cluster == Configuration() ? "world n=4" : PromptCommand.file(.world(cluster)).text)
    } else {
      let protocols: [ReplicationProtocol] = [cluster.settings.protocol] + scenario.otherProtocols
      heading += [
        "compare " + protocols.map(\.rawValue).joined(separator: " "), "world " + cluster.text,
      ]
    }
    let lines: [String] = part.comments.inserted(intoHeading: heading, body: scenario.lines)
    return (lines + part.comments.closingLines).joined(separator: "\n")
  }

  /// Reads a text as the new file, under its name and in its folder.
  private func read(_ text: String) throws(LectureError) -> Lecture {
    let file = LectureReader.File(path: "its text", source: .file(path: path), text: text)
    return try makeReader(file).read(file)
  }

  /// Plays the text of one part, and returns its last outcome.
  private func replay(_ text: String) throws(LectureError) -> ReachedOutcome? {
    try read(text).parts[0].scenario.lastOutcome()
  }
}

extension PartList.Entry {
  /// Throws if the part is a question whose replay has another outcome than the user saw.
  ///
  /// Every export leaves such a part out.
  package func requireSameOutcome() throws(LectureError) {
    if verdict != nil { try requireVerdict(of: part.scenario.lastOutcome()) }
  }

  fileprivate func requireVerdict(of outcome: ReachedOutcome?) throws(LectureError) {
    guard outcome?.verdict == verdict else { throw LectureError("its replay has another outcome") }
  }
}

extension Scenario {
  /// Plays the scenario; throws if one of its lines fails.
  fileprivate func lastOutcome() throws(LectureError) -> ReachedOutcome? {
    var player: ScenarioPlayer = ScenarioPlayer(self)
    do throws(LanguageError) { try player.play() } catch { throw LectureError(error.message) }
    if let failed = player.outcomes.first(where: { !$0.passed }) {
      throw LectureError("`\(failed.text)`: \(failed.failure ?? "")")
    }
    return player.reachedOutcomes.max { $0.key < $1.key }?.value
  }

  fileprivate var disabledRules: [Rule] {
    var rules: [Rule] = configuration.settings.rulesDisabledByUser
    for case .rule(let rule, false) in commands { rules.append(rule) }
    return rules.uniqued()
  }
}
