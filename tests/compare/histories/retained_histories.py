"""Histories in which some resources have `destroy = false`, and modules import their own objects."""
import dataclasses
import zlib

import edits
import histories
import render
from invariants import hold
from model import uid_of
from workspace import Workspace


def is_retained(uid):
    return zlib.crc32(uid.encode()) % 3 == 0


class Editor(edits.Editor):
    def import_objects(self):
        resource, prefix = self.new_resource(), self.config.fresh("found")
        module = resource.parent
        scope = '${replace(var.scope, "/", "_")}' if module.parent else ""
        for address, tag in resource.instances(module).items():
            self.declare(module, "import", f"to = {address}", f'id = "{prefix}{scope}{tag.replace("/", "_")}"')
        for label in resource.labels().values():
            self.step.imports.append({"id": prefix + label.split(":")[1].replace("/", "_"), "label": label,
                                      "generation": self.pick([0, 0, 1]), "setting": 0, "links": None, "parents": None})


class Renderer(render.Renderer):
    def lifecycle(self, resource):
        return super().lifecycle(resource) + ["destroy = false"] * is_retained(resource.uid)


class History(histories.History):
    editor_type = Editor

    def make_workspace(self, path):
        return Workspace(path, Renderer)

    def run_step(self, step, terraform_applies):
        before = self.workspace.snapshot().objects
        # The other invariants take an object that is planned to be forgotten for forgotten, also after a failure.
        super().run_step(dataclasses.replace(step, failure=""), terraform_applies)
        events = self.workspace.events()
        destroyed = [found["label"] for name, found in before.items()
                     if ("begin", "delete", name) in events and is_retained(uid_of(found["label"]))]
        hold(not destroyed or "removed" in step.edits, "an object with `destroy = false` is never destroyed", destroyed)
        left = set(before) - set(self.workspace.snapshot().objects)
        self.counts["objects forgotten"] += sum(("begin", "delete", name) not in events for name in left)
        self.counts["imports by modules"] += sum(
            "import {" in text for name, text in self.workspace.files(step).items() if "/" in name)
