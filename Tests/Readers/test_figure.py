"""SVG figures, read by rsvg-convert and an XML parser."""

from xml.etree import ElementTree

from PIL import Image

from support import AWKWARD, ReaderTest, export, run

SVG = "{http://www.w3.org/2000/svg}"


class FigureTest(ReaderTest):
    def render(self, path):
        picture = path.with_suffix(".svg.png")
        run("rsvg-convert", path, "-o", picture)
        return Image.open(picture).convert("L")

    def test_every_arrow_can_be_seen_in_greyscale(self):
        for demo in ("2-primary-crash", "4-equivocation", "30-leader-crash-compared", "36-tentative-execution"):
            with self.subTest(demo):
                path = export(demo, f"{demo}.svg", "--branch", "main")
                picture = self.render(path)
                root = ElementTree.parse(path).getroot()
                self.assertEqual(picture.size, (int(root.get("width")), int(root.get("height"))))
                starts = list(self.arrow_starts(root, 0, 0))
                self.assertGreater(len(starts), 20)
                for x, y, is_faint in starts:
                    darkest, _ = picture.crop((x - 2, y - 2, x + 3, y + 3)).getextrema()
                    # An unused VIEW-CHANGE is lighter on purpose, but must still print.
                    self.assertLess(darkest, 205 if is_faint else 170, (x, y))

    def arrow_starts(self, element, x, y):
        """A point on each arrow, a fifth of the way along, in the pixels of the picture, and whether it is faint."""
        if element.get("transform"):
            dx, dy = map(float, element.get("transform")[len("translate("):-1].split())
            x, y = x + dx, y + dy
        if element.get("data-message"):
            x1, y1, x2, y2 = (float(element[0].get(name)) for name in ("x1", "y1", "x2", "y2"))
            yield round(x + x1 + (x2 - x1) / 5), round(y + y1 + (y2 - y1) / 5), "opacity" in element.attrib
        for child in element:
            yield from self.arrow_starts(child, x, y)

    def test_text_stays_text(self):
        path = export(AWKWARD, "awkward.svg")
        self.render(path)
        self.assertShowsAwkwardText("".join(text.text for text in ElementTree.parse(path).iter(SVG + "text")))
