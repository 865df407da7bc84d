"""The README, rendered with GitHub's Markdown library and shown by Chromium on a small laptop screen."""

import time
from pathlib import Path

from support import BrowserTest, PICTURES, run

SCREEN = (1366, 768)
# The width and type of a README on a git host.
STYLE = "body { width: 830px; margin: 32px auto; font: 16px/1.5 sans-serif } img { max-width: 100% }"


class FrontPageTest(BrowserTest):
    def open_readme(self):
        page = PICTURES / "README.html"
        head = f'<!DOCTYPE html><meta charset="utf-8"><base href="{Path.cwd().as_uri()}/"><style>{STYLE}</style>'
        page.write_text(head + run("cmark-gfm", "--extension", "table", "README.md"), encoding="utf-8")
        self.open(page, size=SCREEN)
        self.opened.update(picture.get_attribute("src") for picture in self.find_all("img"))

    def test_the_first_screen_has_the_opening_sentence_and_the_whole_animation(self):
        self.open_readme()
        self.save_picture("README")
        sentence, animation = self.find("p"), self.find("img")
        self.assertIn("terminal visualiser of Practical Byzantine Fault Tolerance", sentence.text)
        self.assertLess(sentence.rect["y"], animation.rect["y"])
        self.assertGreater(animation.rect["height"], 400)
        self.assertLess(animation.rect["y"] + animation.rect["height"], SCREEN[1])

    def test_the_animation_plays(self):
        self.open_readme()
        pictures = set()
        deadline = time.monotonic() + 60
        while len(pictures) < 4 and time.monotonic() < deadline:
            pictures.add(self.find("img").screenshot_as_png)
        self.assertEqual(len(pictures), 4)
