#!/usr/bin/env python3
"""`pravoc affected` follows `@embed`, also in imported packages and in files that only a tag selects."""
import unittest

from estates import CUE_MODULE, EstateCase, specification

EXTERN = "@extern(embed)\n"


class EmbeddedFiles(EstateCase):
    def test_files_and_globs(self):
        self.estate.commit({
            "cue.mod/module.cue": CUE_MODULE,
            "a/main.cue": EXTERN + specification("notes: _ @embed(file=README.md, type=text)"), "a/README.md": "",
            "b/main.cue": specification("texts: lib.texts", "example.test/estate/lib"),
            "lib/lib.cue": EXTERN + "package lib\ntexts: _ @embed(glob=files/[a-z]*.txt)\n", "lib/files/x.txt": "",
            "lib/live.cue": "@if(live)\n" + EXTERN + "package lib\nlive: _ @embed(file=live.yaml)\n"})
        self.check_reach({"a/README.md": "a", "lib/files/x.txt": "b", "lib/files/new.txt": "b", "lib/live.yaml": "b",
                          "lib/files/x.png": "", "b/README.md": ""})


if __name__ == "__main__":
    unittest.main()
