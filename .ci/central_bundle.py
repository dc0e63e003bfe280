#!/usr/bin/env python3
"""Turns the libraries of .ci/release into a signed bundle for Maven Central. It runs no Maven and uses no network.

The environment has the armored private key in SIGNING_KEY, and its passphrase, if it has one, in SIGNING_PASSPHRASE.
"""
import argparse
import contextlib
import hashlib
import io
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import zipfile
from pathlib import Path
from xml.etree import ElementTree

GROUP = "dev.inlay"
POM = "http://maven.apache.org/POM/4.0.0"
# The Central Portal's limit for a bundle.
MAX_BYTES = 1_000_000_000
# Leaves out Maven's metadata and checksums: Central makes its own metadata, and the POMs change.
LIBRARY_FILE = re.compile(rf"repository/{GROUP.replace('.', '/')}/(?P<artifact>\w[\w.-]*)/(?P<version>\d[\w.-]*)/(?P<name>[\w.-]+\.(pom|jar))")

ElementTree.register_namespace("", POM)


def read_libraries(archive, version):
    """Returns the files of each artifact, by name. Nothing is unpacked, so what the build wrote cannot replace a file beside the key."""
    libraries = {}
    size = 0
    with tarfile.open(archive) as tar:
        for member in tar:
            file = LIBRARY_FILE.fullmatch(member.name)
            if not file or not member.isfile():
                continue
            if file["version"] != version:
                sys.exit(f"{member.name} has another version (expected: {version}).")
            size += member.size
            if size > MAX_BYTES:
                sys.exit(f"The libraries are too large for the Central Portal (expected: at most {MAX_BYTES} bytes).")
            libraries.setdefault(file["artifact"], {})[file["name"]] = tar.extractfile(member).read()
    if not any(name.endswith("-javadoc.jar") for files in libraries.values() for name in files):
        sys.exit(f"{archive} has no library with Javadoc (expected: the folder 'repository' of a build with -Pjavadoc).")
    return libraries


def element(name, content):
    """The content is a text, or the content of each child by its name."""
    result = ElementTree.Element(f"{{{POM}}}{name}")
    if isinstance(content, str):
        result.text = content
    else:
        result.extend(element(*child) for child in content.items())
    return result


def origin(repository, tag):
    """Returns what Central wants to know about the origin of a library, all of it from the address of the repository."""
    owner_url = repository.rpartition("/")[0]
    owner = owner_url.rpartition("/")[2]
    connection = f"scm:git:{repository}.git"
    return {
        "url": repository,
        "developers": {"developer": {"id": owner, "name": owner, "url": owner_url}},
        "scm": {"connection": connection, "developerConnection": connection, "tag": tag, "url": f"{repository}/tree/{tag}"},
    }


def lineage(artifact, poms):
    """Yields the POM of the artifact and those of its parents."""
    while artifact:
        if artifact not in poms:
            sys.exit(f"The POM of {artifact} is missing.")
        yield poms[artifact]
        artifact = poms[artifact].findtext("{*}parent/{*}artifactId")


def complete_pom(artifact, poms, additions, group):
    own, *parents = lineage(artifact, poms)

    def is_declared(name):
        return any(pom.find(f"{{*}}{name}") is not None for pom in (own, *parents))

    missing = [name for name in ("name", "description") if not own.findtext(f"{{*}}{name}")]
    missing += [] if is_declared("licenses") else ["licenses"]
    if missing:
        sys.exit(f"The POM of {artifact} lacks what Central requires: {', '.join(missing)}.")
    pom = ElementTree.fromstring(ElementTree.tostring(own))
    # Into each POM, because Maven appends the name of the module to an inherited address.
    pom.extend(element(name, content) for name, content in additions.items() if not is_declared(name))
    for group_id in pom.iterfind(".//{*}groupId"):
        if group_id.text == GROUP:
            group_id.text = group
    ElementTree.indent(pom)
    return ElementTree.tostring(pom, encoding="UTF-8", xml_declaration=True) + b"\n"


def placeholder(text):
    jar = io.BytesIO()
    with zipfile.ZipFile(jar, "w") as entries:
        entries.writestr(zipfile.ZipInfo("README.md"), text)
    return jar.getvalue()


