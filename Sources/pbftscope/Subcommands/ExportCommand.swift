internal import ArgumentParser
internal import Language
internal import PBFT
internal import RunExport
internal import Scenarios
internal import Screens
internal import Simulation

extension ExportFormat: ExpressibleByArgument {}
extension ExportOptions.Axis: ExpressibleByArgument {}

/// `pbftscope export FILE -o OUT`: exports a run as a figure, a web page, a sequence diagram or a
/// recording.
struct ExportCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "export",
    abstract: "Export a run for slides, a wiki or a browser.",
    discussion: """
      The extension of the output picks the format:
        .svg    The space-time diagram as a vector figure
        .html   One offline page that steps through the run or the lecture
        .mmd    A Mermaid sequence diagram (.md: the same in Markdown)
        .puml   A PlantUML sequence diagram
        .cast   A recording of the screen for asciinema
        .pbft   A lecture of a session's lesson and questions

      `--format handout` writes the students' copy of an exercise or a lecture, without solutions, speaker notes and comments.

      If a command of the scenario is impossible, the run is exported without it and the exit code is 2.

      EXAMPLES:
        pbftscope export 4-equivocation -o lesson.html
        pbftscope export 1-normal-case --seq 1 -o figure.svg
        pbftscope export task.pbft --format handout -o students.pbft
        pbftscope export --course -o site
      """)

  @Argument(
    help: "A scenario or a lecture, the name or number of a demo, or a saved session.",
    completion: .scenario,
    transform: resolveScenarioPath)
  var file: String?

  @Option(
    name: [.short, .long], help: "The file to write, or the folder for --course. Default: stdout.",
    completion: .file())
  var output: String?

  @Option(help: "The format, whatever the extension. `animation` is a recording as an SVG image.")
  var format: Format?

  @Flag(help: "Keep the hints of a handout that contain the solution.")
  var keepHints: Bool = false

  @Option(help: ArgumentHelp("Start at this step.", valueName: "step"))
  var from: Int?

  @Option(help: ArgumentHelp("End at this step.", valueName: "step"))
  var to: Int?

  @Option(
    help: ArgumentHelp("Export only the messages about this sequence number.", valueName: "n"))
  var seq: Int?

  @Option(
    help: ArgumentHelp(
      "Draw a request, such as alice/1, through its view changes as one figure.", valueName: "name")
  )
  var request: String?

  @Option(help: ArgumentHelp("Export only the messages of this view.", valueName: "v"))
  var view: String?

  @Option(help: ArgumentHelp("Export this branch of a run that has several.", valueName: "name"))
  var branch: String?

  @Flag(help: "Include STATUS messages, heartbeats and repeats that change nothing.")
  var housekeeping: Bool = false

  @Option(help: "The screen size of a recording, in columns and rows. Default: 100x30.")
  var size: String?

  @Option(help: "The horizontal axis of a figure or web page. Default: one column per phase.")
  var axis: ExportOptions.Axis?

  @Flag(help: "Write a web page for every lesson, and an index.")
  var course: Bool = false

  func run() throws {
    var options: ExportOptions = try makeOptions()
    guard !keepHints || format == .handout else {
      throw fail("--keep-hints: only a handout leaves out hints; add --format handout")
    }
    if course { return try exportCourse(options) }
    guard let file else {
      throw fail(
        "expected a scenario, a demo or a session, as in `pbftscope export 1-normal-case -o run.html`; or --course"
      )
    }
    let output: String? = output == "-" ? nil : output
    if format == .handout { return try exportHandout(of: file, to: output, options) }
    if format == nil, let output, ExportFormat.isLecture(path: output) {
      return try exportLecture(of: file, to: output, options)
    }
    guard let format = options.format ?? output.flatMap(ExportFormat.init(path:)) else {
      throw fail(
        output.map { "--output \($0): \(ExportFormat.unknownExtensionHelp)" }
          ?? "expected --output with a name such as run.html, or --format to print to stdout")
    }
    // Open the output first, so that a bad path fails before the possibly slow run.
    let outputFile: OutputFile? = try output.map {
      try OutputFile(exportingTo: $0, sparing: [file])
    }
    let loadedRun: SessionFile.LoadedRun = try SessionFile.loadOrExit(file)
    let model: Model = makeModel(loadedRun, of: file, for: format)
    if let request {
      do throws(LanguageError) {
        options.request = try ExportOptions.request(named: request, in: model.world.configuration)
      } catch { throw fail("--request \(request): \(error.message)") }
    }
    let job: ExportJob = ExportJob(
      model, as: format, name: defaultExportTitle(of: file), options: options)
    if loadedRun.lecture != nil, !job.isOfList {
      throw fail(
        "\(file): a lecture is exported whole, as .html or .pbft; for anything else, go to a part and use `:export`"
      )
    }
    try write(job, of: file, to: outputFile)
    if model.lesson?.commandErrors.isEmpty == false { throw ExitCode(2) }
  }

  private func exportLecture(of file: String, to output: String, _ options: ExportOptions) throws {
    try OutputFile.requireSafeToOverwrite(output)
    let outputFile: OutputFile = try OutputFile(output, isSession: true)
    let loadedRun: SessionFile.LoadedRun = try SessionFile.loadOrExit(file)
    var model: Model = Model(history: loadedRun.history, lesson: loadedRun.lesson)
    model.listParts(of: loadedRun)
    try write(ExportJob(lectureOf: model, to: output, options: options), of: file, to: outputFile)
  }

  func write(_ job: ExportJob, of file: String, to outputFile: OutputFile?) throws {
    let result: RunExporter.Output
    do {
      result = try job.run {
        ProgressLine.report($0)
        return true
      }
    } catch { throw fail("\(file): \(error)") }
    try write(result.text, to: outputFile)
    if let warning = result.warning {
      StandardStreams.writeMessage("pbftscope: \(file): \(warning)")
      if job.isOfList { throw ExitCode(2) }
    }
  }

  func write(_ text: String, to outputFile: OutputFile?) throws {
    guard let outputFile else { return try LineWriter.print(text: text.dropLast()) }
    outputFile.write(text)
    try outputFile.finishAndReport()
  }

  private func makeOptions() throws -> ExportOptions {
    var options: ExportOptions = ExportOptions()
    (options.format, options.firstStep, options.lastStep) = (format?.ofRun, from, to)
    (options.branch, options.screenSize, options.includesBackgroundTraffic) = (
      branch, size, housekeeping
    )
    options.axis = axis
    if let seq {
      guard seq > 0 else { throw fail("--seq \(seq): expected a sequence number from 1") }
      options.sequence = SequenceNumber(seq)
    }
    if let view {
      guard let parsedView = ExportOptions.view(named: view) else {
        throw fail(
          "--view \(view): expected a view such as 1, or 1.0 for the first view of epoch 1")
      }
      options.view = parsedView
    }
    return options
  }

  private func exportCourse(_ options: ExportOptions) throws {
    var validCourseOptions: ExportOptions = ExportOptions()
    (validCourseOptions.format, validCourseOptions.includesBackgroundTraffic) = (
      format == nil ? nil : .html, housekeeping
    )
    guard file == nil, request == nil, options == validCourseOptions else {
      throw fail(
        "--course writes every lesson as HTML; expected only --output FOLDER and --housekeeping")
    }
    guard let folder = output, !folder.isEmpty else {
      throw fail(
        "--course: expected the folder to write, as in `pbftscope export --course -o site`")
    }
    let lessonCount: Int = try CourseFolder(path: folder).write(options)
    try LineWriter.print(
      text:
        "\(lessonCount) lessons written; open \(joinPath(folder, CourseSite.indexFile).escapingControlCharacters)"
    )
  }

  /// Returns the model to export, after restoring a saved session or playing a scenario.
  private func makeModel(
    _ loadedRun: SessionFile.LoadedRun, of file: String, for format: ExportFormat
  ) -> Model {
    var model: Model = Model(history: loadedRun.history, lesson: loadedRun.lesson)
    if loadedRun.lecture != nil {
      model.listParts(of: loadedRun)
      return model
    }
    // A web page has the same parts as the lecture that is exported from the session.
    if loadedRun.session != nil, format == .html { model.listParts(of: loadedRun) }
    model.workQueue.reportStep = ProgressLine.report(step:)
    var errors: [String] = loadedRun.session == nil ? model.playWholeLesson() : []
    errors = (errors + (model.lesson?.commandErrors ?? [])).uniqued()
    StandardStreams.writeWarnings(
      loadedRun.report.lines + (model.lesson?.warnings ?? []).map(\.description) + errors,
      about: file)
    // A lesson may rewind and try alternatives, each on its own branch of the history. If the
    // format can show only one branch, select branch 0, the main run.
    if loadedRun.session == nil, !loadedRun.scenario.lessonStopLineIndices.isEmpty,
      !format.canReplayLesson
    {
      model.seek(Moment(branch: 0, step: 0))
    }
    return model
  }
}
