"""Every command of `pravoc help`, for the tests that must cover them all. secrets.channels fails if one is missing."""
import pathlib

FAILING_PEER = pathlib.Path(__file__).resolve().with_name("failing_peer.sh")

# With the arguments that bring each closest to providers and values. The commands that change the state come last.
COMMANDS = {
    "affected": ["-since=HEAD -json"], "compare": ["-with=PEER"], "discover": [""], "drift": ["", "-json", "-markdown"],
    "check": ["", "-prove"], "audit": [""], "init": [""], "get": [""], "validate": [""], "fmt": ["-check"],
    "providers": ["", "schema -json"], "modules": ["-json"], "schema": ["terraform_data"],
    "plan": ["", "-incremental", "-minimal-refresh", "-summary"],
    "why": ["ADDRESS", "-json ADDRESS"], "query": [""], "show": ["", "-json"],
    "output": [""], "graph": ["", "-type=plan"], "state": ["list", "show ADDRESS", "identities -json", "pull"],
    "workspace": ["list"], "force-unlock": ["-force 1"], "console": ["", "-plan"], "eval": ["EXPRESSION"],
    "cue": ["eval -e 1"], "functions": [""], "metadata": ["functions -json"], "ir": [""], "lsp": [""],
    "explain": ["secret-in-state"], "version": [""], "help": [""], "test": ["", "-verbose", "-verbose -json"],
    "refresh": [""], "taint": ["ADDRESS"], "untaint": ["ADDRESS"], "import": ["ADDRESS 1"],
    "recover": ["", "-json"], "apply": ["-auto-approve"], "destroy": ["-auto-approve"]}


def command_lines(address, expression):
    """Lists of arguments, about one resource instance and one expression."""
    words = {"ADDRESS": address, "EXPRESSION": expression, "-with=PEER": f"-with={FAILING_PEER}"}
    return [[name, *(words.get(word, word) for word in row.split())] for name, rows in COMMANDS.items() for row in rows]
