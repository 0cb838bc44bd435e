"""Separates the differences that docs/reference/deviations.md and docs/internals/deviations.md list as intended."""
import dataclasses
import re

from answer import owners
from batch import Batch


def is_untargeted(address, options):
    targets = [option.removeprefix("-target=") for option in options if option.startswith("-target=")]
    return bool(targets) and not any(f"{address}.".startswith((f"{target}.", f"{target}[")) for target in targets)


def is_imported(address, batch):
    return re.search(rf"to = {re.escape(address)}$", "".join(batch.files("edit").values()), re.MULTILINE)


def awaits_source_of_import(finding, batch):
    """Whether the delete that is not awaited is of a resource that the `for_each` of an import has named."""
    deleted = re.search(r"does not wait for delete ([\w.]+)", str(finding))
    text = "".join(batch.files("create").values())
    return deleted and "create_before_destroy = true" in text and re.search(
        rf"^import {{\n.*\n  for_each = .*{re.escape(deleted[1])}\b", text, re.MULTILINE)


def reason(finding, batch):
    if not (indexes := sorted(owners(finding.subject))):
        return None
    batch = Batch(batch.arguments, indexes, batch.directory, batch.provider)
    if finding.kind == "leftover dependencies":
        return "the configuration no longer has the dependency"
    if (finding.step, finding.kind) == ("destroy", "error") and "has unknown values in" in finding.subject:
        return "a provider with an unknown configuration destroys nothing"
    if (is_imported(finding.subject, batch) and is_untargeted(finding.subject, batch.options(finding.step))
            and (finding.kind == "dependencies" or finding.detail.startswith("Terraform delete, pravoc none"))):
        return "an object does not record what its import id refers to"
    if finding.kind == "early" and awaits_source_of_import(finding, batch):
        return "the `for_each` of an import passes create_before_destroy on"
    if finding.kind != "action":
        return None
    if finding.detail.startswith("Terraform delete, pravoc none; it warns: not destroying"):
        return "a partial plan keeps what an omitted object depends on"
    if (finding.step == "edit" and finding.detail.startswith("Terraform delete, pravoc none")
            and finding.subject.startswith("module.") and is_untargeted(finding.subject, batch.options("edit"))):
        return "what was removed from a module is destroyed only as a target"
    return None


def at_old_endpoint(batch, pravoc, answers):
    """The early starts that are gone when the providers' references are in a credential, whose new value is awaited."""
    early = [finding for finding in batch.report.findings if (finding.step, finding.kind) == ("edit", "early")]
    suspects = {index for finding in early if finding.subject.startswith("delete ")
                for index in owners(finding.subject)}
    for index in sorted(suspects):
        again = Batch(batch.arguments, [index], batch.directory, batch.provider)
        if "endpoint =" in again.files("edit")[f"c{index}.tf"]:
            again.states, again.provider_argument = batch.states, "token"
            again.check(dataclasses.replace(pravoc, state=""), answers)
            if not any(finding.kind in ("early", "error") for finding in again.report.findings):
                yield from (finding for finding in early if index in owners(finding.subject))


def separate(batch, pravoc, answers):
    """The faults, and the intended differences. With other actions, the order of that step is not comparable."""
    findings = batch.report.findings
    intended = {finding: why for finding in findings if (why := reason(finding, batch))}
    steps = {(finding.step, *owners(finding.subject)) for finding in intended if finding.kind == "action"}
    intended |= dict.fromkeys(at_old_endpoint(batch, pravoc, answers), "an object is destroyed at its old endpoint")
    return [finding for finding in findings if finding not in intended
            and not (finding.kind == "early" and (finding.step, *owners(finding.subject)) in steps)], intended
