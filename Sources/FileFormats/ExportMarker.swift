/// The text placed near the start of exported images, diagrams, recordings and web pages, so that
/// the program can recognise files that it wrote.
package let exportMarker: String = "Exported by PBFTScope"
