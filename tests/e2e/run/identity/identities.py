"""An initialized project, and the parts of its plans and states that are about identities."""
from harness import Project


class Identities(Project):
    def __init__(self, path, files, program, environment):
        super().__init__(path, files, program, environment | {"TF_INPUT": "0"})
        for folder in ("objects", "cloud"):
            (self.path / folder).mkdir()
        self.run("init")

    def recorded(self):
        """The version and the identity of each object in the state file that has one."""
        return sorted(((f"{resource['name']}{' deposed' if 'deposed' in instance else ''}",
                        instance["identity_schema_version"], instance["identity"])
                       for resource in self.state()["resources"] for instance in resource["instances"]
                       if "identity" in instance), key=lambda row: row[0])

    def planned(self, *options):
        """Saves a plan as `saved`, and returns what its JSON says of identities."""
        self.run("plan", "-out=saved", *options)
        plan = self.json("show", "-json", "saved")
        kept = ("actions", "importing", "before_identity", "after_identity")
        out = {kind: {row["address"]: {key: row["change"][key] for key in kept if key in row["change"]}
                      for row in plan.get(kind, [])} for kind in ("resource_changes", "resource_drift")}
        return out | {"planned": shown(plan["planned_values"]),
                      "prior": shown(plan.get("prior_state", {}).get("values", {}))}

    def shown(self):
        return shown(self.json("show", "-json")["values"])


def shown(values):
    return {row["address"]: {key: value for key, value in row.items() if key.startswith("identity")}
            for row in values.get("root_module", {}).get("resources", [])}
