"""Computed blocks and planned private data of protocol 6.11, with a provider written from the protocol's definition."""
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools/compare"))
import protocol  # noqa: E402
from harness import Case  # noqa: E402
from proxy import Proxy  # noqa: E402
from values import Unknown, encode  # noqa: E402

DEFAULT_RULE = {"port": "443"}
DEFAULTS = {"single": DEFAULT_RULE, "list": [DEFAULT_RULE], "set": [DEFAULT_RULE], "map": {"default": DEFAULT_RULE}}


class Firewall:
    """Computes the `rule` blocks of a resource that has none."""

    def __init__(self, nesting):
        self.nesting, self.plans = nesting, []
        schema = protocol.message("Schema")()
        schema.block.attributes.add(name="name", type=b'"string"', optional=True)
        rule = schema.block.block_types.add(type_name="rule", nesting=protocol.NESTING.index(nesting)).block
        rule.computed = True
        rule.attributes.add(name="port", type=b'"string"', optional=True)
        response = protocol.message("GetProviderSchema.Response")()
        response.resource_schemas["wall_a"] = schema.SerializeToString()
        self.schemas = protocol.Schemas(6, response.SerializeToString(), b"")

    def answer(self, connection, call, payload):
        request, response = call.fields, protocol.message(f"{call.method}.Response")()
        if call.method == "UpgradeResourceState":
            response.upgraded_state.msgpack = encode(request["raw_state"])
        elif call.method == "ReadResource":
            response.new_state.msgpack = encode(request["current_state"])
        elif call.method == "PlanResourceChange":
            sent = protocol.message("PlanResourceChange.Request").FromString(payload)
            self.plans.append(sent)
            planned = request["proposed_new_state"]
            if planned["rule"] is None and sent.client_capabilities.computed_blocks_allowed:
                planned["rule"] = Unknown()
            response.planned_state.msgpack = encode(planned)
            response.planned_private = b"plan %d" % len(self.plans)
        elif call.method == "ApplyResourceChange":
            state = request["planned_state"]
            if state and isinstance(state["rule"], Unknown):
                state["rule"] = DEFAULTS[self.nesting]
            response.new_state.msgpack = encode(state)
        return [response.SerializeToString()]


class LaterProtocol(Case):
    def start(self, nesting):
        provider = Firewall(nesting)
        proxy = Proxy({"registry.terraform.io/hashicorp/wall": provider})
        proxy.listener = provider
        self.addCleanup(proxy.close)
        self.project = self.new_project({})
        self.project.environment |= proxy.variables
        return provider

    def write(self, body):
        self.project.write("main.tf", f'resource "wall_a" "a" {{\n{body}\n}}\n'
                                      'output "rule" { value = wall_a.a.rule }')

    def rule(self):
        return self.project.json("output", "-json", "rule")

    def test_computed_blocks(self):
        for nesting, default in DEFAULTS.items():
            with self.subTest(nesting):
                self.start(nesting)
                self.write("")
                self.project.says("plan -out=plan", "rule = (known after apply)")
                self.project.json("show", "-json", "plan")
                self.project.run("apply", "plan")
                self.assertEqual(self.rule(), default)
                self.project.run("plan", "-detailed-exitcode")
                self.write('name = "edited"')
                self.project.says("apply -auto-approve", "0 added, 1 changed, 0 destroyed")
                self.assertEqual(self.rule(), default)
                self.write('rule %s { port = "80" }' % ('"own"' if nesting == "map" else ""))
                self.project.apply()
                self.assertIn("80", str(self.rule()))
                self.assertNotIn("443", str(self.rule()))
                self.project.says("destroy -auto-approve", "1 destroyed")

    def test_the_plan_of_an_apply_gets_the_saved_private_data(self):
        provider = self.start("list")
        self.write("")
        self.project.run("plan", "-out=plan")
        self.project.run("apply", "plan")
        self.assertEqual([sent.planned_private for sent in provider.plans], [b"", b"plan 1"])
        self.assertTrue(provider.plans[0].client_capabilities.store_planned_private)


if __name__ == "__main__":
    unittest.main()
