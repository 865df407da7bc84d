/// One reading of a file name in a Canvas download, as built by Canvas's `lib/content_zipper.rb`.
///
/// A name is `NAME_[LATE_]USER_UPLOAD`, or `[LATE_]anon_ID_UPLOAD` with anonymous grading. UPLOAD is
/// `NUMBER_FILE`, `text.html` or `link.html`. A group has its own name and one member's user ID.
struct CanvasName: Hashable {
  private let name: String
  private let userID: String
  private let uploadID: String
  private let isDistinctive: Bool

  /// Reads the names of a whole download, because one name alone can have several readings.
  static func uploads(_ entries: [SubmittedFile]) -> [Upload?] {
    var readings: [[CanvasName]] = entries.map {
      $0.kind == .file ? Self.readings(of: $0.name) : []
    }
    // An upload occurs once, so `week_10_2024_anna` and `week_10_2024_bob` are not from Canvas.
    let counts: [CanvasName: Int] = Dictionary(
      readings.joined().map { ($0, 1) }, uniquingKeysWith: +)
    readings = readings.map { $0.filter { counts[$0] == 1 } }
    let certain: [CanvasName] = readings.filter { $0.count == 1 }.map { $0[0] }
    let certainStudents: Set<String> = Set(certain.map(\.student))
    let example: CanvasName? = certain.first { $0.uploadID.isDigits }
    let chosen: [CanvasName?] = readings.map { candidates in
      candidates.first { certainStudents.contains($0.student) }
        ?? candidates.min { $0.distance(from: example) < $1.distance(from: example) }
    }
    // A user has one name, so `anna_2026_10_hw` and `bob_2026_11_hw` are not from Canvas either.
    let namesByUser: [String: Set<String>] = Dictionary(
      grouping: chosen.compactMap(\.self), by: \.userID
    )
    .mapValues { Set($0.map(\.name)) }
    return zip(chosen, entries).map { reading, entry in
      guard let reading, namesByUser[reading.userID]?.count == 1 else { return nil }
      return Upload(
        student: reading.student, isDistinctive: reading.isDistinctive,
        originalStem: entry.stem.firstRange(of: "_\(reading.userID)_\(reading.uploadID)_").map {
          entry.stem[$0.upperBound...].lowercased()
        })
    }
  }

  private var student: String { "\(name)_\(userID)" }

  /// Returns the possible readings: in `team_1_12_345_a.txt`, the user could be 1 or 12.
  private static func readings(of fileName: String) -> [CanvasName] {
    let fields: [String] = fileName.underscoreFields
    if let reading = CanvasName(ofQuiz: fields) { return [reading] }
    let anonymous: [String] = Array(fields.drop { $0 == "LATE" })
    if anonymous.count > 2, anonymous[0] == "anon", anonymous[1].utf8.count == 5,
      let reading = CanvasName(anonymous, userAt: 1, isAnonymous: true)
    {
      return [reading]
    }
    // Canvas removes the underscores around a number inside a name, but not at its end.
    guard let firstNumber = fields.indices.dropFirst().first(where: { fields[$0].isDigits }),
      firstNumber + 1 < fields.count
    else { return [] }
    let nextNumber: Int = firstNumber + (isLateMarker(fields[firstNumber + 1]) ? 2 : 1)
    return (isLateMarker(fields[firstNumber - 1]) ? [firstNumber] : [firstNumber, nextNumber])
      .compactMap { CanvasName(fields, userAt: $0, isAnonymous: false) }
  }

  private init?(_ fields: [String], userAt index: Int, isAnonymous: Bool) {
    guard index + 1 < fields.count, isAnonymous || Self.isID(fields[index]) else { return nil }
    (userID, uploadID) = (fields[index], fields[index + 1])
    let isTyped: Bool = uploadID == "text.html" || uploadID == "link.html"
    guard isTyped || (Self.isID(uploadID) && index + 2 < fields.count) else { return nil }
    let isLate: Bool = index > 1 && Self.isLateMarker(fields[index - 1])
    name = fields[..<(isLate ? index - 1 : index)].joined(separator: "_")
    isDistinctive = isAnonymous || isTyped || fields[index - 1] == "LATE"
  }

  /// Reads `NAMEUSER_question_ID_NUMBER_FILE`, as built by Canvas's `quiz_submission_zipper.rb`.
  private init?(ofQuiz fields: [String]) {
    guard let index = fields.dropLast(3).firstIndex(of: "question"),
      fields[index + 1...index + 2].allSatisfy(Self.isID),
      !fields[..<index].dropLast().contains(where: \.isDigits)
    else { return nil }
    let prefix: String = fields[..<index].joined(separator: "_")
    userID = String(prefix.reversed().prefix(while: \.isNumber).reversed())
    guard Self.isID(userID) else { return nil }
    (name, uploadID, isDistinctive) = (
      String(prefix.dropLast(userID.count)), fields[index + 2], false
    )
  }

  /// Returns how unlikely the reading is, given that the IDs of one download have similar lengths.
  ///
  /// Without an example, a number of one or two digits is more probably part of a group's name.
  private func distance(from example: CanvasName?) -> Int {
    guard uploadID.isDigits else { return -1 }
    guard let example else { return userID.count <= 2 ? 1 : 0 }
    return abs(userID.count - example.userID.count) + abs(uploadID.count - example.uploadID.count)
  }

  private static func isID(_ field: String) -> Bool { field.isDigits && field.first != "0" }

  /// Older versions of Canvas write the marker in lower case.
  private static func isLateMarker(_ field: String) -> Bool { field == "LATE" || field == "late" }
}
