"""A session with three questions as a web page, in headless Chromium."""

import os
import re

from selenium.webdriver import ActionChains, Keys
from selenium.webdriver.support.ui import Select

from support import PICTURES, BrowserTest, export, run

QUESTIONS = ("crash R0", "what-if equivocate", "what-if quo")


def plain(lines, *arguments):
    return run(os.environ["PBFTSCOPE"], *arguments, "--plain", "--no-journal", input="\n".join(lines) + "\n")


class LectureTest(BrowserTest):
    def setUp(self):
        super().setUp()
        self.session = PICTURES / "lecture.pbft"
        self.session.unlink(missing_ok=True)
        lines = [line for question in QUESTIONS for line in (question, "outcome", "take-back")]
        plain(lines + [f'save "{self.session}"'])

    def test_the_page_has_the_stops_that_the_reopened_session_plays(self):
        self.open(export(self.session, "lecture.html"))
        for number in (1, 2, 3):
            played = plain([f"play-answer {number}"] + [""] * 14, self.session)
            stops = re.findall(r"^# stop (\d+ of \d+): (?:Outcome: )?(.*)", played, re.MULTILINE)
            self.assertGreater(len(stops), 4)
            for index, (place, text) in enumerate(stops):
                self.assertEqual(self.find("#lesson").text, f"Question {number}, stop {place}. {text}".replace("`", ""))
                has_quorums = number > 1 and index == len(stops) - 1
                self.assertEqual("in both" in self.find("#panel").text, has_quorums)
                self.save_picture(f"lecture-{number}-{index + 1}")
                ActionChains(self.browser).send_keys(Keys.SPACE).perform()

    def test_the_menu_goes_to_a_question_whose_diagram_grows(self):
        self.open(export(self.session, "lecture.html"))
        Select(self.find("#questions")).select_by_index(2)
        self.assertIn("Question 2, stop 1", self.find("#lesson").text)
        self.assertNotIn("view-change", self.find(".diagram").text)
        ActionChains(self.browser).send_keys(Keys.PAGE_DOWN * 7).perform()
        self.assertRegex(self.find(".diagram").text, r"(?s)pre-prepare.*resend.*view-change.*new-view")

    def test_a_branch_selects_one_question(self):
        self.open(export(self.session, "one-question.html", "--branch", "main"))
        self.assertEqual([option.text for option in self.find_all("#questions option")][1:], ["1. What if: crash R0?"])
