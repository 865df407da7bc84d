"""Sequence diagrams, read by mermaid.js in Chromium and by PlantUML."""

import os
import re
import subprocess
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

from PIL import Image

from support import AWKWARD, PICTURES, BrowserTest, ReaderTest, export, run, sent_copies, trace

DEMOS = ("2-primary-crash", "4-equivocation", "30-leader-crash-compared", "36-tentative-execution")
LONG_DEMO = "29-checkpoint-interval-100"

RENDER = """
  const [source, done] = arguments;
  mermaid.initialize({startOnLoad: false});
  mermaid.render("diagram", source).then(({svg}) => {
    document.body.innerHTML = svg;
    done(null);
  }, (error) => done(String(error)));
"""


def suggested_range(source, name):
    """The options that the program suggests when it refuses a run as too large."""
    result = subprocess.run([os.environ["PBFTSCOPE"], "export", source, "-o", PICTURES / name], capture_output=True, text=True)
    assert result.returncode == 2, result.stderr
    return re.search(r"--from \d+ --to \d+", result.stderr)[0].split()


class MermaidTest(BrowserTest):
    def render(self, path):
        """Returns the labels of the arrows."""
        page = PICTURES / "mermaid.html"
        library = Path(os.environ["MERMAID_JS"]).resolve().as_uri()
        page.write_text(f'<!DOCTYPE html><meta charset="utf-8"><script src="{library}"></script><body>')
        self.opened.add(library)
        self.open(page, size=(1280, 1800))
        self.assertIsNone(self.browser.execute_async_script(RENDER, path.read_text()))
        self.save_picture(path.name)
        self.assertNotIn("Maximum text size", self.find("svg").text)
        return self.browser.execute_script("return [...document.querySelectorAll('.messageText')].map((e) => e.textContent)")

    def arrow_count(self):
        return len(self.find_all(".messageLine0, .messageLine1"))

    def test_demos_are_drawn(self):
        for demo in DEMOS:
            with self.subTest(demo):
                path = export(demo, f"{demo}.mmd", "--branch", "main")
                self.render(path)
                self.assertGreater(self.arrow_count(), 20)
                self.assertEqual(self.arrow_count(), len(re.findall(r"(?m)^  \w+--?(?:>>|x|\))\w+: ", path.read_text())))

    def test_arrows_match_the_trace(self):
        copies = sent_copies("2-primary-crash")
        labels = self.render(export("2-primary-crash", "complete.mmd", "--housekeeping"))
        self.assertEqual(self.arrow_count(), len(copies))
        kinds = Counter(event["type"] for event in copies.values())
        self.assertEqual(Counter(label.split()[0] for label in labels if label.split()[0] in kinds), kinds)

    def test_the_range_suggested_for_a_long_run_is_within_the_limit(self):
        self.render(export(LONG_DEMO, "long.mmd", *suggested_range(LONG_DEMO, "long.mmd")))
        self.assertGreater(self.arrow_count(), 700)

    def test_text_stays_text(self):
        self.render(export(AWKWARD, "awkward.mmd"))
        texts = "return [...document.querySelectorAll('text')].map((e) => e.textContent).join('')"
        self.assertShowsAwkwardText(self.browser.execute_script(texts))


class PlantUMLTest(ReaderTest):
    def render(self, *paths):
        """Returns the text in the first diagram."""
        headless = {**os.environ, "JAVA_TOOL_OPTIONS": "-Djava.awt.headless=true"}
        for kind in ("png", "svg"):
            run("plantuml", f"-t{kind}", "-failfast2", "-o", PICTURES / "plantuml", *paths, env=headless)
        texts = []
        for path in paths:
            drawn = PICTURES / "plantuml" / path.name
            root = ElementTree.parse(drawn.with_suffix(".svg")).getroot()
            texts.append("".join(text.text or "" for text in root.iter("{http://www.w3.org/2000/svg}text")))
            self.assertNotIn("error", texts[-1].lower(), path)
            with Image.open(drawn.with_suffix(".png")) as picture:
                # PlantUML cuts a picture off at 4096 pixels, so each side must be shorter.
                self.assertLess(max(picture.size), 4096, path)
        return texts[0]

    def test_demos_are_drawn(self):
        text = self.render(*(export(demo, f"{demo}.puml", "--branch", "main") for demo in DEMOS))
        for words in ("PRE-PREPARE v0 seq 3 C", "R0 crashes", "NEW-VIEW v1"):
            self.assertIn(words, text)

    def test_long_and_wide_runs_are_not_cut_off(self):
        wide = PICTURES / "wide.pbft"
        wide.write_text('world n=16 clients=4\ncrash R0\nrequest alice "put x 1"\nrun until view 1 at all correct\n')
        self.render(
            export(LONG_DEMO, "long.puml", *suggested_range(LONG_DEMO, "long.puml")),
            export(wide, "wide.puml", "--from", trace(wide)[-1]["step"] - 60))

    def test_text_stays_text(self):
        self.assertShowsAwkwardText(self.render(export(AWKWARD, "awkward.puml")))
