#!/usr/bin/env python3
# ctest-labels: terraform
"""install.sh, and the guide's jobs with the set-up action under `act`, against release files on loopback."""
import functools
import hashlib
import http.server
import json
import os
import pathlib
import re
import shutil
import tempfile
import threading
import unittest

from installed import BUILD, SOURCE, pack

import pages
from harness import Case, failures, peers

ROOT = 'resource "terraform_data" "a" {}\n'
WRONG = "0" * 64
MAN_PAGE = "man/man1/pravoc.1"
COMPLETIONS = ("bash-completion/completions/pravoc", "zsh/site-functions/_pravoc",
               "fish/vendor_completions.d/pravoc.fish")
# Other people's actions need the network: a command stands for each.
STAND_INS = {"github/codeql-action/upload-sarif@v4": "grep -q '\"2.1.0\"' pravoc.sarif && echo uploaded-log",
             "hashicorp/setup-terraform@v4": f'echo "{peers.DIRECTORY}/terraform/bin" >>"$GITHUB_PATH"'}


def workflows():
    manual = [*(SOURCE / "docs/guide").glob("*.md"), *(SOURCE / "docs/reference").glob("*.md")]
    guide = "".join(page.read_text() for page in manual)
    return {name: text for text, name in re.findall(r"```yaml\n(name: (\w+)\n.*?)```", guide, re.S)}


