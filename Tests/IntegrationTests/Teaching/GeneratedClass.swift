import PBFT
import Simulation

/// A random class, as one learning management system would download its submissions.
struct GeneratedClass {
  private(set) var files: [String: String] = [:]
  /// One `student=points` for each student.
  private(set) var results: [String] = []
  private var random: SplitMix64

  static let layouts = [
    "Canvas", "Canvas anonymous", "Moodle folders", "Moodle", "Blackboard", "Brightspace folders",
    "Brightspace", "plain", "plain folders",
  ]
  private static let names = [
    "anna", "anna", "li_bo", "group1", "team_1", "team_1", "class_2026", "45", "r2d2", "张三",
    "иванов_2",
    "محمد", "müller", "김민준", "late", "anon", "o_1x_b",
  ]
  private static let fileNames = [
    "answer.txt", "2_answer.txt", "hw_02_1001_a.txt", "ответ.pbft", "my answer - 2.txt",
    "20261234_x.txt",
  ]
  private static let answers = [
    ("heal", 5), ("Anna Example\n1. heal", 5), ("heal R0<>R2", 0), ("heal R1<>*", 4), ("heel", 0),
    ("", 0),
  ]

  init(layout: String, seed: UInt64) {
    random = SplitMix64(seed)
    for id in 48_100..<48_100 + pick([5, 8, 12]) {
      let (name, (answer, points)) = (pick(Self.names), pick(Self.answers))
      var uploads = [(pick(Self.fileNames), answer)]
      if pick([true, false]) {
        uploads.append(pick([("notes.pdf", "%PDF-1.7"), ("explanation.md", "It was fun.")]))
      }
      results.append("\(add(uploads, of: name, id: id, in: layout))=\(points)")
    }
  }

  /// Adds a student's files, and returns the name under which the student must be reported.
  private mutating func add(
    _ uploads: [(String, String)], of name: String, id: Int, in layout: String
  ) -> String {
    func addFiles(_ prefix: (Int) -> String) {
      for (index, (file, text)) in uploads.enumerated() {
        files["all/" + prefix(index) + file] = text
      }
    }
    let (late, hasFolders) = (pick(["", "", "", "LATE_"]), layout.hasSuffix("folders"))
    switch layout {
    case "Canvas":
      addFiles { "\(name)_\(late)\(id)_\(id)0\($0)_" }
      return "\(name)_\(id)"
    case "Canvas anonymous":
      let student = "anon_" + pick(["kX", "Kx", "77"]) + "\(id % 1_000)"
      addFiles { "\(late)\(student)_\(id)0\($0)_" }
      return student
    case "Moodle", "Moodle folders":
      let student = "\(name.replacing("_", with: " "))_\(id)"
      addFiles { _ in "\(student)_assignsubmission_file" + (hasFolders ? "/" : "_") }
      return student
    case "Blackboard":
      let attempt = "HW_1_2_s_\(name)_\(id)_attempt_2026-04-21-06-34-13"
      addFiles { _ in attempt + "_" }
      files["all/\(attempt).txt"] = "Name: A Student (s_\(name)_\(id))\nAssignment: HW_1_2\n"
      return "s_\(name)_\(id)"
    case "Brightspace", "Brightspace folders":
      addFiles { _ in "\(id)-77 - \(name) - Apr 21, 2026 634 PM" + (hasFolders ? "/" : " - ") }
      files["all/index.html"] = "<html>"
      return "\(name)_\(id)"
    default:
      let student = pick(["hw_02_\(id)_\(name)", "\(name)_\(id)", "\(id)_\(name)"])
      if hasFolders {
        addFiles { _ in student + "/" }
      } else {
        files["all/\(student).txt"] = uploads[0].1
        for (file, text) in uploads.dropFirst() { files["all/\(student)_\(file)"] = text }
      }
      return student
    }
  }

  private mutating func pick<Value>(_ values: [Value]) -> Value {
    values[Int.random(in: values.indices, using: &random)]
  }
}
