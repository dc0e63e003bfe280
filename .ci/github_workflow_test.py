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

    def test_only_a_job_without_the_build_has_secrets_and_it_does_nothing_without_them(self):
        jobs = re.split(r"^  (?=\w+:$)", (ROOT / ".github/workflows/release.yml").read_text(), flags=re.M)
        [job] = [job for job in jobs if re.search(r"\bsecrets[.:]\s?\w", job)]
        self.assertEqual(re.findall(r"\.ci/\S+|mvnw?\b", job), [".ci/central_bundle.py", ".ci/central_upload.py"])
        self.assertEqual(set(re.findall(r"^      - (.+)", job, re.M)), {"if: env.HAS_SECRETS == 'true'"})
