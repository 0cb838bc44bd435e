"""A project with objects of the provider `depot`, in which tests follow advice."""
from harness import ProjectCase, block


def moved(source, destination, keyword="moved"):
    return block(keyword, f"from = {source}", f"to = {destination}")


def local_backend(path):
    return {"backend.tf": block("terraform", block('backend "local"', f'path = "{path}"'))}


def field(path, name, more="", kind="item"):
    """A resource of a specification. `name` is an expression."""
    return f"{path}: $depot.#Resource.depot_{kind} & {{name: {name}, {more}}}\n"


def specification(text, provider="$depot: depot.#Provider"):
    return {"main.cue": f'package estate\nimport "pravo.dev/providers/acme/depot"\n{provider}\n{text}'}


def table(path, struct="", element=""):
    """A specification whose object `PATH.x` gets its key from a data source."""
    keys = 'keys: $depot.#Data.depot_kind & {name: "keys"}\n'
    loop = 'for key in strings.Fields(keys.secret) {\n' + field("(key)", "key", element) + "}"
    return {"depot/main/kind/keys": "x"} | specification(f"{keys}{path}: {{\n{struct}\n{loop}\n}}\n",
                                                         'import "strings"\n$depot: depot.#Provider')


class Advised(ProjectCase):
    plugins = {"depot": "PRAVOC_PROVIDER"}
    in_process = True

    def configure(self, files):
        self.write(files)
        self.pravoc("init")

    def deploy(self, files, *options):
        """Applies a configuration in a new directory."""
        self.fresh_directory()
        self.configure(files)
        self.apply(*options)

    def plan(self, files, *options, code=0):
        self.write(files)
        return self.pravoc("plan", *options, code=code)

    def objects(self):
        return sorted(file.name for file in self.path.glob("depot/*/*/*"))

    def addresses(self, *options):
        listed = self.pravoc("state", "list", *options, code=None)
        self.assertTrue(listed.returncode == 0 or "[no-state]" in listed.stderr, listed.stderr)
        return listed.stdout.splitlines()

    def assert_kept(self, *names, added=0, options=()):
        """An apply destroys nothing and warns of nothing, and then exactly these objects exist."""
        applied = self.apply(*options)
        self.assertIn(f" {added} added, 0 changed, 0 destroyed", applied.stdout)
        self.assertNotIn("warning:", applied.stderr)
        self.assertEqual(self.objects(), sorted(names))
