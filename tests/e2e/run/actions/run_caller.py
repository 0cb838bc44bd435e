#!/usr/bin/env python3
# ctest-labels: terraform
"""`caller` in the configuration of an action, with the commands of hashicorp/local."""
import unittest

from configurations import action, resource, trigger
from harness import Case

VARIABLES = 'variable "keys" { default = "x y" }\nvariable "step" { default = 0 }\n'
EACH = 'for_each = toset(split(" ", var.keys))\ninput = "${each.key}${var.step}"\n'
APPLY = "apply -auto-approve"


class Caller(Case):
    providers = ("local",)

    def start(self, text):
        self.project.write({"log": "", "main.tf": VARIABLES + text})
        self.project.run("init")

    def log(self):
        words = self.project.read("log").split()
        self.project.write("log", "")
        return sorted(words)

    def test_each_instance_is_the_caller_of_its_own_invocation(self):
        self.start(action("before", "echo before-${caller.input} >>log") +
                   action("after", "echo after-${caller.output} >>log") +
                   resource("a", EACH, trigger("before_create, before_update", "before") +
                            trigger("after_create, after_update", "after")))
        self.project.says("plan -out=plan", "before-x0", "before-y0", "4 to invoke")
        self.project.run("apply", "plan")
        self.assertEqual(self.log(), ["after-x0", "after-y0", "before-x0", "before-y0"])
        self.project.says(f"{APPLY} -var=step=1")
        self.assertEqual(self.log(), ["after-x1", "after-y1", "before-x1", "before-y1"])

    def test_several_resources_and_a_loop(self):
        said = action("say", 'echo ${join(" ", [for n in [1, 2] : "${caller.id}-${n}"])} >>log')
        self.start(said + resource("a", "count = 2", trigger("after_create", "say")) +
                   resource("b", "", trigger("after_create", "say")))
        self.project.apply()
        ids = [instance["attributes"]["id"] for name in "ab" for instance in self.project.instances(name)]
        self.assertEqual(self.log(), sorted(f"{one}-{n}" for one in ids for n in (1, 2)))

    def test_a_destroy_gives_the_object_that_goes(self):
        self.start(action("backup", "echo ${caller.output} >>log") +
                   resource("a", EACH + "triggers_replace = var.step", trigger("before_destroy", "backup")))
        self.project.apply()
        self.project.says(f"{APPLY} -var=step=1")
        self.assertEqual(self.log(), ["x0", "y0"])
        self.project.apply("-var=step=1", "-var=keys=x")
        self.assertEqual(self.log(), ["y1"])
        self.project.says("destroy -auto-approve")
        self.assertEqual(self.log(), ["x1"])

    def test_a_deposed_object_is_its_own_caller(self):
        body = 'input = var.step\ntriggers_replace = var.step\nprovisioner "local-exec" {\nwhen = destroy\n' \
               'command = "test -e saved${self.output}"\n}'
        self.start(action("backup", "test -e allowed && sleep 0.${3 * caller.output} && touch saved${caller.output}") +
                   resource("a", body, "create_before_destroy = true\n" + trigger("before_destroy", "backup")))
        self.project.apply()
        self.project.says(f"{APPLY} -var=step=1", "failed before the destroy", code=1)
        self.project.write("allowed", "")
        self.project.says("plan -destroy -out=plan", "saved0", "saved1", "2 to invoke")
        self.project.run("apply", "plan")
        self.assertEqual(self.project.instances("a"), [])

    def test_a_guessed_secret_stays_hidden(self):
        for command, body in (("${caller.input}", "input = var.db_password"),
                              ("${caller.input} ${var.db_password}", EACH)):
            self.start('variable "db_password" { default = "marmot-glacier" }\n' + action("say", f"echo {command}") +
                       resource("a", body, trigger("before_create", "say")))
            self.assertNotIn("marmot", self.project.says("plan", "to invoke"))

    def test_a_sensitive_attribute_stays_hidden(self):
        self.start('variable "token" {\ndefault = "s3cret-of-caller"\nsensitive = true\n}\n' +
                   action("say", "echo ${caller.input} | tee -a log") +
                   resource("a", "input = var.token", trigger("before_create, after_create, before_destroy", "say")))
        self.assertIn("action.local_command.say", self.project.run("check", "-prove").stdout)
        for command in ("apply", "destroy"):
            done = self.project.run(command, "-auto-approve")
            self.assertNotIn("s3cret", done.stdout + done.stderr)
        self.assertEqual(self.log(), ["s3cret-of-caller"] * 3)

    def test_what_is_refused(self):
        self.start(action("early", "echo ${caller.id} >>log") + resource("a", "", trigger("before_create", "early")))
        self.project.says(APPLY, "must be known at plan time", code=1)
        self.project.says(f"{APPLY} -invoke=action.local_command.early", "only a trigger can invoke it", code=1)
        self.assertEqual(self.log(), [])
        self.start(action("say", "echo ${caller.inptu}") + resource("a", "", trigger("after_create", "say")))
        self.project.says("check", "`inptu`", code=1)
        self.start(action("say", "echo ${upper(caller)}") + resource("a", "", trigger("after_create", "say")))
        self.project.says("plan", "${upper(caller)}", code=1)
        self.start(resource("a", "input = caller.id", ""))
        self.project.says("check", "caller.id", "only in the `config` block", code=1)


if __name__ == "__main__":
    unittest.main()
