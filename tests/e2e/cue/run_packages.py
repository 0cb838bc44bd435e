#!/usr/bin/env python3
# ctest-labels: services
"""The packages that `init` generates from released providers, judged by the real `cue`."""
import pathlib
import sys

from harness import expect, main, peers
from spec_directory import Directory

SPECIFICATION = """package estate

import (
    "pravo.dev/pravo"
    "pravo.dev/providers/hashicorp/aws"
    "pravo.dev/providers/hashicorp/local"
    "pravo.dev/providers/hashicorp/null:null_"
    "pravo.dev/providers/hashicorp/random"
)

$aws: aws.#Provider & {region: "eu-west-1", assume_role: [{role_arn: "arn:aws:iam::123456789012:role/a"}]}
$local:  local.#Provider
$null:   null_.#Provider
$random: random.#Provider & {$version: ">= 3.0"}

bucket: $aws.#Resource.aws_s3_bucket & {tags: team: "data", $lifecycle: prevent_destroy: true}
word: $random.#Resource.random_password & {length: 9, number: false}
hook: $null.#Resource.null_resource & {triggers: arn: bucket.arn}
there: $local.#Function.direxists & {args: ["."]}
found: pravo.#Output & {value: there.result}
"""
MISTAKES = ('bucket: buckett: "a"', 'word: upper: "yes"', "there: args: [_, _]", '$aws: assume_role: [{role: "a"}]')


def body(directory: str) -> None:
    cue = peers.program("cue")
    work = Directory(pathlib.Path(directory) / "work", peers.environment("aws", "local", "null", "random"))
    work.write("main.cue", SPECIFICATION)
    work.says("init", "cue.mod/gen/pravo.dev/providers/hashicorp/aws/provider.cue")
    expect("the lock file has the constraint", work.holders('">= 3.0', ".terraform.lock.hcl"), "it does not")
    expect("descriptions are comments", work.holders("\t// The length of the string desired.", "cue.mod"), "none is")
    work.run("vet", "-c=false", ".", program=cue, CUE_REGISTRY="none")
    text = work.says("check", "no errors")
    expect("check has every schema", "no schema" not in text, text)
    work.write("mistakes.cue", "package estate\n\n" + "\n".join(MISTAKES) + "\n")
    answer = work.run("vet", "-c=false", ".", program=cue, code=1, CUE_REGISTRY="none")
    for path in ("word.upper", "there.args"):
        expect(f"cue refuses {path}", path in answer.stderr, answer)
    work.says("check", "buckett", code=1)


if __name__ == "__main__":
    sys.exit(main(body))
