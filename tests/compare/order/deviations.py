"""Separates the differences that docs/reference/deviations.md lists as intended."""
from batch import owners


def reason(finding, answer):
    if finding.kind != "action":
        return None
    if finding.detail.startswith("Terraform delete, pravoc none; it warns: not destroying"):
        return "a partial plan keeps what an omitted object depends on"
    if (finding.detail.startswith("Terraform delete+create, pravoc create+delete")
            and finding.subject in answer.creating_first):
        return "with -target, a replacement has the same order as without"
    return None


def separate(findings, answers):
    """The faults, and the intended differences. With other actions, the order of that step is not comparable."""
    intended = {finding: why for finding in findings if (why := reason(finding, answers.get(finding.step)))}
    steps = {(finding.step, *owners(finding.subject)) for finding in intended}
    return [finding for finding in findings if finding not in intended
            and not (finding.kind == "early" and (finding.step, *owners(finding.subject)) in steps)], intended