class Files(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Setup(Case):
    @classmethod
    def setUpClass(cls):
        site = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.tarball = pack("tarball.py", BUILD, site)
        cls.checksum = hashlib.sha256(cls.tarball.read_bytes()).hexdigest()
        cls.tag = "v" + cls.tarball.name.split("-")[1]
        cls.release = site / "OWNER/pravo/releases/download" / cls.tag
        cls.release.mkdir(parents=True)
        shutil.move(cls.tarball, cls.release)
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Files, directory=site))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cls.server = f"http://127.0.0.1:{server.server_port}"
        cls.url = f"{cls.server}/{cls.release.relative_to(site)}"

    def setUp(self):
        super().setUp()
        self.publish(self.checksum)
        self.bin = self.home / ".local/bin"
        self.share = self.home / ".local/share"

    def publish(self, checksum):
        (self.release / "SHA256SUMS").write_text(
            f"{WRONG}  pravoc-9.9.9-linux-other.tar.gz\n{checksum}  {self.tarball.name}\n")

    def install(self, options, *parts, **more):
        return self.project.says(options, *parts, program=SOURCE / "tools/package/install.sh", **more)

    def test_the_script_installs_and_reinstalls(self):
        self.install("--as terraform", "first in PATH", PRAVO_RELEASE_URL=self.url + "/")
        (self.release / "SHA256SUMS").write_text(f"{self.checksum} *{self.tarball.name}\r\n")
        self.install(f"--from={self.release} --as=tofu --as terraform --sha256 {self.checksum.upper()}")
        for name, says in (("pravoc", "pravoc"), ("terraform", "Terraform v"), ("tofu", "OpenTofu v")):
            self.project.says("version", says, program=self.bin / name)
        self.assertEqual(len(list(self.home.glob(".local/lib/*"))), 1)

    def test_the_script_does_what_the_guide_shows(self):
        reader = pages.Reader(self.home, pages.NO_SERVER, self.project.environment)
        shutil.copy(SOURCE / "tools/package/install.sh", shutil.copytree(self.release, reader.directory / "build"))
        reader.follow(SOURCE / "docs/guide/installing.md")
        self.assertFalse(failures)
        self.assertEqual([path for _, _, names in os.walk(self.home / ".local") for path in names], [])

    def test_the_script_links_the_man_page_and_the_completions(self):
        earlier = self.home / ".local/lib/pravoc-0.0.1-linux-other/share" / MAN_PAGE
        for page in (earlier, self.share / MAN_PAGE):
            page.parent.mkdir(parents=True)
        earlier.touch()
        (self.share / MAN_PAGE).symlink_to(earlier)
        self.install(f"--from {self.release}")
        unpacked = (self.bin / "pravoc").resolve().parents[1]
        for name in (MAN_PAGE, *COMPLETIONS):
            self.assertEqual((self.share / name).resolve(strict=True), unpacked / "share" / name)

    def test_the_script_keeps_the_files_of_the_user_in_share(self):
        own = self.share / COMPLETIONS[0]
        own.parent.mkdir(parents=True)
        own.write_text("mine")
        (self.share / "man").write_text("not a directory")
        self.install(f"--from {self.release}", f"kept {own}", "cannot link")
        self.assertEqual(own.read_text(), "mine")
        self.assertTrue((self.share / COMPLETIONS[-1]).exists())

    def test_the_script_installs_nothing_after_an_error(self):
        for options, message in (("", "--from or PRAVO_RELEASE_URL"), ("--sha256=", "needs a value"),
                                 ("--as ls", "terraform or tofu"), (f"--from {self.server}", "cannot get SHA256SUMS"),
                                 (f"--from {self.url.replace('//', '//user@')}", "use https"),
                                 (f"--from {self.url} --sha256 {WRONG}", "checksum")):
            self.install(options, message, code=1)
        for listed, message in ((WRONG, "checksum"), ("", "lists no tarball")):
            self.publish(listed)
            self.install(f"--from {self.url}", message, code=1)
        self.assertEqual(list(self.home.glob(".local/*/*")), [])

    def test_the_script_does_not_replace_terraform(self):
        self.bin.mkdir(parents=True)
        (self.bin / "terraform").write_text("the real one")
        self.install(f"--from {self.url} --as terraform", "is not a link to pravoc", code=1)
        self.assertEqual((self.bin / "terraform").read_text(), "the real one")

    def act(self, workflow, code=0):
        """The log of a pull request that changes the root `app`."""
        project = self.new_project({"network/main.tf": ROOT, "app/main.tf": ROOT, ".github/workflows/w.yml": workflow})
        commit = "git add -A && git -c user.name=test -c user.email=test@example.test commit -qm change"
        project.run("-ec", f"git init -qb work; {commit}; git update-ref refs/remotes/origin/main HEAD; "
                           f"echo '# edited' >>app/main.tf; {commit}", program="sh")
        actions = self.new_project({f"own/{name}": (SOURCE / name).read_text()
                                    for name in ("action.yml", "CMakeLists.txt", "tools/package/install.sh")})
        options = [f"--local-repository=OWNER/pravo@{self.tag}={actions.path}/own"]
        for name, command in STAND_INS.items():
            path, tag = name.split("@")
            repository = "/".join(path.split("/")[:2])
            actions.write(f"{path}/action.yml", json.dumps({"name": "stand-in", "description": "", "runs": {
                "using": "composite", "steps": [{"shell": "sh", "run": command}]}}))
            options.append(f"--local-repository={repository}@{tag}={actions.path / repository}")
        actions.write("event.json", json.dumps({"pull_request": {"base": {"ref": "main"}, "head": {"ref": "work"}}}))
        done = project.run("pull_request", "-P", "ubuntu-latest=-self-hosted", "--no-cache-server", *options,
                           f"--eventpath={actions.path}/event.json", f"--env=GITHUB_SERVER_URL={self.server}",
                           "--artifact-server-addr=127.0.0.1", "--container-daemon-socket=-",
                           program=peers.program("act"), code=code, ACT_DISABLE_VERSION_CHECK="1",
                           HTTPS_PROXY=self.server, XDG_CACHE_HOME=str(self.home / "cache"))
        return "\n".join(re.findall(r"\] +\| (.*)", done.stdout))

    def test_the_jobs_of_the_guide(self):
        results = {"pravoc": "uploaded-log", "plan": "1 to add", "compare": "app: equal"}
        self.assertEqual(workflows().keys(), results.keys())
        for name, workflow in workflows().items():
            with self.subTest(name):
                self.assertEqual(set(re.findall("runs-on: (.*)", workflow)), {"ubuntu-latest"})
                self.publish(self.checksum)
                self.assertIn(results[name], self.act(workflow))
                self.publish(WRONG)
                log = self.act(workflow, code=1)
                self.assertIn("nothing was installed", log)
                self.assertNotIn(results[name], log)

    def test_the_inputs_of_the_action(self):
        def job(inputs):
            return json.dumps({"on": "pull_request", "jobs": {"job": {"runs-on": "ubuntu-latest", "steps": [
                {"uses": f"OWNER/pravo@{self.tag}", "with": inputs}, {"run": "terraform version"}]}}})

        log = self.act(job({"from": str(self.release), "as": "terraform", "sha256": self.checksum}))
        self.assertRegex(log, r"(?s)Terraform v.*pravoc \d")
        self.assertIn("checksum", self.act(job({"sha256": WRONG}), code=1))
        self.assertIn("/v$(echo 1)", self.act(job({"version": "$(echo 1)"}), code=1))


if __name__ == "__main__":
    unittest.main()
