internal import Language
package import Scenarios
package import Simulation

/// The teaching aids that are active: a lesson, a quiz or the tour.
package struct TeachingAids: Sendable {
  @CopyOnWrite package internal(set) var lesson: Lesson?
  /// The entry of the list that the lesson is.
  package internal(set) var shownEntry: PartList.ShownEntry?
  @CopyOnWrite package internal(set) var writtenNotes: WrittenNotes = WrittenNotes()
  /// Whether the lesson is being exported as a part of a lecture.
  var isExportedPart: Bool = false
  /// Whether the last key was the one that quits, which a lecture needs twice.
  var hasAskedToQuit: Bool = false
  @CopyOnWrite var limitWarning: LimitWarning?
  /// The quiz in progress, if any.
  @CopyOnWrite var quizSession: QuizSession?
  /// The tour for new users.
  package internal(set) var tour: Tour?
  /// The display settings of the frame that is being exported, instead of the latest lesson stop's.
  @CopyOnWrite var exportedLessonDisplay: LessonDisplaySettings?
  /// What the frame that is being drawn has no room to highlight; nil until that is known.
  var pointedWords: [PointedWords]?
  /// The only item to highlight, while its visibility is being checked.
  @CopyOnWrite var checkedHighlight: HighlightTarget?
}
