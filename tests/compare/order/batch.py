"""Takes configurations that share a root module through their steps: first with Terraform, then with pravoc."""
import dataclasses
import json
import shlex
import shutil

from answer import Answer, owners
from comparison import NotCompared
from configurations import Configuration
from order_check import Check, Report
from order_expected import PLAN, expect_apply, expect_plan, lacking_dependencies, plan_graph, recorded_dependencies
from order_graph import Order, plan_node

SIZE = 20
STEPS = {"create": 0, "edit": 1, "destroy": 1}  # with the version of the configurations
TARGETED = {2: "edit", 5: "create", 7: "edit", 9: "destroy"}  # by the last digit of the batch's number


def restricted_state(text, indexes):
    if not text:
        return text
    state = json.loads(text)
    state["resources"] = [resource for resource in state["resources"]
                          if owners(resource.get("module") or resource["name"]) <= indexes]
    return json.dumps(state)


class Batch:
    def __init__(self, arguments, indexes, directory, provider):
        self.arguments, self.indexes, self.directory, self.provider = arguments, set(indexes), directory, provider
        self.number = indexes[0] // SIZE
        self.states = {}  # Terraform's, before each step
        self.left_out, self.unfinished = {}, []
        self.report = Report()
        self.provider_argument = "endpoint"

    def configurations(self, step):
        return [Configuration(self.arguments.seed, index, STEPS[step]) for index in sorted(self.indexes)]

    def files(self, step):
        return {name: text.replace("endpoint =", f"{self.provider_argument} =")
                for each in self.configurations(step) for name, text in each.files().items()}

    def readers(self, step):
        return {folder: reader for each in self.configurations(step) for folder, reader in each.readers.items()}

    def options(self, step):
        targeted = self.configurations(step) if TARGETED.get(self.number % 10) == step else []
        return ["-destroy"] * (step == "destroy") + [target for each in targeted for target in each.targets()]

    def write(self, step, runner, side):
        for file in self.directory.glob("*.tf"):
            file.unlink()
        for name, text in self.files(step).items():
            (self.directory / name).parent.mkdir(parents=True, exist_ok=True)
            (self.directory / name).write_text(text)
        self.build_after(dict.fromkeys(self.readers(step), ()))
        runner.state = restricted_state(runner.state, self.indexes)
        runner.output("get")
        if self.arguments.keep and self.provider_argument == "endpoint":
            kept = self.arguments.keep / f"{self.number}-{step}-{side}"
            shutil.rmtree(kept, ignore_errors=True)
            shutil.copytree(self.directory, kept, ignore=shutil.ignore_patterns(PLAN))
            (kept / "options").write_text(shlex.join(self.options(step)) + "\n")

    def build_after(self, builds):
        for folder, reads in builds.items():
            self.provider.build_after(self.directory / folder, reads)

    def spoiled_apply(self, runner):
        """An apply in which the conditions on new ids fail."""
        self.provider.spoil_ids(True)
        run = runner.run("apply", PLAN)
        self.provider.spoil_ids(False)
        return run

    def ask(self, terraform):
        """A configuration that Terraform fails on leaves the batch, and the step is repeated without it."""
        answers = {}
        for step in STEPS:
            self.states[step] = terraform.state
            while self.indexes and step not in answers:
                try:
                    terraform.state = self.states[step]
                    self.write(step, terraform, "terraform")
                    answers[step] = self.ask_step(step, terraform)
                except NotCompared as error:
                    if not (named := owners(str(error)) & self.indexes):
                        raise
                    self.left_out |= dict.fromkeys(named, f"{step}: {error}")
                    self.indexes -= named
        if "destroy" in answers:
            answers["destroy"].keep_dependencies_of(answers["edit"])
        return answers

    def ask_step(self, step, terraform):
        graph = plan_graph(terraform) if step == "create" else None
        answer = Answer(**vars(expect_plan(terraform, self.options(step), graph)))
        started = self.spoiled_apply(terraform).started if graph else ()
        if self.arguments.keep:
            kept = self.arguments.keep / f"{self.number}-{step}-terraform/apply.dot"
            kept.write_text(terraform.output("graph", f"-plan={PLAN}"))
        expect_apply(terraform, answer)
        if graph:
            answer.stopped = dict.fromkeys(sorted(answer.operations.keys() - started), [])
            nodes = {folder: node for folder, reader in self.readers(step).items()
                     if (node := f"{reader} (expand)") in graph}
            order = Order(graph, nodes | {read: plan_node(read) for read in answer.reads})
            answer.builds = {folder: sorted(order.before[folder] & answer.reads.keys()) for folder in nodes}
        if step == "edit":
            answer.separate_leftovers(plan_graph(dataclasses.replace(terraform, state="")))
        return answer

    def check(self, pravoc, answers):
        """A configuration leaves the batch once pravoc fails on it or plans other actions: the states then differ."""
        for step, answer in answers.items():
            # The order of destroys comes from the state, whichever program wrote it.
            if self.states and self.number % 3 == 2:
                pravoc.state = self.states[step]
            done = False
            while self.indexes and not done:
                self.write(step, pravoc, "pravoc")
                done = self.check_step(Check(step, pravoc, answer.restricted(self.indexes), self.report,
                                             self.arguments.seed, self.arguments.rounds))
                named = {index for finding in self.report.findings if finding.kind in ("error", "action")
                         for index in owners(finding.subject)}
                if not done and not named & self.indexes:
                    self.check_singly(pravoc, dict(list(answers.items())[list(answers).index(step):]))
                    return
                self.indexes -= named
            if step != "destroy":
                self.leave_out_unfinished(step, answer)

    def leave_out_unfinished(self, step, answer):
        """With -target, Terraform's apply can omit a part of its plan. The later steps then start from other states."""
        for address, actions in answer.actions.items():
            for action in actions.split("+") if self.options(step) else ():
                if f"{action} {address}" not in answer.operations and owners(address) <= self.indexes:
                    self.unfinished.append(f"{step}: Terraform plans to {action} {address}, and does not")
                    self.indexes -= owners(address)

    def check_singly(self, pravoc, answers):
        """Finds the configurations behind an error that names none, such as a crash."""
        indexes, findings = sorted(self.indexes), self.report.findings
        if len(indexes) == 1:
            findings[-1] = dataclasses.replace(findings[-1], subject=f"c{indexes[0]}.tf: {findings[-1].subject}")
            return
        for index in indexes:
            self.indexes = {index}
            self.check(dataclasses.replace(pravoc), answers)

    def check_step(self, check):
        answer, options = check.expected, self.options(check.step)
        if not check.plan(options):
            return False
        if answer.reads:
            check.reads(options, lambda: self.build_after(answer.builds))
            self.build_after(dict.fromkeys(answer.builds, ()))
            for folder in sorted(self.provider.stale):
                check.find("early file", folder, f"is read before {', '.join(answer.builds[folder])}")
            self.provider.stale.clear()
        if answer.stopped:
            run = self.spoiled_apply(check.pravoc)
            check.succeeded("apply with failing conditions", run.crashes)
            for operation in sorted(run.started & answer.stopped.keys()):
                check.find("guard", operation, "starts although a condition fails that stops it in Terraform")
        if not check.apply():
            return False
        for address, names in lacking_dependencies(answer.leftovers, recorded_dependencies(check.pravoc.state)):
            check.find("leftover dependencies", address, f"lacks {', '.join(names)}")
        return True
