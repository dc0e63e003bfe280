"""The Maven modules of a repository, and their dependencies on each other in any profile. A module is named by its folder."""
import posixpath
import re
from pathlib import Path
from xml.etree import ElementTree

DEPENDENCIES = ["{*}parent", "{*}dependencies/{*}dependency", "{*}profiles/{*}profile/{*}dependencies/{*}dependency"]


class Modules:
    def __init__(self, root, files):
        poms = {
            posixpath.dirname(file): ElementTree.parse(Path(root, file)).getroot()
            for file in files
            if posixpath.basename(file) == "pom.xml" and "/src/" not in file
        }
        folders = {pom.findtext("{*}artifactId"): folder for folder, pom in poms.items()}
        properties = {}
        for pom in poms.values():
            for entry in pom.iterfind(".//{*}properties/*"):
                properties.setdefault(entry.tag.rpartition("}")[2], set()).add(entry.text or "")
        self.dependencies = {
            folder: {
                folders[artifact]
                for path in DEPENDENCIES
                for dependency in pom.iterfind(path)
                for artifact in expansions(dependency.findtext("{*}artifactId"), properties)
                if artifact in folders
            }
            for folder, pom in poms.items()
        }

    def __iter__(self):
        return iter(self.dependencies)

    def of(self, file):
        """Returns the innermost module that contains the file. The root module is ""."""
        while file and file not in self.dependencies:
            file = posixpath.dirname(file)
        return file

    def with_dependencies(self, modules):
        """Returns the modules, their parents and their transitive dependencies."""
        found = set(modules)
        while more := {dependency for module in found for dependency in self.dependencies[module]} - found:
            found |= more
        return found


def expansions(text, properties):
    """Returns the text with every value that a profile gives to its properties."""
    reference = re.search(r"\$\{(.+?)}", text)
    if not reference:
        return {text}
    values = properties.get(reference[1], ())
    return {expanded for value in values for expanded in expansions(text.replace(reference[0], value), properties)}
