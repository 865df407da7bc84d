/// The text placed near the start of every exported file, so that the program can recognise files
/// that it wrote.
package let exportSignature: String = "Exported by PBFTScope"
