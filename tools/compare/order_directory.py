"""`compare --order`: creates and destroys a copy of a root module with both programs, on simulated providers."""
import argparse
import contextlib
import dataclasses
import json
import pathlib
import tempfile
from collections.abc import Mapping

import plugins
from comparison import NotCompared, Settings
from harmless import copy_modules
from holding import HoldingProxy
from order_check import Check, Report
from order_expected import expect_apply, expect_plan, plan_graph
from order_run import Runner
from simulated import only
from steady import Steady
from values import Value

KINDS = ("resource_schemas", "data_source_schemas", "ephemeral_resource_schemas", "action_schemas")
OPTIONS = ("var", "var-file", "target", "refresh")


def read_values(file: str) -> Value:
    try:
        values = json.loads(pathlib.Path(file).read_text())
    except (OSError, ValueError) as error:
        raise argparse.ArgumentTypeError(str(error)) from None
    if not isinstance(values, dict) or not all(isinstance(values[key], dict) or "function." in key for key in values):
        raise argparse.ArgumentTypeError("expected an object with an object for each type")
    return values


def compare(directory: pathlib.Path, settings: Settings, options: list[str], values: Mapping[str, Value], seed: int,
            rounds: int) -> Report:
    if not any(directory.glob("*.tf*")):
        raise NotCompared("it has no configuration" if directory.is_dir() else "no such directory")
    for option in options:
        if option.startswith("-") and option.lstrip("-").partition("=")[0] not in OPTIONS:
            raise NotCompared(f"--order takes only the plan options -{', -'.join(OPTIONS)}")
    data = (directory / settings.environment.get("TF_DATA_DIR", ".terraform")).resolve()
    with tempfile.TemporaryDirectory() as name:
        scratch = pathlib.Path(name).resolve()
        copy, words = copy_modules(directory, data, scratch / "copy")
        # No credentials, and nothing that selects a state or a provider program.
        environment = {key: value for key, value in settings.environment.items()
                       if key in ("PATH", "LD_LIBRARY_PATH") or key.startswith("TF_VAR_")}
        environment |= {"HOME": name, "CHECKPOINT_DISABLE": "1", "AWS_EC2_METADATA_DISABLED": "true"}
        providers = {}
        for address, program in plugins.installed(data).items():
            with contextlib.closing(plugins.Plugin(program, scratch, environment)) as plugin:
                used = [(kind, type) for kind in KINDS for type in words & set(getattr(plugin.schemas.response, kind))]
                providers[address] = Steady(only(plugin.schemas, used), values)
        settings = dataclasses.replace(settings, environment=environment)
        with contextlib.closing(HoldingProxy(providers)) as proxy:
            report = create_and_destroy(Runner(settings.terraform, copy, proxy, settings),
                                        Runner(settings.pravoc, copy, proxy, settings), options, seed, rounds)
    return report


def create_and_destroy(terraform: Runner, pravoc: Runner, options: list[str], seed: int, rounds: int) -> Report:
    report = Report()
    expected = expect_plan(terraform, options, plan_graph(terraform))
    expect_apply(terraform, expected)
    check = Check("create", pravoc, expected, report, seed, rounds)
    if not check.plan(options):
        return report
    if any(expected.reads.values()):
        check.reads(options)
    if not check.apply():
        return report

    expected = expect_plan(terraform, options)
    successor = dataclasses.replace(pravoc, state=terraform.state)
    check = Check("takeover", successor, expected, report, seed, rounds)
    if check.plan(options):
        for address, action in expected.actions.items():
            if action not in ("read", "update"):
                check.find("action", address, f"Terraform and pravoc {action}")

    expected = expect_plan(terraform, [*options, "-destroy"])
    expect_apply(terraform, expected)
    check = Check("destroy", pravoc, expected, report, seed, rounds)
    if check.plan([*options, "-destroy"]):
        check.apply()
    return report
