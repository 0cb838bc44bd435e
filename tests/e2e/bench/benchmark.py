"""Runs a script of tools/bench."""
import json
import os
import sys

from harness import PRAVOC, SOURCE, Project


def figures_of(script, directory, *arguments):
    """The figures of one repetition. The benchmark must succeed."""
    project = Project(directory, program=sys.executable)
    project.environment = dict(os.environ)
    print(project.run(SOURCE / "tools/bench" / script, "--pravoc", PRAVOC, "--repeats", "1", "--json",
                      project.path / "figures.json", *arguments).stdout)
    return json.loads(project.read("figures.json"))
