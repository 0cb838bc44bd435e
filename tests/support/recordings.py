"""Recorded answers of a peer, so that a comparison also runs where the peer is not installed."""
import hashlib
import json
import operator
import os
import pathlib

import peers


class Recording:
    """PRAVOC_UPDATE=1 records the answers. With PRAVO_ASK_ORACLES=1 the peer's answers must equal the recorded ones."""

    def __init__(self, file, peer):
        # Outside CTest, `terraform` may be any version.
        pinned = "terraform-1.15" if peer == "terraform" and os.environ.get("PRAVOC_UPDATE") == "1" else peer
        self.file, self.program = pathlib.Path(file), peers.optional(pinned)
        self.updating = os.environ.get("PRAVOC_UPDATE") == "1" and self.program
        self.answers = json.loads(self.file.read_text()) if self.file.exists() else {}

    def answer(self, name, question, ask, agree=operator.eq):
        """`ask(program)` returns JSON data that depends only on `question`, which is JSON data too.

        If the data varies between machines, `agree(live, recorded)` says whether the recording still holds.
        """
        digest = hashlib.sha256(json.dumps(question, sort_keys=True).encode()).hexdigest()[:12]
        recorded = self.answers.get(name)
        if self.updating:
            self.answers[name] = recorded = json.loads(json.dumps([digest, ask(self.program)]))
            rows = (f"{json.dumps(key)}: {json.dumps(value, sort_keys=True)}" for key, value in self.answers.items())
            self.file.write_text("{\n" + ",\n".join(sorted(rows)) + "\n}\n")
        elif recorded is None or recorded[0] != digest:
            raise AssertionError(f"{self.file.name} has no answer for this version of {name}. To record it:\n"
                                 "  PRAVOC_UPDATE=1 tools/dev test --tier terraform -R TEST")
        elif self.program and peers.ASKS_ORACLES:
            if not agree(live := json.loads(json.dumps(ask(self.program))), recorded[1]):
                raise AssertionError(f"{name}: the peer answers\n{live}\nbut {self.file.name} has\n{recorded[1]}")
        return recorded[1]