def central_files(archive, repository, tag, group):
    """Returns the files to sign, by their path in the bundle."""
    version = tag.removeprefix("v")
    if version.endswith("SNAPSHOT"):
        sys.exit(f"Central does not release a snapshot (expected: a tag such as v1.2.3, not {tag}).")
    if not re.fullmatch(r"https://[\w.-]+(/[\w.-]+){2}", repository) or repository.endswith(".git"):
        sys.exit("The repository has no valid address (expected: https://HOST/OWNER/NAME, without .git).")
    if not re.fullmatch(r"[\w-]+(\.[\w-]+)+", group, re.ASCII):
        sys.exit(f"'{group}' is not a group ID (expected: a name such as io.github.OWNER).")
    libraries = read_libraries(archive, version)
    poms = {
        artifact: ElementTree.fromstring(files[name])
        for artifact, files in libraries.items()
        if (name := f"{artifact}-{version}.pom") in files
    }
    result = {}
    for artifact, files in sorted(libraries.items()):
        stem = f"{artifact}-{version}"
        files[f"{stem}.pom"] = complete_pom(artifact, poms, origin(repository, tag), group)
        if poms[artifact].findtext("{*}packaging") != "pom":
            if f"{stem}.jar" not in files:
                sys.exit(f"{stem}.jar is missing.")
            # Central requires both even of a module without sources or without a public API, and accepts a placeholder.
            for kind in ("sources", "javadoc"):
                if (name := f"{stem}-{kind}.jar") not in files:
                    print(f"{name} is a placeholder.")
                    files[name] = placeholder(f"{artifact} has no {kind} of its own. See {repository}/tree/{tag}\n")
        result.update({f"{group.replace('.', '/')}/{artifact}/{version}/{name}": content for name, content in sorted(files.items())})
    return result


def primary_key_options(listing):
    """Central asks for signatures by the primary key, but gpg prefers a subkey. Empty if only a subkey can sign: the Portal then decides."""
    for fields in (line.split(":") for line in listing.splitlines()):
        # The key ID, the capabilities, and a mark for a key whose private part is absent.
        if fields[0] == "sec" and "s" in fields[11] and fields[14] != "#":
            return ["--local-user", f"{fields[4]}!"]
    return []


@contextlib.contextmanager
def signer(key, passphrase):
    """Yields a function that returns the signature of some bytes. The key is in a temporary keyring only."""
    with tempfile.TemporaryDirectory() as home:
        passphrase_file = Path(home, "passphrase")
        passphrase_file.write_text(passphrase, encoding="utf-8")

        def gpg(failure, content, *arguments):
            options = ["--homedir", home, "--batch", "--pinentry-mode", "loopback", "--passphrase-file", passphrase_file]
            process = subprocess.run(["gpg", *options, *arguments], input=content, capture_output=True)
            if process.returncode:
                # About a damaged key, gpg quotes lines of that key.
                sys.exit(failure if "--import" in arguments else f"{failure}\n{process.stderr.decode(errors='replace')}")
            return process.stdout

        try:
            gpg("SIGNING_KEY is not a key (expected: the output of gpg --armor --export-secret-keys).", key.encode(), "--import")
            failure = "gpg cannot sign (expected: a private key that has not expired in SIGNING_KEY, and its passphrase in SIGNING_PASSPHRASE)."
            key_options = primary_key_options(gpg(failure, b"", "--with-colons", "--list-secret-keys").decode(errors="replace"))
            yield lambda content: gpg(failure, content, *key_options, "--armor", "--detach-sign")
        finally:
            subprocess.run(["gpgconf", "--homedir", home, "--kill", "gpg-agent"])


def main(arguments, environment):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--repository", required=True, help="the address of the fork, as https://HOST/OWNER/NAME")
    parser.add_argument("--tag", required=True, help="such as v1.2.3")
    parser.add_argument("--group", help=f"the group ID on Central, if not {GROUP}")
    parser.add_argument("libraries", help="inlay-libraries-VERSION.tar.gz")
    parser.add_argument("bundle", help="the zip file to write")
    options = parser.parse_args(arguments)
    if not environment.get("SIGNING_KEY"):
        sys.exit("SIGNING_KEY is not set.")
    files = central_files(options.libraries, options.repository, options.tag, options.group or GROUP)
    with signer(environment["SIGNING_KEY"], environment.get("SIGNING_PASSPHRASE", "")) as sign:
        signatures = {path: sign(content) for path, content in files.items()}
    with zipfile.ZipFile(options.bundle, "w", zipfile.ZIP_DEFLATED) as bundle:
        for path, content in files.items():
            bundle.writestr(path, content)
            bundle.writestr(f"{path}.asc", signatures[path])
            for algorithm in ("md5", "sha1"):
                bundle.writestr(f"{path}.{algorithm}", hashlib.new(algorithm, content).hexdigest())
        count = len(bundle.namelist())
    print(f"{options.bundle} has {count} files and {os.path.getsize(options.bundle)} bytes.")


if __name__ == "__main__":
    main(sys.argv[1:], os.environ)
