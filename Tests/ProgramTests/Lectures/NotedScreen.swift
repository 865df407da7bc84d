import Cells
import Evidence
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

/// The screen on which a note was written, which its stop must show again.
struct NotedScreen {
  private let model: Model

  init(_ program: HeadlessProgram) { model = program.model }

  /// What two screens must share for a note on one to be the note on the other.
  var place: String {
    let stop = model.isAtLatestStop ? model.lessonPlace.stopsReached : nil
    let selection = [model.cursor.sequence?.number, stop].map { $0.map(String.init) ?? "" }
    return "\(model.history.step) \(model.tab) \(model.replica) \(selection)"
  }

  /// Draws what lies between the frame and the caption, in the space that it had for the note.
  private func picture(of other: Model) -> String {
    let (scene, body) = (Scene(other, highlightsSelectedReplica: false), BodyLayout(Scene(model)))
    if scene.showsTitle {
      return "\(StopPicture.slide(heading: other.lesson?.scenario.title ?? "", lines: []))"
    }
    if let picture = scene.stopPicture { return "\(picture)" }
    // That tab lists the notes and branches of the session, and not those of one part.
    if other.tab == .timeline { return "the Timeline tab" }
    var buffer = CellBuffer(size: HeadlessProgram.size)
    let parts =
      OutcomeQuorums(scene.sceneOfTab, in: body.tabContent)?.partsIfShown(body)
      ?? other.tabs[other.tab].parts(scene.sceneOfTab, body)
    for part in parts { part.draw(&buffer) }
    // An audience has no keys.
    return buffer.text.replacing(#/ *press \S+ (for|to) [^\n]*/#, with: "")
  }

  func expectSame(at stop: HeadlessProgram, _ context: String) {
    let (written, shown) = (picture(of: model), picture(of: stop.model))
    let isSame = written == shown && model.world.stateHash == stop.model.world.stateHash
    #expect(isSame, "written on\n\(written)\nshown with\n\(shown)\n\(context)")
  }

  /// A web page has no tabs, but it selects a step, a diagram and a table.
  func expectSame(at stop: ExportedPage.Stop, _ context: String) {
    let (scene, body) = (Scene(model), BodyLayout(Scene(model)))
    let comment: Comment = "\(stop)\n\(context)"
    #expect(stop.milliseconds == model.world.now.microseconds / 1_000, comment)
    guard !scene.showsTitle, scene.stopPicture == nil else {
      return #expect(stop.showsOnlyTable, comment)
    }
    if OutcomeQuorums(scene.sceneOfTab, in: body.tabContent)?.isShown == true {
      return #expect(stop.tableTitle != nil, comment)
    }
    let title = model.tabs[model.tab].summary(in: scene)?.titleLines.joined().map(\.text).joined()
    #expect(stop.tableTitle == title, comment)
    // At a lesson's own stop, the lesson chooses the diagram by pointing.
    guard model.tab == .cluster || model.tab == .diagram, !scene.followsScript else { return }
    let diagram = DiagramDrawing(
      scene: scene, selectedSubject: model.tabs[DiagramTab.self].selectedSubject
    ).shownDiagram
    switch diagram.arrows.isEmpty ? nil : diagram.depictedPart {
    case .sequence(let n, let view):
      #expect(stop.diagramTitle == "Seq \(n.number) in view \(view.name)", comment)
    case .wholeRequest: #expect(stop.diagramTitle.hasSuffix("from start to end"), comment)
    case .viewChange: #expect(stop.diagramTitle.hasPrefix("Change to view"), comment)
    default: #expect(!stop.diagramTitle.hasSuffix("from start to end"), comment)
    }
  }
}

/// The parts and stops of an exported web page, as `page.js` reads them.
struct ExportedPage {
  struct Stop {
    let part: Int
    let text: String
    let milliseconds: Int
    let diagramTitle: String
    let tableTitle: String?
    let showsOnlyTable: Bool
  }

  let titles: [String]
  let stops: [Stop]

