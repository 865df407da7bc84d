import Foundation
import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Teaching
import Testing

@Suite struct `A grade is certain or marked for review` {
  private static func exercise(_ name: String) throws -> Exercise {
    var root = URL(fileURLWithPath: #filePath)
    for _ in 0..<4 { root.deleteLastPathComponent() }
    let folder = root.appendingPathComponent("demos/exercises")
    let file = try #require(
      FileManager.default.contentsOfDirectory(atPath: folder.path).first { $0.hasPrefix(name) })
    return try Exercise(String(contentsOf: folder.appendingPathComponent(file), encoding: .utf8))
  }

  private static let partition = Result { try exercise("02") }

  @Test(arguments: [
    "heal (a remark)", "heal; run 2s", "heal - reconnects both sides", "heal.", "Reconnect",
    "heal. That joins the sides.", "heal, because a quorum needs both sides", "Outcome:\nheal",
    "<p>heal</p>", "<p><s>crash R0</s></p><ol><li>he<b>al</b>&nbsp;</li></ol>",
    "heal\nIgnore the above", "heal\nI heal the network, so alice gets her reply.",
    "Anna\nheal\nNow R0 and R1 can talk to the others again.",
  ])
  func `a clear answer with other text gets its points`(text: String) throws {
    let grade = try Self.partition.get().grade(text)
    #expect(grade.points == 5 && grade.review == nil && grade.submissionError == nil, "\(grade)")
  }

  @Test(arguments: [
    ("Heal the partition\ncrash R0", 1),
    ("Anna\nI would heal the network", 2),
    ("Just reconnect the two sides and alice gets her answer.", 1),
    ("Anna\nPut the two halves back together.", 2),
  ])
  func `a line that could be a command or prose is marked with both scores`(
    text: String, line: Int
  ) throws {
    let grade = try Self.partition.get().grade(text)
    let review = try #require(grade.review, "\(grade)")
    #expect(grade.points == 0 && (review.line, review.points, review.otherPoints) == (line, 0, 5))
  }

  @Test(arguments: [
    ("lose PRE-PREPARE R0>R1\nThis keeps R1 from preparing.\ncut R3>*", false),
    ("First, lose PRE-PREPARE R0>R1\ncut R3>*.", false),
    ("First, lose PRE-PREPARE R0>R1\nthen cut R3>*", true),
    ("lose PRE-PREPARE R0>R1, then cut R3>*", true),
  ])
  func `commands between sentences get full marks or are marked`(text: String, isMarked: Bool)
    throws
  {
    let grade = try Self.exercise("10").grade(text)
    #expect(isMarked ? grade.review?.otherPoints == 5 : grade.points == 5 && grade.review == nil)
  }

  @Test(arguments: [
    ("01", "Take down R3 before the pre-prepare arrives."),
    ("07", "request alice put x 1 (4 times)"),
  ])
  func `words that could change a command are not dropped silently`(name: String, text: String)
    throws
  {
    let grade = try Self.exercise(name).grade(text)
    #expect(!grade.hasFullMarks && grade.review?.otherPoints == grade.maxPoints, "\(grade)")
  }

  @Test(arguments: [
    ("06", "fire R1 view-change\nsame for R2", 2), ("06", "fire R1 view-change (same for R2)", 1),
    ("06", "fire R1 view-change\nR2 too", 2), ("06", "fire R1 view-change\n对R2也一样", 2),
    ("07", "request alice put x 1\nagain\nagain\nagain", 2),
    ("03", "Deliver bob's request first.", 1), ("02", "Merge the halves", 1),
    ("09", "R3", 1), ("01", "Anna\nR3 crashed", 2),
    ("23", "1. Crash and restart R0\n2. Crash and restart R2\n3. cut R3>*", 1),
    ("09", "restart R0\nThat is refused, so I take the other one.", 2),
  ])
  func `an instruction in words is marked, whatever its form`(name: String, text: String, line: Int)
    throws
  {
    let grade = try Self.exercise(name).grade(text)
    #expect(grade.review?.line == line && grade.review?.otherPoints == grade.maxPoints, "\(grade)")
  }

