"""Recordings, played by asciinema into a terminal emulator, and by Chromium."""

import json
import os
import shlex
from pathlib import Path

import pyte

from support import AWKWARD, AWKWARD_NOTE, AWKWARD_TITLE, BrowserTest, PICTURES, ReaderTest, export, run


class CastTest(ReaderTest):
    def play(self, path):
        """Returns the last screen; asciinema needs a terminal, which `script` provides."""
        command = f"asciinema cat {shlex.quote(str(path))}"
        environment = {**os.environ, "LC_ALL": "C.UTF-8", "ASCIINEMA_CONFIG_HOME": str(PICTURES / "asciinema")}
        output = run("script", "--quiet", "--return", "--command", command, "/dev/null", env=environment, input="")
        header = json.loads(path.read_text().splitlines()[0])
        screen = pyte.Screen(header["width"], header["height"])
        pyte.Stream(screen).feed(output)
        return [row.rstrip() for row in screen.display]

    def test_the_last_screen_is_that_of_the_program(self):
        for demo in ("1-normal-case", "2-primary-crash", "32-byzantine-fault-compared"):
            with self.subTest(demo):
                shot = run(os.environ["PBFTSCOPE"], "shot", demo, "--size", "100x30")
                self.assertEqual(self.play(export(demo, f"{demo}.cast")), [row.rstrip() for row in shot.splitlines()])

    def test_each_stop_has_a_marker_and_time_to_read_it(self):
        lines = export("4-equivocation", "4-equivocation.cast").read_text().splitlines()
        events = [json.loads(line) for line in lines[1:]]
        times = [time for time, _, _ in events]
        self.assertEqual(times, sorted(times))
        markers = [(time, label) for time, code, label in events if code == "m"]
        self.assertEqual([label.split(":")[0] for _, label in markers], [f"Stop {number}" for number in range(1, 11)])
        for time, _ in markers:
            self.assertGreaterEqual(min(later for later in times if later > time) - time, 2.5)

    def test_text_stays_text(self):
        path = export(AWKWARD, "awkward.cast", "--to", 28, "--size", "160x30")
        self.assertEqual(json.loads(path.read_text().splitlines()[0])["title"], AWKWARD_TITLE)
        screen = "\n".join(self.play(path))
        for words in (AWKWARD_NOTE.replace("\n", " "), "<script>alert(1)</script> 停 end"):
            self.assertIn(words, screen)


class AnimationTest(BrowserTest):
    def test_the_view_change_of_the_manual_is_played_from_start_to_end(self):
        path = Path("demos/pictures/animation.svg").resolve()
        run("rsvg-convert", path, "-o", PICTURES / "animation.svg.png")
        self.open(path, size=(740, 450))
        read = """
          const svg = document.documentElement;
          svg.pauseAnimations();
          svg.setCurrentTime(arguments[0] * document.querySelector("animate").getSimpleDuration());
          const rows = [...document.querySelectorAll("g[transform]")].filter((row) => getComputedStyle(row).display !== "none");
          return rows.map((row) => [row.getAttribute("transform"), row.textContent]);
        """
        for fraction, words in ((0.01, "1of4"), (0.99, "4of4")):
            rows = self.browser.execute_script(read, fraction)
            self.save_picture(f"animation-{fraction}")
            self.assertEqual(len(dict(rows)), len(rows), "two rows are shown in one place")
            self.assertIn(words, "".join(rows[0][1].split()))
