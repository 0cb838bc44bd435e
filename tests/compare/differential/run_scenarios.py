#!/usr/bin/env python3
"""Runs scenarios of several steps with pravoc, and compares its plans, states and outputs with what Terraform did.

    run_scenarios.py [NAME...]             compares; needs no Terraform
    run_scenarios.py --record [NAME...]    has Terraform answer, and writes its answers into the scenarios
"""
# ctest-labels: golden core
# ctest-timeout: 3000
import argparse
import collections
import concurrent.futures
import difflib
import functools
import os
import pathlib
import re
import shlex
import sys

import observed
import peers
import scenario

HERE = pathlib.Path(__file__).resolve().parent
OWN_MESSAGE = re.compile(r'error_message"?\s*[=:]\s*"((?:[^"\\$%]|\\.)+)"')


def error_lines(written, step, texts):
    """What an error of Terraform is held to: the places it points at, and the messages that the configuration itself has."""
    written = re.sub(r"^[╷│╵] ?", "", observed.COLOUR.sub("", written), flags=re.M)
    errors = [part for part in re.split(r"^(?=Error: |Warning: )", written, flags=re.M) if part.startswith("Error: ")]
    lines = ["points at " + " or ".join(places) for places in map(observed.places, errors) if places]
    seen = observed.squash("".join(errors))
    own = [found for text in texts for found in OWN_MESSAGE.findall(text)]
    return list(dict.fromkeys(lines)) + ["says " + text for text in dict.fromkeys(own) if observed.squash(text) in seen]


def near(place, places):
    """Whether one of the places is there, or below: Terraform names the block of a validation, pravoc the condition in it."""
    file, _, line = place.rpartition(":")
    return any(f"{file}:{int(line) + below}" in places for below in range(3))


def text_faults(step, written):
    seen = observed.squash(written)
    faults = [f"does not mention {text!r}" for text in step.mentions if observed.squash(text) not in seen]
    return faults + [f"shows {text!r}" for text in step.hides if observed.squash(text) in seen]


def differences(step, lines, written):
    expected = step.expected_of_pravoc()
    places, seen, faults = observed.places(written), observed.squash(written), []
    for line in expected:
        if line.startswith("points at ") and not any(near(place, places) for place in line[len("points at "):].split(" or ")):
            faults.append(f"does not point at {line[len('points at '):]}, but at {', '.join(places) or 'no place'}")
        if line.startswith("says ") and observed.squash(line[len("says "):]) not in seen:
            faults.append("does not say " + line[len("says "):])
    plain = [line for line in expected if not line.startswith(("points at ", "says "))]
    found = list(difflib.unified_diff(plain, lines, "terraform", "pravoc", n=0, lineterm=""))[2:]
    return text_faults(step, written) + faults + [line for line in found if not line.startswith("@@")]


def compare(story, tool):
    """(name, faults). A case runs at default parallelism, as users run it, and a probe serially, as it was recorded."""
    name, faults = compare_once(story, tool, serial=story.kind != "case")
    if faults and story.kind == "case" and not compare_once(story, tool, serial=True)[1]:
        faults.insert(0, "only at default parallelism:")
    return name, faults


def compare_once(story, tool, serial):
    if not all(step.expected for step in story.steps):
        return story.name, ["there are steps without Terraform's answer: record it"]
    observer, faults = observed.Observer(tool, serial), []
    try:
        for number, step in enumerate(story.steps, 1):
            lines, written = observer.step(step)
            found = differences(step, lines, written)
            if found:
                faults += [f"step {number}, {step.kind} {shlex.join(step.words)}", *("  " + line for line in found)]
                if any("fails with" in line or "exits with" in line for line in found):
                    faults += ["    | " + line for line in written.splitlines()[:40]]
                break  # what comes after is another story
    except RuntimeError as error:
        faults.append(str(error))
    finally:
        observer.close()
    return story.name, faults


def record(story, tool):
    """(answers, faults); no answers after a failure"""
    observer, faults, answers = observed.Observer(tool), [], []
    try:
        for number, step in enumerate(story.steps, 1):
            lines, written = observer.step(step)
            texts = [file.read_text(encoding="utf-8") for file in observer.work.rglob("*.tf*") if file.is_file() and file.suffix in (".tf", ".json")]
            answers.append(lines + error_lines(written, step, texts))
            faults += [f"step {number}: Terraform's answer {fault}" for fault in text_faults(step, written) if not step.argued]
    except RuntimeError as error:
        return None, [f"not recorded: {error}"]
    finally:
        observer.close()
    return answers, faults


def names_of(story):
    return {story.name, story.path.stem, story.path.parent.name}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help="scenarios, files or folders to run (all)")
    parser.add_argument("--record", action="store_true", help="write what the tool does as what is expected")
    parser.add_argument("--tool", help="the program to run ($PRAVOC, with --record the pinned Terraform)")
    parser.add_argument("--jobs", type=int, default=2, help="scenarios at a time (2)")
    options = parser.parse_args()
    tool = options.tool or (peers.program("terraform-1.15") if options.record else os.environ.get("PRAVOC"))
    if not tool:
        print("skipped: pravoc is not built (PRAVOC is not set)")
        return 77
    stories = [story for path in sorted((HERE / "scenarios").rglob("*.scenario")) for story in scenario.read(path)]
    if repeated := [name for name, count in collections.Counter(story.name for story in stories).items() if count > 1]:
        print("several scenarios are named", *repeated)
        return 1
    if unknown := set(options.names).difference(*map(names_of, stories)):
        print("there is no scenario", *unknown)
        return 1
    chosen = [story for story in stories if not options.names or names_of(story) & set(options.names)]
    work = record if options.record else compare
    words = shlex.split(tool)
    if os.sep in words[0]:
        words[0] = os.path.abspath(words[0])  # scenarios run in directories of their own
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        results = list(pool.map(functools.partial(work, tool=words), chosen))
    if options.record:
        for story, (answers, faults) in zip(chosen, results):
            if answers:
                story.record(answers)
            for fault in faults:
                print(f"{story.name}: {fault}")
        print(f"recorded {len(results)} scenarios")
        return 0
    failed = {f"{name} in {story.path.relative_to(HERE)}": faults for story, (name, faults) in zip(chosen, results) if faults}
    for name, faults in failed.items():
        print(f"FAILED {name}", *("  " + fault for fault in faults), sep="\n")
    print(f"{len(results) - len(failed)} of {len(results)} scenarios pass")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
