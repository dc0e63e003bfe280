#!/usr/bin/env python3
"""Uploads a bundle of central_bundle.py to the Central Portal, and waits until the Portal has validated it.

It never publishes, because that cannot be undone. The environment has a user token in CENTRAL_USERNAME and CENTRAL_PASSWORD.
"""
import argparse
import base64
import contextlib
import http.client
import json
import os
import sys
import time
import uuid
from pathlib import Path
from urllib.parse import urlencode, urlsplit

POLL_SECONDS = 10
POLLS = 180
MAX_ANSWER_BYTES = 1 << 20


class Unavailable(Exception):
    """The Portal gave no answer, or one that may be different the next time."""


class Portal:
    def __init__(self, url, username, password):
        self.url = urlsplit(url)
        if self.url.scheme != "https" and self.url.hostname != "127.0.0.1":
            sys.exit("The token would be sent unencrypted (expected: an address with https).")
        self.token = base64.b64encode(f"{username}:{password}".encode()).decode()

    def post(self, operation, query, body=b"", content_type="application/json"):
        # Not urllib, which would follow a redirect with the token.
        kind = http.client.HTTPSConnection if self.url.scheme == "https" else http.client.HTTPConnection
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": content_type, "User-Agent": "inlay-release"}
        try:
            with contextlib.closing(kind(self.url.netloc, timeout=300)) as connection:
                connection.request("POST", f"/api/v1/publisher/{operation}?{urlencode(query)}", body, headers)
                response = connection.getresponse()
                # GitHub hides the secrets in a log, but not every encoding of them.
                text = response.read(MAX_ANSWER_BYTES).decode(errors="replace").replace(self.token, "***")
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(repr(error)) from None
        if response.status == 429 or response.status >= 500:
            raise Unavailable(f"status {response.status}: {text}")
        if response.status >= 300:
            sys.exit(f"The Portal refused the request '{operation}' with status {response.status}: {text}")
        return text

    def upload(self, bundle):
        """Returns the ID of the deployment."""
        boundary = uuid.uuid4().hex
        head = (
            f'--{boundary}\r\nContent-Disposition: form-data; name="bundle"; filename="bundle.zip"\r\n'
            "Content-Type: application/octet-stream\r\n\r\n"
        )
        body = b"".join([head.encode(), bundle.read_bytes(), f"\r\n--{boundary}--\r\n".encode()])
        query = {"name": bundle.stem, "publishingType": "USER_MANAGED"}
        return self.post("upload", query, body, f"multipart/form-data; boundary={boundary}").strip()

    def await_validation(self, deployment, sleep):
        """Returns the first status after the validation, or None if the Portal takes too long."""
        for _ in range(POLLS):
            sleep(POLL_SECONDS)
            try:
                status = json.loads(self.post("status", {"id": deployment}))
            except (Unavailable, json.JSONDecodeError) as error:
                print(f"The status is unknown: {error}", flush=True)
                continue
            if status["deploymentState"] not in ("PENDING", "VALIDATING"):
                return status
        return None


def main(arguments, environment, sleep=time.sleep):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("portal", help="the address of the Portal")
    parser.add_argument("bundle", type=Path, help="a zip file, whose name becomes that of the deployment")
    options = parser.parse_args(arguments)
    for name in ("CENTRAL_USERNAME", "CENTRAL_PASSWORD"):
        if not environment.get(name):
            sys.exit(f"{name} is not set.")
    portal = Portal(options.portal, environment["CENTRAL_USERNAME"].strip(), environment["CENTRAL_PASSWORD"].strip())
    page = f"{options.portal.rstrip('/')}/publishing/deployments"
    try:
        deployment = portal.upload(options.bundle)
    except Unavailable as error:
        sys.exit(f"The upload failed: {error}\nThe bundle may have arrived, so look at {page} before you run this job again.")
    print(f"Uploaded as the deployment {deployment}.", flush=True)
    status = portal.await_validation(deployment, sleep)
    if status is None:
        sys.exit(f"The validation has not ended after {POLLS * POLL_SECONDS // 60} minutes. Follow it at {page}")
    for warning in status.get("warnings") or []:
        print(f"The Portal warns: {warning}", flush=True)
    state = status["deploymentState"]
    # The owner may have been quicker than the last request.
    if state not in ("VALIDATED", "PUBLISHING", "PUBLISHED"):
        sys.exit(f"The deployment is {state}:\n{json.dumps(status.get('errors'), indent=2)}")
    print(f"The deployment is {state}. Only its owner publishes or drops it, at {page}")


if __name__ == "__main__":
    main(sys.argv[1:], os.environ)
