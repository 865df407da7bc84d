"""Web pages, in headless Chromium."""

import os
import re

from selenium.webdriver import ActionChains, Keys

from support import AWKWARD, BrowserTest, export, run, sent_copies, trace

# Every arrow in every diagram that the page offers, with the names of the lines at its ends.
READ_ARROWS = """
  const select = document.querySelector("figure select");
  const arrows = [];
  for (const option of [...select.options]) {
    select.value = option.value;
    select.dispatchEvent(new Event("change"));
    const names = [...document.querySelectorAll('.diagram text[font-size="14"]')];
    const nameAt = (y) => names.find((name) => Math.abs(name.y.baseVal[0].value - 4 - y) < 12)?.textContent;
    for (const arrow of document.querySelectorAll("[data-message]")) {
      if (getComputedStyle(arrow).display === "none") continue;
      const line = arrow.querySelector("line");
      const hasHead = arrow.querySelector("path")?.getAttribute("d").endsWith("z") ?? false;
      arrows.push({
        id: Number(arrow.dataset.message), label: arrow.getAttribute("aria-label"),
        from: nameAt(line.y1.baseVal.value), to: hasHead ? nameAt(line.y2.baseVal.value) : null,
      });
    }
  }
  return arrows;
"""


class WebPageTest(BrowserTest):
    def step(self):
        return int(re.match(r"Step (\d+)", self.find("#position").text)[1])

    def press(self, *keys):
        ActionChains(self.browser).send_keys(*keys).perform()

    def test_keys_reach_the_steps_that_the_program_shows(self):
        demo = "4-equivocation"
        self.open(export(demo, f"{demo}.html"))
        self.assertEqual(self.step(), 0)

        def step_on_screen(*options):
            # A stop has no time bar, but the picture's title names the step.
            picture = run(os.environ["PBFTSCOPE"], "shot", demo, "--format", "svg", *options)
            return int(re.search(r"<title[^<]*\bstep (\d+)", picture)[1])

        for stop in (1, 2, 3, 4):
            self.press(Keys.SPACE if stop % 2 else Keys.PAGE_DOWN)
            self.assertEqual(self.step(), step_on_screen("--stop", stop))
            self.assertIn(f"Stop {stop} of", self.find("#lesson").text)
        self.press(Keys.PAGE_UP)
        start = step_on_screen("--stop", 3)
        self.assertEqual(self.step(), start)
        self.press(Keys.RIGHT * 9)
        self.assertEqual(self.step(), step_on_screen("--at", start, "--keys", "right " * 9))
        self.press(Keys.LEFT * 9)
        self.assertEqual(self.step(), start)
        self.press(Keys.END, Keys.RIGHT)
        self.assertEqual(self.step(), step_on_screen())
        self.press(Keys.HOME, Keys.LEFT)
        self.assertEqual(self.step(), 0)

    def test_the_slider_follows_the_mouse_and_the_keys(self):
        self.open(export("1-normal-case", "narrowed.html", "--from", 20, "--to", 30, "--housekeeping"))
        slider = self.find("#slider")
        ActionChains(self.browser).click(slider).perform()
        self.assertEqual(self.step(), 25)
        self.press(Keys.RIGHT)
        self.assertEqual(self.step(), 26)
        for direction, step in ((1, 30), (-1, 20)):
            ActionChains(self.browser).drag_and_drop_by_offset(slider, direction * slider.size["width"] // 2, 0).perform()
            self.assertEqual(self.step(), step)

    def test_arrows_match_the_trace(self):
        for demo in ("2-primary-crash", "4-equivocation", "13-falling-behind", "35-why-macs"):
            path = export(demo, f"{demo}-complete.html", "--housekeeping")
            copies = sent_copies(demo)
            arrivals = {event["id"]: event["step"] for event in trace(demo) if event["kind"] == "receive"}
            last = max(arrivals.values())
            for wanted in (last // 4, last // 2, last):
                with self.subTest(demo=demo, step=wanted):
                    self.open(path, f"#step-{wanted}")
                    self.assertEqual(self.step(), wanted)
                    arrows = self.browser.execute_script(READ_ARROWS)
                    sent = [number for number, event in copies.items() if event["step"] <= wanted]
                    self.assertCountEqual([arrow["id"] for arrow in arrows], sent)
                    for arrow in arrows:
                        event = copies[arrow["id"]]
                        has_arrived = arrivals.get(arrow["id"], last + 1) <= wanted
                        self.assertEqual((arrow["from"], arrow["to"]), (event["from"], event["to"] if has_arrived else None))
                        self.assertEqual(arrow["label"].split()[0], event["type"])

    def test_the_logs_show_each_replicas_own_window(self):
        self.open(export("9-checkpoints", "9-checkpoints.html"), "#stop-7")
        rows = ["".join(row.split()) for row in self.find(".logs table").text.splitlines()]
        self.assertRegex(rows[1], r"^R0★─+▼\[C✓D✓▽··\]h=2H=61of3CHECKPOINTs$")
        self.assertRegex(rows[2], r"^R1─+▼\[····\]h=4H=8$")
        # A lesson's page has no legend, but that of a run does.
        self.open(export("demos/pictures/logs.scenario", "logs.html"))
        self.press(Keys.END)
        self.assertIn("view 0", self.find(".heading").text)
        fills = [self.find(f".logs {part} .cell.executed").value_of_css_property("background-color") for part in ("table", "p")]
        self.assertEqual(fills[0], fills[1])
        self.assertNotEqual(fills[0], self.find(".logs .cell.free").value_of_css_property("background-color"))
        self.save_picture("page-logs")

    def test_a_click_shows_the_fields_and_the_verdict(self):
        self.open(export("4-equivocation", "4-equivocation.html"), "#stop-10")
        self.assertFalse(self.find("#message").is_displayed())
        ActionChains(self.browser).click(self.find("[data-message]:not(.off)")).perform()
        panel = self.find("#message").text
        for words in ("PRE-PREPARE v1 seq 3 B, from R0 to R3", "rejects the message under rule from-primary", "signed by"):
            self.assertIn(words, panel)
        self.save_picture("page-message")
        self.press(Keys.ESCAPE)
        self.assertFalse(self.find("#message").is_displayed())

    def test_an_answer_is_hidden_until_it_is_asked_for(self):
        self.open(export("4-equivocation", "4-equivocation.html"), "#stop-7")
        reason = "The backups' timers expired"
        self.assertIn("Why did the backups start a view change?", self.find("#lesson").text)
        for _ in range(2):
            self.assertNotIn(reason, self.find("body").text)
            self.assertEqual((self.find("#next-stop").text, self.find("#awaited").text), ("Show answer", ""))
            self.press(Keys.SPACE)
            self.assertIn(reason, self.find("#lesson").text)
            self.press(Keys.PAGE_UP)
        self.find(".choices button").click()
        for words in ("Stop 8 of", "Not quite. R3 just ignores", "Answer: Requests had waited too long", reason):
            self.assertIn(words, self.find("#lesson").text)

    def test_both_themes_fit_a_phone_and_a_projector(self):
        for demo in ("2-primary-crash", "32-byzantine-fault-compared"):
            path = export(demo, f"{demo}.html")
            for size in ((360, 740), (1024, 768), (1920, 1080)):
                for scheme, paper in (("light", "255, 255, 255"), ("dark", "23, 24, 27")):
                    with self.subTest(demo=demo, size=size, scheme=scheme):
                        self.open(path, "#stop-5", size, scheme)
                        self.save_picture(f"page-{demo}-{size[0]}-{scheme}")
                        self.assertIn(paper, self.find("body").value_of_css_property("background-color"))
                        widths = "return [document.documentElement, document.querySelector('main')].map((e) => e.scrollWidth)"
                        self.assertLessEqual(max(self.browser.execute_script(widths)), size[0])
                        bottom = "return document.getElementById('slider').getBoundingClientRect().bottom"
                        self.assertLessEqual(self.browser.execute_script(bottom), size[1])
        self.find("#theme").click()
        self.assertIn("255, 255, 255", self.find("body").value_of_css_property("background-color"))

    def test_text_stays_text(self):
        self.open(export(AWKWARD, "awkward.html"), "#stop-1")
        self.save_picture("page-awkward")
        self.assertIn("Stop <!-- </script><script>alert(1)</script> 停\nend", self.find("#lesson").text)
        self.find("[data-message]:not(.off)").send_keys(Keys.ENTER)
        self.assertShowsAwkwardText(self.find("body").text)
        self.press(Keys.ESCAPE, Keys.SPACE)
        self.find(".choices button").click()
        self.assertIn("Answer: <img src=x>. Reason </template> 因", self.find("#lesson").text)
        self.assertEqual(self.find_all("img"), [])
