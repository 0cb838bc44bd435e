"""A project whose commands may print no credential."""
from harness import Project, require


class GuardedProject(Project):
    secrets = ()

    def guard(self, output):
        require("no credential is shown", not any(secret in output for secret in self.secrets), output)
        return output

    def run(self, *arguments, **options):
        """The result also has `output`: both streams."""
        done = super().run(*arguments, **options)
        done.output = self.guard(done.stdout + done.stderr)
        return done
