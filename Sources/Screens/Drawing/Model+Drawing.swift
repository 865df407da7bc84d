internal import Cells

extension Model {
  /// The screen component that describes the current step in words.
  var commentary: CommentaryDrawing { CommentaryDrawing(scene: Scene(self), notice: notice) }

  /// Returns a copy of the model with this screen size.
  func resized(to size: Size) -> Model {
    var model = self
    model.display.size = size
    return model
  }
}
