import base64
import contextlib
import email
import http.server
import io
import json
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

import central_upload

BUNDLE = bytes(range(256))
SECRETS = {"CENTRAL_USERNAME": "name", "CENTRAL_PASSWORD": "secret"}
TOKEN = base64.b64encode(b"name:secret").decode()
CREATED = (201, "d-1")
NO_ANSWER = (None, "")
UPLOAD = "/api/v1/publisher/upload?name=inlay-1.2.3&publishingType=USER_MANAGED"
STATUS = "/api/v1/publisher/status?id=d-1"


def state(name, **fields):
    return 200, json.dumps({"deploymentId": "d-1", "deploymentState": name, **fields})


class MockPortal(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.requests.append((self.path, self.headers, self.rfile.read(int(self.headers["Content-Length"]))))
        status, text = self.server.answers.pop(0)
        if status:
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.end_headers()
            self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


class CentralUploadTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(http.server.HTTPServer(("127.0.0.1", 0), MockPortal))
        threading.Thread(target=cls.server.serve_forever, args=(0.01,)).start()
        cls.addClassCleanup(cls.server.shutdown)
        cls.bundle = Path(cls.enterClassContext(tempfile.TemporaryDirectory()), "inlay-1.2.3.zip")
        cls.bundle.write_bytes(BUNDLE)

    def upload(self, *answers, secrets=SECRETS, host="127.0.0.1"):
        self.server.answers = list(answers)
        self.server.requests = []
        with contextlib.redirect_stdout(io.StringIO()) as output:
            central_upload.main([f"http://{host}:{self.server.server_port}", str(self.bundle)], secrets, sleep=lambda _: None)
        return output.getvalue()

    def paths(self):
        return [path for path, _, _ in self.server.requests]

    def test_a_bundle_is_validated_and_never_published(self):
        self.assertIn("is VALIDATED", self.upload(CREATED, state("PENDING"), state("VALIDATING"), state("VALIDATED")))
        self.assertEqual(self.paths(), [UPLOAD, STATUS, STATUS, STATUS])
        self.assertEqual({headers["Authorization"] for _, headers, _ in self.server.requests}, {f"Bearer {TOKEN}"})
        _, headers, body = self.server.requests[0]
        [part] = email.message_from_bytes(f"Content-Type: {headers['Content-Type']}\r\n\r\n".encode() + body).get_payload()
        self.assertEqual(part.get_param("name", header="Content-Disposition"), "bundle")
        self.assertEqual(part.get_payload(decode=True), BUNDLE)

    def test_a_failed_validation_shows_the_reasons(self):
        with self.assertRaisesRegex(SystemExit, "(?s)FAILED.*Namespace is not allowed"):
            self.upload(CREATED, state("FAILED", errors={"pkg:maven/dev.inlay/inlay-bom@1.2.3": ["Namespace is not allowed"]}))

    def test_the_warnings_of_a_valid_deployment_are_shown(self):
        self.assertIn("over the monthly limit", self.upload(CREATED, state("VALIDATED", warnings=["You are over the monthly limit"])))

    def test_an_outage_during_the_validation_is_waited_for(self):
        self.assertIn("is VALIDATED", self.upload(CREATED, (502, ""), (429, ""), NO_ANSWER, (200, "<html>"), state("VALIDATED")))

    def test_a_validation_without_an_end_fails(self):
        with mock.patch.object(central_upload, "POLLS", 2), self.assertRaisesRegex(SystemExit, "has not ended"):
            self.upload(CREATED, state("VALIDATING"), state("VALIDATING"))

    def test_a_failed_upload_is_neither_repeated_nor_redirected_and_hides_the_token(self):
        cases = {(401, f"Invalid token {TOKEN}"): "401: Invalid token", (302, ""): "302", (500, TOKEN): "500", NO_ANSWER: "may have arrived"}
        for answer, message in cases.items():
            with self.subTest(message):
                with self.assertRaisesRegex(SystemExit, message) as failure:
                    self.upload(answer)
                self.assertNotIn(TOKEN, str(failure.exception))
                self.assertEqual(self.paths(), [UPLOAD])

    def test_nothing_is_sent_with_half_a_token(self):
        with self.assertRaisesRegex(SystemExit, "CENTRAL_PASSWORD is not set"):
            self.upload(secrets={**SECRETS, "CENTRAL_PASSWORD": ""})
        self.assertEqual(self.paths(), [])

    def test_only_the_address_of_the_mock_may_be_unencrypted(self):
        with self.assertRaisesRegex(SystemExit, "unencrypted"):
            self.upload(host="localhost")
        self.assertEqual(self.paths(), [])