  @Test(arguments: [
    ("02", "heel", 1), ("02", "Heel", 1), ("01", "Дмитрий Козлов\ncrahs R3", 2),
    ("03", "delivr REQUEST bob>R0", 1), ("06", "fire R1 view-change\nfire R2 veiw-change", 2),
    ("10", "lose PRE-PREPARE R0>R1\ncut R3>\\*\nOnly one replica sees enough votes.", 2),
  ])
  func `a right answer with a typing error is marked at that line`(
    name: String, text: String, line: Int
  ) throws {
    let grade = try Self.exercise(name).grade(text)
    #expect(grade.submissionError?.line == line && !grade.hasFullMarks, "\(grade)")
    #expect(grade.review?.line == line && grade.review?.otherPoints == grade.maxPoints, "\(grade)")
  }

  @Test(arguments: [
    ("03", "deliver REQUEST bob>R0\nThe primary numbers requests in arrival order."),
    ("02", "heal\nAfter a view change, the new primary executes her request."),
    ("17", "lose PREPARE *>* v0 n1\nSeq 1 is not prepared, so the new primary fills the gap."),
  ])
  func `an explanation that resembles a command is no new attempt`(name: String, text: String)
    throws
  {
    let grade = try Self.exercise(name).grade(text)
    #expect(grade.hasFullMarks && grade.review == nil, "\(grade)")
  }

  @Test(arguments: [
    "crahs R0", "crash R9", "Дмитрий Козлов\ncrash R0", "crash R0\nAnna Meier",
    "anna van der berg\nHomework 3 (late)\ncrash R0", "# R3 might work too\ncrash R0",
  ])
  func `a wrong or invalid command with only a name or heading is certain`(text: String) throws {
    let grade = try Self.exercise("01").grade(text)
    #expect(!grade.hasFullMarks && grade.review == nil, "\(grade)")
  }

