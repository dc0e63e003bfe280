import contextlib
import hashlib
import io
import re
import subprocess
import tarfile
import tempfile
import unittest
import zipfile
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

import central_bundle

REPOSITORY = "https://git.example/octo/fork"
LICENSES = "<licenses><license><name>Apache License, Version 2.0</name></license></licenses>"
PARENT = "<parent><groupId>dev.inlay</groupId><artifactId>parent</artifactId><version>1.2.3</version></parent>"
NAMED = "<name>Name</name><description>Description</description>"
DEPENDENCIES = """<dependencies>
  <dependency><groupId>dev.inlay</groupId><artifactId>driver</artifactId></dependency>
  <dependency><groupId>dev.inlayed</groupId><artifactId>other</artifactId></dependency>
</dependencies>"""


def pom(content):
    return f'<project xmlns="{central_bundle.POM}">{content}</project>'


def parent_pom(content):
    return {"parent/1.2.3/parent-1.2.3.pom": pom(f"<groupId>dev.inlay</groupId><packaging>pom</packaging>{NAMED}{content}")}


DRIVER = {"driver/1.2.3/driver-1.2.3.pom": pom(PARENT + NAMED), "driver/1.2.3/driver-1.2.3.jar": "driver"}
LIBRARIES = {
    **parent_pom(LICENSES),
    **DRIVER,
    "runtime/maven-metadata.xml": "<metadata/>",
    "runtime/1.2.3/runtime-1.2.3.pom": pom(PARENT + NAMED + DEPENDENCIES),
    "runtime/1.2.3/runtime-1.2.3.pom.sha1": "of the POM as it was built",
    "runtime/1.2.3/runtime-1.2.3.jar": "classes",
    "runtime/1.2.3/runtime-1.2.3-sources.jar": "sources",
    "runtime/1.2.3/runtime-1.2.3-javadoc.jar": "pages",
}
RUNTIME = "dev/inlay/runtime/1.2.3/runtime-1.2.3"


class BundleTestCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))

    def archive(self, changes):
        """A change to None removes the file."""
        path = self.folder / "libraries.tar.gz"
        with tarfile.open(path, "w:gz") as tar:
            for name, text in {**LIBRARIES, **changes}.items():
                if text is not None:
                    member = tarfile.TarInfo(f"repository/dev/inlay/{name}")
                    member.size = len(text)
                    tar.addfile(member, io.BytesIO(text.encode()))
        return str(path)


class ContentTest(BundleTestCase):
    def files(self, changes=None, repository=REPOSITORY, tag="v1.2.3", group="dev.inlay"):
        return central_bundle.central_files(self.archive(changes or {}), repository, tag, group)

    def test_each_jar_has_sources_and_javadoc_and_a_parent_has_only_its_pom(self):
        endings = (".pom", ".jar", "-sources.jar", "-javadoc.jar")
        jars = {f"dev/inlay/{name}/1.2.3/{name}-1.2.3{ending}" for name in ("driver", "runtime") for ending in endings}
        self.assertEqual(set(self.files()), {"dev/inlay/parent/1.2.3/parent-1.2.3.pom", *jars})

    def test_only_a_missing_jar_becomes_a_placeholder(self):
        files = self.files()
        self.assertEqual([files[f"{RUNTIME}{kind}.jar"] for kind in ("", "-sources", "-javadoc")], [b"classes", b"sources", b"pages"])
        with zipfile.ZipFile(io.BytesIO(files["dev/inlay/driver/1.2.3/driver-1.2.3-sources.jar"])) as jar:
            self.assertIn(f"{REPOSITORY}/tree/v1.2.3", jar.read("README.md").decode())

    def test_each_pom_names_the_repository_and_its_owner(self):
        poms = [ElementTree.fromstring(content) for path, content in self.files().items() if path.endswith(".pom")]
        paths = ("url", "scm/url", "scm/connection", "scm/tag", "developers/developer/name", "developers/developer/url")
        self.assertEqual(
            [[project.findtext(path, namespaces={"": central_bundle.POM}) for path in paths] for project in poms],
            3 * [[REPOSITORY, f"{REPOSITORY}/tree/v1.2.3", f"scm:git:{REPOSITORY}.git", "v1.2.3", "octo", "https://git.example/octo"]],
        )

    def test_the_developers_that_a_fork_declares_are_kept_and_inherited(self):
        files = self.files(parent_pom(LICENSES + "<developers><developer><name>Team</name></developer></developers>"))
        parent = ElementTree.fromstring(files["dev/inlay/parent/1.2.3/parent-1.2.3.pom"])
        self.assertEqual([name.text for name in parent.iterfind("{*}developers/*/{*}name")], ["Team"])
        self.assertNotIn(b"developers", files[f"{RUNTIME}.pom"])

    def test_another_group_replaces_only_that_of_inlay(self):
        files = self.files(group="io.github.octo")
        self.assertEqual([path for path in files if not path.startswith("io/github/octo/")], [])
        runtime = ElementTree.fromstring(files["io/github/octo/runtime/1.2.3/runtime-1.2.3.pom"])
        self.assertEqual([group.text for group in runtime.iterfind(".//{*}groupId")], ["io.github.octo", "io.github.octo", "dev.inlayed"])

    def test_what_central_would_refuse_is_refused_before_the_upload(self):
        cases = {
            "snapshot": {"tag": "v1.2.3-SNAPSHOT"},
            "another version": {"tag": "v1.2.4"},
            "no valid address": {"repository": "git@git.example:octo/fork.git"},
            "not a group ID": {"group": "io/github"},
            "no library with Javadoc": {"changes": {"runtime/1.2.3/runtime-1.2.3-javadoc.jar": None}},
            "driver lacks .*: name, description": {"changes": {"driver/1.2.3/driver-1.2.3.pom": pom(PARENT)}},
            "lacks .*: licenses": {"changes": parent_pom("")},
            "POM of parent is missing": {"changes": {"parent/1.2.3/parent-1.2.3.pom": None}},
            "driver-1.2.3.jar is missing": {"changes": {"driver/1.2.3/driver-1.2.3.jar": None}},
        }
        for message, arguments in cases.items():
            with self.subTest(message), self.assertRaisesRegex(SystemExit, message):
                self.files(**arguments)

    def test_libraries_beyond_the_limit_are_refused(self):
        with mock.patch.object(central_bundle, "MAX_BYTES", 100), self.assertRaisesRegex(SystemExit, "too large"):
            self.files()


