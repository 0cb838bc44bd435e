"""Runs `test -json` in a directory, and reduces the events to what Terraform and pravoc must agree on."""
import json

from harness import Project


class Suite(Project):
    def init(self):
        self.run("init")
        return self

    def test(self, *arguments, **variables):
        return self.run("test", *arguments, code=None, **variables)


def events_of(text):
    return [json.loads(line) for line in text.splitlines()]


def results(done, path, ordered=True):
    """A line for each file, such as `error: a=pass b=fail(message) ~a`, where `~a` is the clean-up after run `a`."""
    words, status, found = {}, {}, {"exit": done.returncode}
    for event in events_of(done.stdout):
        kind = event["type"]
        body, file = event.get(kind), words.setdefault(event.get("@testfile"), [])
        if kind == "test_file" and body["progress"] == "complete":
            status[body["path"]] = body["status"]
        elif kind == "test_run" and body["progress"] == "complete":
            file.append(f"{body['run']}={body['status']}")
        elif kind == "test_run" and body["progress"] == "teardown" and f"~{body['run']}" not in file:
            file.append(f"~{body['run']}")
        elif kind == "diagnostic" and body["summary"] == "Test assertion failed":
            # Terraform leaves out a message that it cannot show, and pravoc says why.
            file[-1] += "(%s)" % ("" if body["detail"].startswith("the error message") else body["detail"])
        elif kind == "test_cleanup":
            file += [f"left:{entry['instance']}" for entry in body["failed_resources"]]
        elif kind == "test_summary":
            found["summary"] = f"{event['@message']} {json.dumps(body, sort_keys=True)}"
    for name, verdict in status.items():
        found[name] = f"{verdict}: " + " ".join(words[name] if ordered else sorted(words[name]))
    if (path / "log").exists():
        found["log"] = ", ".join(sorted((path / "log").read_text().splitlines()))
    return found
