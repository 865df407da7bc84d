package import Scenarios

/// The model's side of `reload`, which reads the open lecture or lesson again.
extension Model {
  /// The open lesson's file, or else the open lecture.
  package var pathToReload: String? { (lesson == nil ? nil : openFilePath) ?? parts.lecturePath }

  /// The part that plays and the stop in it or, after a digression, the place that it returns to.
  package var placeInLecture: PartList.Place? {
    playingPartID.map { PartList.Place($0, at: lessonPlace) } ?? parts.bookmark
  }

  /// Says that the file was read again, unless the way to the stop has something else to report.
  package mutating func confirmReload(of earlier: PartList) throws(InputRefusal) {
    try change { model throws(InputRefusal) in try model.finishJob() }
    let ownVersion: Int? = parts.entries.firstIndex {
      !$0.isFromLecture && (earlier[id: $0.id]?.isFromLecture ?? false)
    }
    if let ownVersion {
      appendNotice("the file has changed a part that you edited; yours is part \(ownVersion + 1)")
    } else if !isWorking {
      notice = notice ?? Notice("the file was read again")
    }
  }
}