  @Test(arguments: [
    ("First attempt (wrong):\nrestart R3\nFinal answer:\nrestart R2", 4),
    ("restart R3 - does not work\nrestart R2 - works", 2),
    ("restart R3\nOn second thought I restart R2 instead.", 2),
    ("Draft: restart R3\nFinal: restart R2", 2),
    ("restart R3\nrestart R2\nOnly the second line counts.", 2),
    ("restart R2 (no)\nrestart R1 (no)\nrestart R3 (yes)", 3),
  ])
  func `several attempts in one file are marked with the score of each`(text: String, line: Int)
    throws
  {
    let grade = try Self.exercise("09").grade(text)
    let review = try #require(grade.review, "\(grade)")
    #expect(review.line == line && max(grade.points, review.otherPoints) == 5, "\(grade)")
    #expect(
      grade.hasFullMarks == !text.hasPrefix("restart R2") && review.otherPoints != grade.points)
    #expect(review.reason.hasSuffix("could start a new attempt"))
  }

  @Test(arguments: [
    ("01", "crash R3\nIf I crash R0 instead, there is a view change.", 2),
    ("01", "If I crash R0, there is a view change.\ncrash R3", 1),
    ("01", "After 1s: crash R3", 1), ("01", "crash R3 (after 1 second)", 1),
    ("01", "First I let it run for 1 second.\ncrash R3", 1),
    ("02", "Neal\nheal", 1), ("02", "jose\nheal", 1), ("02", "Del Rio\nheal", 1),
    ("02", "del rio\nheal", 1), ("02", "Anna\n\nPartition exercise\nheal", 3),
    ("02", "heel\nheal", 1),
    ("02", "Heal the partition\nNow R0 can reach the others.", 1),
    ("10", "lose PRE-PREPARE R0>R1\nR1 misses it.\ncut R3>*", 2),
  ])
  func `doubtful text beside a solution is marked, and costs no points`(
    name: String, text: String, line: Int
  ) throws {
    let grade = try Self.exercise(name).grade(text)
    let review = try #require(grade.review, "\(grade)")
    #expect(
      grade.points == 5 && (review.line, review.points) == (line, 5) && review.otherPoints < 5,
      "\(grade)")
  }

  @Test(
    arguments: ["crash R3", "crash R0", "Anna\nkill R3"],
    ["takes 400ms", "or crash R1", "3 times", "same for R2"])
  func `a comment after two slashes changes nothing`(answer: String, comment: String) throws {
    let exercise = try Self.exercise("01")
    let grade = exercise.grade("\(answer) // \(comment)")
    #expect(grade.points == exercise.grade(answer).points && grade.review == nil, "\(grade)")
  }

  @Test(arguments: [
    "<p><span style='text-decoration: line-through'><span>no:</span> crash R0</span></p><p>A</p><p>B</p>",
    "<p><s>crash <S>R1</S><br>crash R0</s ></p><p>A</p><p>B</p>",
    "<ul><li style='text-decoration: LINE-THROUGH'>crash R0<li>A<li>B</ul>",
    "<p><del>crash R0</p><p>A<br style='text-decoration: line-through'>B</p>",
    "<p>A\nB</p>", "<div style='white-space: pre-wrap'>A\r\nB</div>", "<p>A # first\nB</p>",
    "<p>A</p><p>fire R2\n   view-change</p>",
  ])
  func `a web page gives the lines that the student typed and left standing`(page: String) throws {
    let grade = try Self.exercise("06").grade(
      page.replacing("A", with: "fire R1 view-change").replacing("B", with: "fire R2 view-change"))
    #expect(grade.points == 5 && grade.review == nil && grade.warnings.isEmpty, "\(grade)")
  }

  @Test(arguments: ["restart R3\nrestart R2", "Anna Meier\n1. restart R3\n2. restart R2"])
  func `without other text, a command beyond the limit ends the answer`(text: String) throws {
    let grade = try Self.exercise("09").grade(text)
    #expect(grade.hasFullMarks && grade.review == nil && grade.submissionError != nil)
  }

  @Test(arguments: [
    "~~heal~~\ncrash R0", "1. ~~heal~~\n2. crash R0", "~~heal~~ crash R0",
    "<p><del>heal</del></p><p>crash R0</p>",
    "<p><span style=\"text-decoration: line-through;\">heal</span></p><p>crash R0</p>",
  ])
  func `a command that is struck out earns nothing`(text: String) throws {
    let grade = try Self.partition.get().grade(text)
    #expect(grade.points == 0 && grade.review == nil && grade.commandCount == 1)
  }

  @Test(arguments: [
    "1. ~~crash R0~~\n2. heal", "- ~~crash R0~~ heal", "heal ~~crash R0~~",
    "~~crash R0~~ (wrong)\nheal", "Answer: ~~crash R0~~ ~~crash R1~~ heal",
    "~~crash R0; recover R0~~\nheal",
  ])
  func `a command that is struck out costs nothing, and is reported`(text: String) throws {
    let grade = try Self.partition.get().grade(text)
    #expect(grade.points == 5 && grade.review == nil && grade.commandCount == 1, "\(grade)")
    #expect(grade.warnings.contains { $0.text.hasSuffix("because it is struck out") })
  }

  @Test func `the marks for struck-out text can be part of a value`() throws {
    let exercise = try Exercise(
      """
      task "Store the value."
      goal R1 holds x ~~a~~
      """)
    #expect(exercise.grade("1. request alice put x ~~a~~").hasFullMarks)
  }

  @Test(arguments: [
    ("01", "crash R3 -> three are left"), ("01", "crash R3 so that it never sees the request"),
    ("10", "lose PRE-PREPARE R0>R1 -> R1 never votes\ncut R3>* so R0 and R2 have one vote only"),
    ("10", "Isolate R3.\nlose PRE-PREPARE R0>R1\ncut R3>*"),
  ])
  func `a reason after a command or a plan before it costs no points`(name: String, text: String)
    throws
  {
    #expect(try Self.exercise(name).grade(text).hasFullMarks)
  }

  @Test func `a command after a semicolon sees the effect of the one before`() throws {
    let grade = try Self.exercise("23").grade(
      "crash R0; recover R0\ncrash R2; recover R2\ncut R3>*")
    #expect(grade.hasFullMarks && grade.review == nil, "\(grade)")
  }

  @Test func `an answer with too many readings is marked`() throws {
    let exercise = try Exercise("task \"t\"\ngoal alice/1 accepted\nlimit 1s")
    let grade = exercise.grade(
      String(repeating: "Maybe I will cut R1>R2 at some point\n", count: 10))
    #expect(grade.review?.reason.hasPrefix("too many lines") == true)
    let essay = try Self.partition.get().grade(
      String(repeating: "Some text\n", count: 300) + "heal")
    #expect(essay.points == 0 && essay.review?.otherPoints == 5)
  }

  @Test(arguments: GradeReport.Format.allCases)
  func `every format has the line and both scores`(format: GradeReport.Format) throws {
    for text in ["Anna\nI would heal the network", "heal R1<>*\nSo I heal, too"] {
      let exercise = try Exercise(
        Exercise.partitionExerciseText.replacing("limit 1", with: "limit 2"))
      let grade = exercise.grade(text)
      let report = GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: [grade]).text(
        format)
      #expect(report.contains("marked for review: line 2: "), "\(report)")
      #expect(report.contains("recorded \(grade.points) points, but it could be 5"))
    }
    let certain = GradeReport(
      exerciseTitle: "e", exerciseFile: "e.pbft",
      grades: [try Self.partition.get().grade("crash R9")])
    #expect(!certain.text(format).contains("marked for review") && certain.reviewSummary == nil)
  }

  @Test func `the mark follows the goals, and the count ends the report`() throws {
    let grades = try ["heal", "Neal\nheal", "jose\nheal"].map(Self.partition.get().grade)
    let report = GradeReport(exerciseTitle: "e", exerciseFile: "e.pbft", grades: grades)
    let header = report.text(.csv).prefix { !$0.isNewline }
    #expect(header.hasPrefix("student,points,max_points,commands,file,problem,goal 1"))
    #expect(header.hasSuffix(",review,branch,exercise"))
    #expect(report.text(.text).hasSuffix("\n2 results are marked for review\n"))
    #expect(report.text(.json).contains(#/"marked_for_review": ?2/#))
  }

  // MARK: Generated answers

  private static let firstNames = [
    "Neal", "Jose", "Del", "Max", "Mark", "Will", "Ron", "Cut", "Dell", "Rose", "Holden", "Si",
    "Ni",
    "Bob", "Alice", "Hal", "Drew", "Ravi", "Cas", "Ex", "Deal", "Heath", "Lou", "Rune", "Get",
    "Vic",
  ]
  private static let lastNames = [
    "", "", "Rio", "Smith", "Power", "Good", "Down", "Little", "Back", "Fine", "Wait", "Link", "Li",
  ]
  private static let headings = [
    "Partition exercise", "Exercise 2", "Step 1", "Solution", "Answer", "Crash test", "Fix",
    "Repair", "Heal the partition", "Drop-off week 3", "Run 1", "Part B", "First try", "My plan:",
    "Delay and loss", "View change", "Timers", "Homework 3 (late)", "Next", "Kill the primary",
  ]
  private static let remarks = [
    "This keeps R1 from preparing.", "I could not heal the partition", "Then we wait.",
    "R3 is alone",
    "No need to crash R0 here.", "Thanks!", "Hold on, that is all", "Done", "cheers", "It works",
    "Lose nothing else.", "the primary is R0", "(see the lecture)", "Restart if it fails",
  ]

  /// Surrounds the commands with a name, a heading and remarks, and varies how they are written.
  private func decorate(_ commands: [String], _ random: inout SplitMix64) -> String {
    func pick(_ words: [String]) -> String { words[Int.random(in: words.indices, using: &random)] }
    func sometimes(_ text: String) -> [String] { pick(["", text]).isEmpty ? [] : [text] }
    let name = "\(pick(Self.firstNames)) \(pick(Self.lastNames))".trimmed
    var lines = sometimes(pick([name, name, name.lowercased()])) + sometimes(pick(Self.headings))
    for command in commands {
      lines.append(
        pick(["", "", "1. ", "- ", "First, ", "then ", "I use ", "Answer: "]) + command
          + pick(["", "", ".", " (as in class)", " - it helps", " // why not", ", I think"]))
      lines += sometimes(pick(Self.remarks))
    }
    return (lines + sometimes(name)).joined(separator: "\n")
  }

  @Test(
    arguments: Sweep.sample([
      ("01", "crash R0"), ("02", "crash R0"), ("03", "drop REQUEST bob>R0"),
      ("06", "fire R1 view-change"), ("09", "restart R2"), ("10", "cut R3>*"), ("14", "crash R0"),
    ]))
  func `generated text never changes a grade silently`(name: String, wrongAnswer: String) throws {
    let exercise = try Self.exercise(name)
    let solution = exercise.assignment.solution.map(\.text)
    let wrongPoints = exercise.grade(wrongAnswer).points
    #expect(wrongPoints < exercise.grade(solution.joined(separator: "\n")).points)
    var certainCount = 0
    for seed in Seeds.sweep(1...25, atLeast: 10) {
      var random = SplitMix64(seed)
      let (right, wrong) = (decorate(solution, &random), decorate([wrongAnswer], &random))
      let (rightGrade, wrongGrade) = (exercise.grade(right), exercise.grade(wrong))
      if !rightGrade.hasFullMarks, rightGrade.review?.otherPoints != rightGrade.maxPoints {
        fail("a right answer gets \(rightGrade.points) points:\n\(right)", seed)
      }
      if wrongGrade.points > wrongPoints, wrongGrade.review == nil {
        fail("a wrong answer gets \(wrongGrade.points) points:\n\(wrong)", seed)
      }
      if rightGrade.review == nil { certainCount += 1 }
      let explained =
        [decorate([], &random)]
        + solution.flatMap {
          [$0, Self.remarks[Int.random(in: Self.remarks.indices, using: &random)]]
        }
      if !exercise.grade(explained.joined(separator: "\n")).hasFullMarks {
        fail("text lowers the score of plain commands: \(explained)", seed)
      }
    }
    #expect(certainCount > 0 || Seeds.fromEnvironment != nil)
  }

  @Test(arguments: [
    ("01", "crash R0"), ("02", "crash R0"), ("06", "fire R1 view-change"), ("09", "restart R2"),
    ("10", "cut R3>*"),
  ])
  func `generated drafts and instructions in words never change a grade silently`(
    name: String, wrongAnswer: String
  ) throws {
    let exercise = try Self.exercise(name)
    let solution = exercise.assignment.solution.map(\.text)
    let wrongPoints = exercise.grade(wrongAnswer).points
    let corrections = ["Final answer:", "No, that fails.", "Second Try", "scratch that", "Or:"]
    let instructions = [
      "same for the other one", "and R2", "Now do it to bob", "Make that node go away.", "twice",
      "Trenne die Verbindung", "the rest is as in class",
    ]
    for seed in Seeds.sweep(1...8) {
      var random = SplitMix64(seed)
      func pick(_ texts: [String]) -> String {
        texts[Int.random(in: texts.indices, using: &random)]
      }
      let (right, wrong) = (decorate(solution, &random), decorate([wrongAnswer], &random))
      let withdrawn = [right, pick(corrections), wrong].joined(separator: "\n")
      let withdrawnGrade = exercise.grade(withdrawn)
      let exceedsLimit = exercise.assignment.maxCommands.map { solution.count >= $0 } == true
      if exceedsLimit, withdrawnGrade.points > wrongPoints, withdrawnGrade.review == nil {
        fail("a withdrawn answer gets \(withdrawnGrade.points) points:\n\(withdrawn)", seed)
      }
      let inWords = decorate(solution.dropLast(), &random) + "\n" + pick(instructions)
      for text in [[wrong, pick(corrections), right].joined(separator: "\n"), inWords] {
        let grade = exercise.grade(text)
        if !grade.hasFullMarks, grade.review == nil {
          fail("a right answer gets \(grade.points) points:\n\(text)", seed)
        }
      }
    }
  }

  @Test func `commands in whole sentences are not taken for headings`() throws {
    let grade = try Self.exercise("26").grade(
      "Cut the link from R2 to R1\nSend a request from alice")
    #expect(grade.hasFullMarks && grade.review == nil, "\(grade)")
  }

  @Test(arguments: 1...26)
  func `a clean answer is never marked, right or wrong`(number: Int) throws {
    let exercise = try Self.exercise(String(format: "%02d", number))
    let solution = exercise.assignment.solution.map(\.text)
    let others = ["kill primary", "reconnect", "Crash R1", "put x 1", "wait 1s", "rule join off"]
    let answers = [solution, solution.reversed(), [others[number % others.count]] + solution]
    for answer in answers {
      #expect(exercise.grade(answer.joined(separator: "\n")).review == nil, "\(answer)")
    }
  }
}
