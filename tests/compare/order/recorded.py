"""Terraform's answers for a batch, recorded with each name replaced by its number in a list."""
import pathlib

from answer import Answer
from batch import STEPS
from recordings import Recording

FILE = pathlib.Path(__file__).with_name("recorded.json")


def packed(batch, answers):
    names = {}

    def row(key, value):
        words = [key, value] if isinstance(value, str) else [key, *value]
        return " ".join(str(names.setdefault(word, len(names))) for word in words)
    steps = {step: {field: ",".join(row(*item) for item in sorted(table.items()))
                    for field, table in vars(answer.restricted(batch.indexes)).items()}
             for step, answer in answers.items()}
    return {"names": list(names), "steps": steps, "left out": sorted(batch.left_out)}


def unpacked(record, step):
    def table(field, text):
        rows = ([record["names"][int(number)] for number in row.split()] for row in text.split(",") if row)
        return {key: rest[0] if field == "actions" else rest for key, *rest in rows}
    return Answer(**{field: table(field, text) for field, text in record["steps"][step].items()})


def answers(batch, terraform):
    """Asks Terraform only to record: whether it finds a cycle through a provider varies from run to run."""
    question = [[batch.files(step), batch.options(step)] for step in STEPS]
    recording = Recording(FILE, "terraform-1.15")
    if not recording.updating:
        recording.program = None
    record = recording.answer(f"seed {batch.arguments.seed} batch {batch.number}", question,
                              lambda _: packed(batch, batch.ask(terraform)))
    batch.left_out = dict.fromkeys(record["left out"], "as recorded")
    batch.indexes -= batch.left_out.keys()
    return {step: unpacked(record, step) for step in STEPS}
