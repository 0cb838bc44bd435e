"""Drives headless Chromium through ChromeDriver, on loopback."""
import base64
import json
import os
import re
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

import peers

TAB, ENTER, CONTROL, ESCAPE, DELETE = "\ue004", "\ue007", "\ue009", "\ue00c", "\ue017"
# The resolver rule keeps the browser's own services off the network, and whatever a faulty page might request.
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage", "--no-proxy-server",
         "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1"]
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Browser:
    def __init__(self):
        chromium, driver = peers.program("chromium"), peers.program("chromedriver")
        self.profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.driver = subprocess.Popen([driver, "--port=0"], stdout=subprocess.PIPE, text=True)
        try:
            started = (re.search(r"successfully on port (\d+)", line) for line in self.driver.stdout)
            self.url = f"http://127.0.0.1:{next(filter(None, started))[1]}/session"
            flags = [*FLAGS, f"--user-data-dir={self.profile.name}", *(["--no-sandbox"] if os.geteuid() == 0 else [])]
            wanted = {"goog:chromeOptions": {"binary": chromium, "args": flags}, "timeouts": {"script": 120_000},
                      "goog:loggingPrefs": {"browser": "ALL", "performance": "ALL"}}
            self.url += "/" + self.call("", {"capabilities": {"alwaysMatch": wanted}})["sessionId"]
            self.resize(1400, 900)
        except BaseException:
            self.stop()
            raise

    def stop(self):
        self.driver.terminate()
        self.driver.wait()
        self.driver.stdout.close()
        self.profile.cleanup()

    def close(self):
        try:
            self.call("", method="DELETE")
        finally:
            self.stop()

    def call(self, path, body=None, method=None):
        data = None if body is None else json.dumps(body).encode()
        try:
            with DIRECT.open(urllib.request.Request(self.url + path, data, method=method), timeout=180) as reply:
                return json.load(reply)["value"]
        except urllib.error.HTTPError as error:
            raise AssertionError(f"{path}: {json.load(error)['value']['message']}") from None

    def devtools(self, command, **parameters):
        return self.call("/goog/cdp/execute", {"cmd": command, "params": parameters})

    def resize(self, width, height):
        self.devtools("Emulation.setDeviceMetricsOverride", width=width, height=height,
                      deviceScaleFactor=1, mobile=False)

    def prefer(self, scheme):
        self.devtools("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])

    def open(self, path):
        self.call("/url", {"url": path.resolve().as_uri()})

    def run(self, script, *arguments):
        return self.call("/execute/sync", {"script": script, "args": arguments})

    def wait_for(self, selector):
        deadline = time.monotonic() + 120
        while not self.count(selector):
            assert time.monotonic() < deadline, f"{selector} did not appear: {self.errors()}"
            time.sleep(0.05)

    def count(self, selector):
        return self.run("return document.querySelectorAll(arguments[0]).length", selector)

    def texts(self, selector):
        return self.run("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent)", selector)

    def element(self, selector):
        """The path of the first match, for `call`."""
        [found] = self.call("/element", {"using": "css selector", "value": selector}).values()
        return f"/element/{found}"

    def click(self, selector):
        element = self.element(selector)
        self.run("document.querySelector(arguments[0]).scrollIntoView({block: 'center', inline: 'center'})", selector)
        self.call(f"{element}/click", {})

    def press(self, keys, holding=None):
        steps = [{"type": step, "value": key} for key in keys for step in ("keyDown", "keyUp")]
        if holding:
            steps = [{"type": "keyDown", "value": holding}, *steps, {"type": "keyUp", "value": holding}]
        self.call("/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": steps}]})

    def errors(self):
        """Exceptions and policy violations since the last call."""
        return [entry["message"] for entry in self.call("/se/log", {"type": "browser"})]

    def requests(self):
        """The URLs that pages requested since the last call."""
        events = (json.loads(entry["message"])["message"] for entry in self.call("/se/log", {"type": "performance"}))
        return [event["params"]["request"]["url"] for event in events if event["method"] == "Network.requestWillBeSent"]

    def screenshot(self, path, selector=None):
        path.write_bytes(base64.b64decode(self.call(f"{self.element(selector) if selector else ''}/screenshot")))
