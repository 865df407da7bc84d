import SeedSupport
import Testing

@Suite struct `Recognising who submitted what` {
  /// Grades the files, and returns `student=points` for each result, the exit code and stderr.
  private func grade(_ files: [String: String], _ arguments: String = "all") throws
    -> (results: [String], status: Int32, notes: String)
  {
    let scratch = try ScratchDirectory()
    try scratch.createFiles(files)
    let (status, notes) = try scratch.run(
      "grade exercises/2 \(arguments) --format json -o out.json")
    let grades = (try? scratch.jsonObject(in: "out.json"))?["grades"] as? [[String: Any]] ?? []
    return (grades.map { "\($0["student"] ?? "")=\($0["points"] ?? "")" }.sorted(), status, notes)
  }

  @Test(arguments: GeneratedClass.layouts)
  func `each student of a random class gets exactly one result, with the right points`(
    layout: String
  ) throws {
    for seed in Seeds.sweep(1...4) {
      let download = GeneratedClass(layout: layout, seed: seed)
      let (results, _, notes) = try grade(download.files)
      #expect(results == download.results.sorted(), "seed \(seed): \(notes)")
      #expect(
        notes.contains("\(layout.prefix { $0 != " " }) layout: \(results.count) students"),
        "seed \(seed)")
    }
  }

  private static let attempt = "attempt_2026-04-21-06-34-13"
  private static let downloads: [(files: [String: String], results: [String])] = [
    (
      ["all/anna_answer.txt": "heal", "all/anna_report.pdf": "%PDF-1.7", "all/grades.csv": "a,b"],
      ["anna_answer=5"]
    ),
    (
      [
        "all/li_bo12_question_5_901_a.txt": "heal", "all/li_bo12_question_5_902_b.pdf": "%PDF-1.7",
        "all/roe13_question_5_903_a.txt": "heal",
      ], ["li_bo_12=5", "roe_13=5"]
    ),
    (
      ["all/hw_02_1001_kim.txt": "heal", "all/hw_02_1002_ravi.txt": "crash R0"],
      ["hw_02_1001_kim=5", "hw_02_1002_ravi=0"]
    ),
    (
      [
        "all/group1_123_456_answer.txt": "heal", "all/group1_123_457_notes.pdf": "notes",
        "all/group2_LATE_124_458_answer.txt": "heal", "all/grades.csv": "a,b",
      ],
      ["group1_123=5", "group2_124=5"]
    ),
    (
      ["all/anon_kXq3p_456_a.txt": "heal", "all/anon_kXq3p_457_b.pdf": "%PDF-1.7"], ["anon_kXq3p=5"]
    ),
    (
      [
        "all/HW 1_ann_\(attempt).txt": "Name: A Student (ann)\nAssignment: HW 1",
        "all/HW 1_ann_\(attempt)_answer.txt": "heal",
        "all/HW 1_ann_attempt_2026-04-20-23-00-00_answer.txt": "crash R0",
        "all/HW 1_bob_\(attempt).txt":
          "Name: B (bob)\nSubmission Field:\nheal\n\nComments:\ncrash R0",
        "all/HW 1_eva_\(attempt).txt": "Name: E (eva)\nAssignment: HW 1",
      ], ["ann=5", "bob=5", "eva=0"]
    ),
    (
      [
        "all/HW_bo_尝试_2026-04-21-06-34-13.txt": "名称",
        "all/HW_bo_尝试_2026-04-21-06-34-13_a.txt": "heal",
      ], ["bo=5"]
    ),
    (
      [
        "all/11-7 - Ann Lee - Sep 3, 2026 1205 PM/a.txt": "crash R0",
        "all/11-7 - Ann Lee - Sep 3, 2026 130 PM/a.txt": "heal",
        "all/12-7 - Bo Li - 30 March 2026 1305/a.txt": "heal",
        "all/12-7 - Bo Li - 4 April 2026 0900/a.txt": "crash R0",
      ], ["Ann Lee_11=5", "Bo Li_12=0"]
    ),
  ]

  @Test(arguments: downloads, ["all", "all/*"])
  func `receipts, attachments and earlier attempts get no result of their own`(
    download: (files: [String: String], results: [String]), arguments: String
  ) throws {
    let (results, _, notes) = try grade(download.files, arguments)
    #expect(results == download.results, "\(notes)")
  }

  @Test func `answers typed into Canvas or Moodle are read`() throws {
    let title = "Heal the partition: Neal"
    func canvasPage(_ answer: String) -> String {
      "<!DOCTYPE html>\n<html><head><title>\(title)</title></head>\n<body>\n<h1>\(title)</h1>\n"
        + "<div style=\"a>b\">\n  \(answer)\n</div></body></html>"
    }
    let canvas = [
      "all/neal_123_text.html": canvasPage("<p>heal</p>"), "all/ann_124_text.html": "<p>heal</p>",
      "all/bo_125_text.html": canvasPage("<p>heal R1&lt;&gt;*<br>run\n1s</p>"),
      "all/eva_126_text.html": canvasPage("<p>crash R0</p>"),
    ]
    let (results, _, notes) = try grade(canvas)
    #expect(results == ["ann_124=5", "bo_125=4", "eva_126=0", "neal_123=5"], "\(notes)")
    #expect(!notes.contains("review"))
    let moodle = [
      "all/Ann_1_assignsubmission_onlinetext/onlinetext.html": "<p>heal</p>",
      "all/Bo_2_assignsubmission_onlinetext_onlinetext.html": "<pre>run 1s\nheal</pre>",
      "all/Eva_3_assignsubmission_onlinetext/onlinetext.html": "<p>See the file.</p>",
      "all/Eva_3_assignsubmission_file/a.txt": "heal",
    ]
    #expect(try grade(moodle).results == ["Ann_1=5", "Bo_2=5", "Eva_3=5"])
  }

  @Test func `any other web page is read if the student has no text file with commands`() throws {
    let (results, _, notes) = try grade([
      "all/ann.html": "<p>heal</p>", "all/bo/a.html": "<p>heal</p>", "all/bo/b.txt": "crash R0",
      "all/eva/a.txt": "Eva", "all/eva/b.htm": "heal<br>run 1s",
      "all/fay.html": "<p>heal</p><script></script>",
    ])
    #expect(results == ["ann=5", "bo=0", "eva=5", "fay=0"], "\(notes)")
  }

  @Test(arguments: [
    ("_a.txt", "heel", true), ("_a.pdf", "%PDF-1.7", true), ("_a.txt", "crash R0", false),
    (".txt", "Name: A (ann)\nSubmission Field:\nheel\nComments:", true),
  ])
  func `the latest attempt is graded, and marked if it is no answer`(
    suffix: String, text: String, isMarked: Bool
  ) throws {
    let (results, status, notes) = try grade([
      "all/HW_ann_attempt_2026-04-20-23-00-00_a.txt": "heal",
      "all/HW_ann_\(Self.attempt)\(suffix)": text,
    ])
    #expect(results == ["ann=0"] && status == 1, "\(notes)")
    #expect(notes.hasSuffix("1 result is marked for review\n") == isMarked, "\(notes)")
  }

  @Test func `an unreadable file that could be another student's stops the grading`() throws {
    let files = [
      "all/mon_101_5001_kim.txt": "heal", "all/mon_101_5002_ravi.pdf": "%PDF-1.7",
      "all/tue_102_5003_lee.txt": "heal",
    ]
    let (results, status, notes) = try grade(files)
    #expect(results.isEmpty && status == 2 && notes.contains("ravi.pdf could be from one student"))
    #expect(try grade(files, "all --layout plain").results.contains("mon_101_5002_ravi=0"))
  }

  @Test func `students' folders can be named one by one`() throws {
    let files = ["all/anna/a.txt": "heal", "all/anna/b.pdf": "%PDF-1.7", "all/bob/a.txt": "heel"]
    #expect(try grade(files, "all/*").results == ["anna=5", "bob=0"])
    let withDraft = files.merging(["all/eva/a.txt": "heal", "all/eva/old.txt": "crash R0"]) { $1 }
    #expect(try grade(withDraft, "all/*").status == 2)
    #expect(try grade(withDraft, "all/* --layout plain").results == ["anna=5", "bob=0", "eva=5"])
  }

  @Test(arguments: [
    (["hw_2_1001_kim.txt", "hw_2_1002_ravi.txt"], "if two, add --layout plain"),
    (
      ["cs_1_1001_kim.txt", "cs_1_1002_ravi.txt", "ee_2_1003_bo.txt"], "if one, add --layout canvas"
    ),
    (["monday/anna.txt", "monday/bob.txt"], "grade that folder"),
    (
      ["Bo_1_assignsubmission_file/a.txt", "HW_ann_\(attempt)_a.txt"],
      "each download in its own folder"
    ),
    (
      ["1-7 - Bo - 01-02-2026 1305/a.txt", "1-7 - Bo - 02-01-2026 1305/a.txt"],
      "which attempt is the latest"
    ),
  ])
  func `nothing is graded if the names are ambiguous`(names: [String], advice: String) throws {
    let (results, status, notes) = try grade(
      Dictionary(uniqueKeysWithValues: names.map { ("all/" + $0, "heal") }))
    #expect(results.isEmpty && status == 2 && notes.contains(advice), "\(notes)")
  }

  @Test func `the layout option settles an ambiguous folder, and must fit its names`() throws {
    let files = ["all/hw_2_1001_kim.txt": "heal", "all/hw_2_1002_ravi.txt": ""]
    #expect(try grade(files).status == 2)
    #expect(
      try grade(files, "all --layout plain").results == ["hw_2_1001_kim=5", "hw_2_1002_ravi=0"])
    #expect(try grade(files, "all --layout canvas").results == ["hw_2=5"])
    #expect(try grade(files, "all --layout moodle").status == 2)
  }
}
