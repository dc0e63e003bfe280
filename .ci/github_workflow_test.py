import json
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent


class GithubWorkflowTest(unittest.TestCase):
    def test_the_workflow_runs_every_step(self):
        steps = re.search(r"^all_steps=\((.+)\)", (ROOT / ".ci/run").read_text(), re.M)[1].split()
        workflow = (ROOT / ".github/workflows/ci.yml").read_text()
        matrix = json.loads(re.search(r"&& '(\[.+?])'", workflow)[1]) + re.findall(r"- steps: (.+)", workflow)
        self.assertEqual(set(" ".join(matrix).split()), set(steps))
