internal import ArgumentParser
internal import Cells
internal import FileFormats
internal import Platform
internal import Screens

/// Saves screenshots to files.
enum ScreenshotFile {
  /// The file format of a screenshot, named after its file extension.
  enum Format: String, CaseIterable, ExpressibleByArgument {
    case svg, txt

    init?(path: String) {
      self.init(rawValue: URL(fileURLWithPath: path).pathExtension.lowercased())
    }
  }

  static func text(of model: Model, _ size: Size, _ format: Format) -> String {
    let screen = draw(model, size)
    switch format {
    case .txt: return screen.text + "\n"
    case .svg:
      return SVG.render(
        screen, theme: model.preferences.theme, title: model.screenshotTitle,
        description: model.screenshotDescription)
    }
  }

  /// Saves the screen as SVG and as text, and returns the names of both files.
  ///
  /// Existing files are never overwritten; a number is added to the name instead.
  static func save(_ model: Model, _ size: Size, in folder: String) throws(FileError) -> [String] {
    let extensionsAndContents = Format.allCases.map {
      (".\($0.rawValue)", text(of: model, size, $0))
    }
    do throws(FileError) {
      return try OutputFile.create(model.screenshotName, in: folder, extensionsAndContents)
    } catch {
      throw FileError("the screenshot was not saved: \(error.message)")
    }
  }
}

extension EventLoop {
  /// Saves a screenshot as SVG and text files in the current folder.
  mutating func saveScreenshot(of size: Size) {
    do throws(FileError) {
      var modelCopy = model
      modelCopy.finishHistoryScans()
      // Do not save an identical screenshot again, or holding the key down would create a flood of
      // files.
      let svg = ScreenshotFile.text(of: modelCopy, size, .svg)
      if let previousScreenshot = lastScreenshot, previousScreenshot.svg == svg,
        previousScreenshot.names.allSatisfy(FileManager.default.fileExists)
      {
        model.showNotice("already saved: \(previousScreenshot.names.joined(separator: " and "))")
        return
      }
      let names = try ScreenshotFile.save(modelCopy, size, in: ".")
      lastScreenshot = (svg, names)
      model.showNotice(
        "saved: \(names.joined(separator: " and ")), in \(FileManager.default.currentDirectoryPath)"
      )
    } catch {
      model.showFileError(error.message)
    }
  }
}