class SignatureTest(BundleTestCase):
    PASSPHRASE = "only for this test"

    @classmethod
    def setUpClass(cls):
        cls.home = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.addClassCleanup(subprocess.run, ["gpgconf", "--homedir", cls.home, "--kill", "gpg-agent"])
        # The default protection of a key is made to be slow.
        Path(cls.home, "gpg-agent.conf").write_text("s2k-count 65536\n")
        cls.gpg("--quick-generate-key", "Test <test@example.invalid>", "ed25519", "sign")
        cls.primary = re.search(r"^fpr:+(\w+)", cls.gpg("--with-colons", "--list-keys"), re.M)[1]
        cls.gpg("--quick-add-key", cls.primary, "ed25519", "sign")
        cls.key = cls.gpg("--armor", "--export-secret-keys")

    @classmethod
    def gpg(cls, *arguments):
        options = ["--homedir", cls.home, "--batch", "--pinentry-mode", "loopback", "--passphrase", cls.PASSPHRASE]
        return subprocess.run(["gpg", *options, *arguments], check=True, capture_output=True, text=True).stdout

    def bundle(self, key, passphrase):
        # The workflow passes an empty group if the fork has not set one.
        options = ["--repository", REPOSITORY, "--tag", "v1.2.3", "--group", ""]
        path = self.folder / "bundle.zip"
        central_bundle.main([*options, self.archive(dict.fromkeys(DRIVER)), str(path)], {"SIGNING_KEY": key, "SIGNING_PASSPHRASE": passphrase})
        return path

    def test_each_file_has_a_valid_signature_and_both_checksums(self):
        with zipfile.ZipFile(self.bundle(self.key, self.PASSPHRASE)) as bundle:
            bundle.extractall(self.folder)
            names = bundle.namelist()
        signed = ["dev/inlay/parent/1.2.3/parent-1.2.3.pom", *(RUNTIME + ending for ending in (".pom", ".jar", "-sources.jar", "-javadoc.jar"))]
        self.assertCountEqual(names, [name + ending for name in signed for ending in ("", ".asc", ".md5", ".sha1")])
        for file in (self.folder / name for name in signed):
            self.gpg("--verify", f"{file}.asc", file)
            self.assertEqual(Path(f"{file}.md5").read_text(), hashlib.md5(file.read_bytes()).hexdigest())
            self.assertEqual(Path(f"{file}.sha1").read_text(), hashlib.sha1(file.read_bytes()).hexdigest())

    def signing_key(self, key):
        with central_bundle.signer(key, self.PASSPHRASE) as sign:
            (self.folder / "file.asc").write_bytes(sign(b"content"))
        (self.folder / "file").write_bytes(b"content")
        return re.search(r"VALIDSIG (\w+)", self.gpg("--status-fd", "1", "--verify", self.folder / "file.asc", self.folder / "file"))[1]

    def test_the_primary_key_signs_although_there_is_a_subkey(self):
        self.assertEqual(self.signing_key(self.key), self.primary)

    def test_a_subkey_signs_if_the_primary_key_was_not_exported(self):
        self.assertNotEqual(self.signing_key(self.gpg("--armor", "--export-secret-subkeys")), self.primary)

    def test_a_key_that_cannot_sign_leaves_no_bundle_and_is_not_shown(self):
        cases = {
            "no key": ("", "", "SIGNING_KEY is not set"),
            "one line": (self.key.replace("\n", " "), self.PASSPHRASE, "SIGNING_KEY is not a key"),
            "public key": (self.gpg("--armor", "--export"), "", "cannot sign"),
            "wrong passphrase": (self.key, "mistyped", "cannot sign"),
        }
        for name, (key, passphrase, message) in cases.items():
            with self.subTest(name):
                with self.assertRaisesRegex(SystemExit, message) as failure:
                    self.bundle(key, passphrase)
                self.assertNotIn(self.key.splitlines()[3], str(failure.exception))
                self.assertFalse((self.folder / "bundle.zip").exists())
