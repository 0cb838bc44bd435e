#!/usr/bin/env python3
"""Measure pravoc against terraform on generated configurations of the built-in provider.

Both programs run on the same directory in the same session, turn by turn, so that what else the machine does hits
both; medians are compared. Commands:

  check    `pravoc check` with an empty cache (cold) and with a filled one (warm), against `terraform validate`
  plan     `plan -out=FILE` without a state
  apply    `apply FILE` of that plan
  auto     `apply -auto-approve` without a state
  noop     `plan` on the applied state: it finds nothing to do, or the benchmark fails
  destroy  `destroy -auto-approve` of the applied state
  read     `state list` of the applied state: what it takes to read it

The applied state is pravoc's for both programs, since terraform may take minutes for one.

wall: elapsed seconds; cpu: user + system seconds, so more than wall with threads; MB: peak resident memory. A ratio
is terraform's median over pravoc's: 50 means that pravoc takes a fiftieth. A run that reaches the time limit is ended:
its figures, and the ratios, are then lower bounds, marked `over`, and larger sizes are not tried. `--big` sizes are
for pravoc alone; between the two largest sizes of a shape the growth of its CPU time and memory is printed as an
exponent (1 is linear).
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE))
sys.dont_write_bytecode = True
import gen  # noqa: E402
from execution import MEASURE_SMALL, Failed, complete, measure  # noqa: E402
from report import finished, medians, report, write_json  # noqa: E402

COMMANDS = ["check", "plan", "apply", "auto", "noop", "destroy", "read"]
ON_STATE = ("noop", "destroy", "read")


class Case:
    """A configuration on disk and what runs on it."""

    def __init__(self, options, shape, size, folder):
        self.options, self.shape, self.size = options, shape, size
        self.folder = folder
        self.config = folder / "config"
        self.state = folder / "applied.tfstate"
        self.warm_cache = folder / "cache"
        self.cold_number = 0
        self.config.mkdir(parents=True)
        gen.SHAPES[shape](size, str(self.config))
        self.no_terraform = None
        if options.terraform and size in options.sizes:
            # Before anything runs, so that both programs find the same directory each time.
            init = [options.terraform, "init", "-input=false", "-no-color"]
            try:
                # It is not what is measured, so the limit for that is none for it.
                complete(init, self.config, self.environment("terraform", ""), max(options.timeout, 300))
            except Failed as failure:
                self.no_terraform = f"init: {failure}"

    def environment(self, tool, variant):
        env = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "PRAVO_"))}
        env.update(TF_CLI_CONFIG_FILE=os.devnull, CHECKPOINT_DISABLE="1", TF_IN_AUTOMATION="1")
        if tool == "pravoc":
            cache = self.warm_cache
            if variant == "cold":
                self.cold_number += 1
                cache = self.folder / f"cold{self.cold_number}"
            cache.mkdir(exist_ok=True)
            env["PRAVO_CACHE_DIR"] = str(cache)
        return env

    def remove_state(self):
        for path in [*self.config.glob("terraform.tfstate*"), *self.config.glob(".terraform.tfstate*")]:
            path.unlink()

    def plan_of(self, tool):
        return self.folder / f"{tool}.plan"

    def command(self, tool, name):
        program = self.options.pravoc if tool == "pravoc" else self.options.terraform
        plan = str(self.plan_of(tool))
        quiet = ["-input=false", "-no-color"]
        return [program] + {
            "check": ["check", "."] if tool == "pravoc" else ["validate", "-no-color"],
            "plan": ["plan", *quiet, f"-out={plan}"],
            "apply": ["apply", *quiet, plan],
            "auto": ["apply", *quiet, "-auto-approve"],
            # Its exit code for changes is 2, which is a failure here.
            "noop": ["plan", *quiet, "-detailed-exitcode"],
            "destroy": ["destroy", *quiet, "-auto-approve"],
            "read": ["state", "list"],
        }[name]

    def make_plan(self, tool, env):
        self.remove_state()
        if not self.plan_of(tool).exists():
            complete(self.command(tool, "plan"), self.config, env, self.options.timeout)

    def make_state(self):
        env = self.environment("pravoc", "warm")
        self.make_plan("pravoc", env)
        complete(self.command("pravoc", "apply"), self.config, env, self.options.timeout)
        (self.config / "terraform.tfstate").rename(self.state)

    def prepare(self, tool, name, env):
        """Everything before a run that is not measured."""
        if name == "plan":
            self.plan_of(tool).unlink(missing_ok=True)
        if name == "apply":
            self.make_plan(tool, env)
        if name in ON_STATE and not self.state.exists():
            self.make_state()
        self.remove_state()
        if name in ON_STATE:
            shutil.copy(self.state, self.config / "terraform.tfstate")

    def run(self, tool, name, variant):
        env = self.environment(tool, variant)
        self.prepare(tool, name, env)
        run = measure(self.command(tool, name), self.config, env, self.options.timeout,
                      again=lambda: self.prepare(tool, name, env))  # fmt: skip
        if name == "plan" and run.over:
            self.plan_of(tool).unlink(missing_ok=True)
        if variant == "cold":
            shutil.rmtree(self.folder / f"cold{self.cold_number}", ignore_errors=True)
        return run


def contenders(options, command, size):
    """(tool, variant) pairs that take part."""
    found = [("pravoc", "cold"), ("pravoc", "warm")] if command == "check" else [("pravoc", "warm")]
    if options.terraform and size in options.sizes:
        found.append(("terraform", ""))
    return found


def measure_case(options, case, command, gave_up):
    """Interleaved rounds. Returns {(tool, variant): medians, or a text why there are none}."""
    results, runs = {}, {}
    for who in contenders(options, command, case.size):
        reason = gave_up.get((case.shape, command, *who)) or (case.no_terraform if who[0] == "terraform" else None)
        if reason:
            results[who] = f"skipped: {reason}"
        else:
            runs[who] = []
    if ("pravoc", "warm") in runs:
        try:
            case.run("pravoc", command, "warm")  # fills the cache, not counted
        except Failed:
            pass  # the first counted run says so
    spent = dict.fromkeys(runs, 0.0)
    for _ in range(options.repeats):
        for who, mine in runs.items():
            if who in results or (mine and spent[who] > options.budget):
                continue
            tool, variant = who
            start = time.perf_counter()
            try:
                mine.append(case.run(tool, command, variant))
                if mine[-1].over:
                    results[who] = medians(mine)
                    gave_up[(case.shape, command, *who)] = f"over {options.timeout:g} s at N = {case.size}"
            except Failed as failure:
                results[who] = str(failure)
            spent[who] += time.perf_counter() - start
    case.remove_state()
    return {who: results[who] if who in results else medians(runs[who]) for who in contenders(options, command, case.size)}


def numbers(text):
    return [int(part) for part in text.split(",") if part]


def choice(known):
    def parse(text):
        if text == "all":
            return list(known)
        parts = [part for part in text.split(",") if part]
        for part in parts:
            if part not in known:
                raise argparse.ArgumentTypeError(f"`{part}` is none of {', '.join(known)}")
        return parts

    return parse


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", default=os.environ.get("PRAVOC") or shutil.which("pravoc"), help="the program")
    parser.add_argument("--terraform", default=shutil.which("terraform"), help="the program, or `none`")
    parser.add_argument("--commands", type=choice(COMMANDS), default=["check"], help="comma-separated, or `all` (default check)")
    parser.add_argument("--shapes", type=choice(list(gen.SHAPES)), default=list(gen.SHAPES), help="comma-separated, or `all`")
    parser.add_argument("--sizes", type=numbers, default=[100, 1000, 10000], help="default 100,1000,10000")
    parser.add_argument("--big", type=numbers, default=[100000], help="sizes for pravoc alone (default 100000; '' for none)")
    parser.add_argument("--repeats", type=int, default=5, help="runs of each command (default 5)")
    parser.add_argument("--timeout", type=float, default=120, help="seconds for one run (default 120)")
    parser.add_argument("--budget", type=float, default=30, help="no further repeat after this many seconds (default 30)")
    parser.add_argument("--json", metavar="FILE", help="write the figures there too")
    parser.add_argument("--work", metavar="DIR", help="keep the configurations there instead of a temporary folder")
    options = parser.parse_args()
    if options.terraform == "none":
        options.terraform = None
    for name in ("pravoc", "terraform"):
        path = getattr(options, name)
        if path:
            path = shutil.which(path) or path
            if not os.access(path, os.X_OK):
                parser.error(f"{path} is no program")
            setattr(options, name, os.path.abspath(path))
    if not options.pravoc:
        parser.error("no pravoc: build it and give --pravoc, or call `tools/dev bench`")
    if options.repeats < 1:
        parser.error("--repeats must be at least 1")
    return options


def main():
    options = parse_options()
    if not MEASURE_SMALL:
        print("time(1) is missing: peak memory below that of this interpreter cannot be seen", file=sys.stderr)
    work = pathlib.Path(options.work or tempfile.mkdtemp(prefix="pravo-bench-"))
    records, gave_up = [], {}
    failed = False
    try:
        for shape in options.shapes:
            for size in sorted(set(options.sizes + options.big)):
                folder = work / f"{shape}-{size}"
                shutil.rmtree(folder, ignore_errors=True)
                case = Case(options, shape, size, folder)
                for command in options.commands:
                    print(f"{shape} {size} {command} ...", end=" ", flush=True, file=sys.stderr)
                    start = time.perf_counter()
                    results = measure_case(options, case, command, gave_up)
                    print(f"{time.perf_counter() - start:.1f} s", file=sys.stderr)
                    failed |= any(who[0] == "pravoc" and not finished(result) for who, result in results.items())
                    records.append({"command": command, "shape": shape, "size": size, "results": results})
                if not options.work:
                    shutil.rmtree(folder, ignore_errors=True)
    except KeyboardInterrupt:
        print("\ninterrupted: what was measured so far", file=sys.stderr)
    finally:
        if not options.work:
            shutil.rmtree(work, ignore_errors=True)
    report(options, records)
    if options.json:
        write_json(options.json, options, records)
    # A pravoc that fails on a valid configuration, or takes for ever, is no result to be compared.
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
