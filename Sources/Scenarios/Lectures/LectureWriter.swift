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

  private let reader: LectureReader
  private let path: String

  /// `path` is the absolute path of the file to write, beside which `reader` looks for named parts.
  package init(to path: String, checkingWith reader: LectureReader) {
    self.reader = reader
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
      do throws(LectureError) { blocks.append(try text(of: entry)) } catch {
        omissions.append("part \(index + 1), \(quoted(entry.part.title)), is left out: \(error)")
      }
    }
    guard !blocks.isEmpty else {
      throw LectureError(
        omissions.first ?? "there is nothing to export; open a lesson, or ask for an outcome")
    }
    let heading: [String] =
      ["title \(quoted(list.lecture.title))"] + list.lecture.metadata.textLines
    let text: String = ([heading.joined(separator: "\n")] + blocks).joined(separator: "\n\n")
    return Output(text: text + "\n", partCount: blocks.count, omissions: omissions)
  }

  private func text(of entry: PartList.Entry) throws(LectureError) -> String {
    let exact: String = reference(to: entry.part) ?? Self.textInPlace(entry.part.scenario)
    let outcome: ReachedOutcome? = try replay(exact)
    guard let verdict = entry.verdict else { return exact }
    guard let outcome, outcome.verdict == verdict else {
      throw LectureError("its replay has another outcome")
    }
    let shorter: String = Self.textInPlace(entry.part.scenario.withoutShortWaits)
    let isEquivalent: Bool =
      shorter == exact || (try? replay(shorter))?.caption() == outcome.caption()
    return isEquivalent ? shorter : exact
  }

  /// Returns a line that names the part; nil if no name gives the same scenario from the new file.
  private func reference(to part: Lecture.Part) -> String? {
    let folder: Substring = path[...(path.lastIndex(of: "/") ?? path.startIndex)]
    let name: String
    switch part.source {
    case .builtIn(let builtIn): name = builtIn
    case .file(let file) where file.hasPrefix(folder): name = String(file.dropFirst(folder.count))
    case .file, nil: return nil
    }
    return [nil, part.title].map { LectureFile.partLine(name: name, title: $0) }.first {
      (try? read($0))?.text == part.scenario.text
    }
  }

  private static func textInPlace(_ scenario: Scenario) -> String {
    var lines: [String] = [LectureFile.partLine(name: nil, title: Lecture.Part(scenario).title)]
    lines += scenario.metadata.textLines
    let cluster: Configuration = scenario.configuration
    if scenario.otherProtocols.isEmpty {
      lines.append(
        cluster == Configuration() ? "world n=4" : PromptCommand.file(.world(cluster)).text)
    } else {
      let protocols: [ReplicationProtocol] = [cluster.settings.protocol] + scenario.otherProtocols
      lines += [
        "compare " + protocols.map(\.rawValue).joined(separator: " "), "world " + cluster.text,
      ]
    }
    return (lines + scenario.statements.map(\.text)).joined(separator: "\n")
  }

  private func read(_ text: String) throws(LectureError) -> Scenario {
    let file = LectureReader.File(path: "its text", source: .file(path: path), text: text)
    return try reader.read(file).parts[0].scenario
  }

  /// Plays the text of one part, and returns its last outcome.
  private func replay(_ text: String) throws(LectureError) -> ReachedOutcome? {
    var player: ScenarioPlayer = ScenarioPlayer(try read(text))
    do throws(LanguageError) { try player.play() } catch { throw LectureError(error.message) }
    if let failed = player.outcomes.first(where: { !$0.passed }) {
      throw LectureError("`\(failed.text)`: \(failed.failure ?? "")")
    }
    return player.reachedOutcomes.max { $0.key < $1.key }?.value
  }
}

extension Scenario {
  /// The scenario without the milliseconds that pass with each undo.
  var withoutShortWaits: Scenario {
    var copy: Scenario = self
    copy.lines.removeAll {
      if case .command(.run(let time)) = $0.statement { time < .milliseconds(50) } else { false }
    }
    return copy
  }
}