  init(_ html: String) throws {
    func list(_ value: Any?) -> [Any] { value as? [Any] ?? [] }
    func lists(_ value: Any?) -> [[Any]] { list(value).map(list) }
    func number(_ value: Any) -> Int { value as? Int ?? 0 }
    let start = try #require(html.range(of: "id=\"data\">")).upperBound
    let end = try #require(html.range(of: "</script>", range: start..<html.endIndex)).lowerBound
    let data = try #require(
      JSONSerialization.jsonObject(with: Data(html[start..<end].utf8)) as? [String: Any])
    let (runs, lines, texts) = (lists(data["runs"]), list(data["lines"]), list(data["stops"]))
    let tables = data["tables"] as? [String: [Any]] ?? [:]
    let templates = html[..<start].components(separatedBy: "<template id=\"").map { $0.prefix(300) }
    titles = runs.compactMap { $0[0] as? String }
    stops = lists(data["frames"]).enumerated().compactMap { index, frame in
      guard let stop = frame[3] as? Int else { return nil }
      let id = "diagram-\(number(frame[0]))-0-\(number(lists(frame[7])[0][0]))\""
      let template = templates.first { $0.hasPrefix(id) }
      let table = tables["\(stop)"]
      return Stop(
        part: runs.count { number($0[1]) <= index },
        text: (texts[stop] as? [String: Any])?["text"] as? String ?? "",
        milliseconds: number(frame[2]),
        diagramTitle: String(template?.firstMatch(of: #/data-title="([^"]*)/#)?.1 ?? ""),
        tableTitle: table.map {
          list($0[0]).flatMap { lists(lines[number($0)]) }.compactMap { $0[0] as? String }.joined()
        }, showsOnlyTable: table?[3] as? Bool ?? false)
    }
  }
}

extension LectureFolder {
  /// Opens a lecture, and returns the program at each stop that Space leads to.
  func stops(of name: String) throws -> [HeadlessProgram] {
    var (presenter, stops) = (try open(name), [HeadlessProgram]())
    for (index, part) in presenter.model.parts.lecture.parts.enumerated() {
      #expect(part.scenario.lessonErrors.isEmpty, "\(part.scenario.text)")
      presenter.model.returnToTab()
      presenter.command("parts play \(index + 1)")
      for _ in 0..<400 {
        let isAtTask = presenter.model.lesson?.taskStopIndex != nil
        if isAtTask || [nil, .run, .requestAndRun].contains(presenter.model.spaceJob) { break }
        presenter.type(" ")
        guard presenter.place[0] == index + 1 else { break }
        if stops.last?.place != presenter.place { stops.append(presenter) }
      }
    }
    return stops
  }

  /// Exports a lecture and a web page, and expects each note once in both, on its own screen.
  @discardableResult
  func expectStops(
    of program: inout HeadlessProgram, for written: [String: NotedScreen], as name: String = "a",
    after keys: String = ""
  ) throws -> (lecture: [HeadlessProgram], page: ExportedPage) {
    let context = "\(keys.debugDescription)\n\(try export(&program, as: name + ".pbft"))"
    let lecture = try stops(of: name + ".pbft")
    let page = try ExportedPage(export(&program, as: name + ".html"))
    #expect(page.titles == lecture.first?.titles, "\(context)")
    for (text, screen) in written.sorted(by: { $0.key < $1.key }) {
      let (inLecture, inPage) = (
        lecture.filter { $0.wordsOfStop.contains(text) },
        page.stops.filter { $0.text.contains(text) }
      )
      let counts = [inLecture.count, inPage.count]
      #expect(counts == [1, 1], "\(text)\n\(context)")
      if let stop = inLecture.first { screen.expectSame(at: stop, "\(text)\n\(context)") }
      if let stop = inPage.first { screen.expectSame(at: stop, context) }
      #expect(inLecture.first?.place[0] == inPage.first?.part, "\(text)\n\(context)")
    }
    return (lecture, page)
  }
}

extension HeadlessProgram {
  var wordsOfStop: String {
    let scene = Scene(model)
    guard scene.activeQuiz?.isRevealed == true, let stop = model.latestStopIndex else {
      return scene.narration?.text ?? ""
    }
    return model.lesson?.narrations[stop] ?? ""
  }

  var noteTexts: Set<String> { Set(model.history.branches.flatMap(\.notes).map(\.text)) }

  /// Writes a note in place of any that the screen has, and returns that screen.
  mutating func note(_ text: String) -> NotedScreen {
    let screen = NotedScreen(self)
    press(.character("\""))
    while model.prompt.typedNote?.isEmpty == false { press(.backspace) }
    _ = model.update(.paste(text))
    press(.enter)
    return screen
  }
}
