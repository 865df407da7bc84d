import Cells
import Foundation

/// A kind of colour vision: normal, or lacking one of the three kinds of cone.
enum ColourVision: CaseIterable {
  case normal, protanope, deuteranope, tritanope

  /// The matrix that maps linear RGB to the RGB perceived with this kind of vision, from Machado,
  /// Oliveira and Fernandes (2009) at severity 1.0.
  fileprivate var matrix: [[Double]] {
    switch self {
    case .normal: [[1, 0, 0], [0, 1, 0], [0, 0, 1]]
    case .protanope:
      [
        [0.152286, 1.052583, -0.204868], [0.114503, 0.786281, 0.099216],
        [-0.003882, -0.048116, 1.051998],
      ]
    case .deuteranope:
      [
        [0.367322, 0.860646, -0.227968], [0.280085, 0.672501, 0.047413],
        [-0.011820, 0.042940, 0.968881],
      ]
    case .tritanope:
      [
        [1.255528, -0.076749, -0.178779], [-0.078411, 0.930809, 0.147602],
        [0.004733, 0.691367, 0.303900],
      ]
    }
  }
}

extension RGB {
  /// The red, green and blue components, converted from sRGB to linear values between 0 and 1.
  fileprivate var linearComponents: [Double] {
    [red, green, blue].map { component in
      let value = Double(component) / 255
      return value <= 0.04045 ? value / 12.92 : pow((value + 0.055) / 1.055, 2.4)
    }
  }

  /// The relative luminance, from which contrast ratios are computed.
  var luminance: Double { zip([0.2126, 0.7152, 0.0722], linearComponents).map(*).reduce(0, +) }
}

/// A colour in CIELAB.
struct Lab {
  let lightness, a, b: Double

  init(_ lightness: Double, _ a: Double, _ b: Double) {
    (self.lightness, self.a, self.b) = (lightness, a, b)
  }

  /// Converts a colour to CIELAB as it is perceived with the given kind of colour vision.
  init(_ colour: RGB, as vision: ColourVision) {
    let perceivedRGB = vision.matrix.map { row in
      min(max(zip(row, colour.linearComponents).map(*).reduce(0, +), 0), 1)
    }
    let rgbToXYZMatrix = [
      [0.4124564, 0.3575761, 0.1804375], [0.2126729, 0.7151522, 0.0721750],
      [0.0193339, 0.1191920, 0.9503041],
    ]
    let whitePoint = [0.95047, 1, 1.08883]
    let nonlinearXYZ = zip(rgbToXYZMatrix, whitePoint).map { row, white in
      let ratioToWhite = zip(row, perceivedRGB).map(*).reduce(0, +) / white
      return ratioToWhite > 216.0 / 24389
        ? cbrt(ratioToWhite) : (24389.0 / 27 * ratioToWhite + 16) / 116
    }
    self.init(
      116 * nonlinearXYZ[1] - 16, 500 * (nonlinearXYZ[0] - nonlinearXYZ[1]),
      200 * (nonlinearXYZ[1] - nonlinearXYZ[2]))
  }

  /// Returns the perceived difference between two colours, by the CIEDE2000 formula.
  func distance(to other: Lab) -> Double {
    func radians(_ degrees: Double) -> Double { degrees * .pi / 180 }
    let meanChroma = (hypot(a, b) + hypot(other.a, other.b)) / 2
    let aAxisCorrection = 0.5 * (1 - sqrt(pow(meanChroma, 7) / (pow(meanChroma, 7) + pow(25, 7))))
    let (a1, a2) = ((1 + aAxisCorrection) * a, (1 + aAxisCorrection) * other.a)
    let (c1, c2) = (hypot(a1, b), hypot(a2, other.b))
    func hue(_ b: Double, _ a: Double) -> Double {
      let angle = a == 0 && b == 0 ? 0 : atan2(b, a) * 180 / .pi
      return angle < 0 ? angle + 360 : angle
    }
    let (h1, h2) = (hue(b, a1), hue(other.b, a2))
    let isGrey = c1 * c2 == 0
    var hueDifference = isGrey ? 0 : h2 - h1
    if hueDifference > 180 {
      hueDifference -= 360
    } else if hueDifference < -180 {
      hueDifference += 360
    }
    var meanHue = isGrey ? h1 + h2 : (h1 + h2) / 2
    if !isGrey, abs(h1 - h2) > 180 { meanHue += h1 + h2 < 360 ? 180 : -180 }
    let lightnessOffset = (lightness + other.lightness) / 2 - 50
    let correctedMeanChroma = (c1 + c2) / 2
    let hueWeight =
      1 - 0.17 * cos(radians(meanHue - 30)) + 0.24 * cos(radians(2 * meanHue))
      + 0.32 * cos(radians(3 * meanHue + 6)) - 0.20 * cos(radians(4 * meanHue - 63))
    let lightnessTerm =
      (other.lightness - lightness)
      / (1 + 0.015 * lightnessOffset * lightnessOffset
        / sqrt(20 + lightnessOffset * lightnessOffset))
    let chromaTerm = (c2 - c1) / (1 + 0.045 * correctedMeanChroma)
    let hueTerm =
      2 * sqrt(c1 * c2) * sin(radians(hueDifference) / 2)
      / (1 + 0.015 * correctedMeanChroma * hueWeight)
    let hueRotationFactor =
      -sin(radians(60 * exp(-pow((meanHue - 275) / 25, 2)))) * 2
      * sqrt(pow(correctedMeanChroma, 7) / (pow(correctedMeanChroma, 7) + pow(25, 7)))
    return sqrt(
      lightnessTerm * lightnessTerm + chromaTerm * chromaTerm + hueTerm * hueTerm
        + hueRotationFactor * chromaTerm * hueTerm)
  }
}
