"""The state API of HCP Terraform, as far as Terraform and OpenTofu need it. It executes no runs.

The organization is `acme`, and the token `TOKEN + NAME` is the user NAME. States are stored on a second host."""
import base64
import dataclasses
import hashlib
import json
import re
import threading
import uuid

from cloud_gateway import Gateway

HOST, STORAGE = "tfe.example.test", "storage.example.test"
TOKEN, SIGNATURE = "zkq7vw3xjp-", "hq5zt8wvmc"
RIGHTS = "destroy force-unlock force-delete lock unlock update queue-apply queue-run read-variable"
ORGANIZATION, BY_ID = "organizations/acme/", r"workspaces/ws-([\w-]+)"
BY_NAME = ORGANIZATION + r"workspaces/([\w-]+)"


class Refusal(Exception):
    pass


@dataclasses.dataclass
class Workspace:
    name: str
    mode: str = "local"
    tags: dict = dataclasses.field(default_factory=dict)
    variables: list = dataclasses.field(default_factory=list)
    versions: list = dataclasses.field(default_factory=list)
    pending: dict = None
    holder: str = None
    reason: str = None
    hides_state: bool = False
    inline_only: bool = False
    fresh_ids: bool = False  # as Terrakube, which makes up the id of the current version for each answer

    @property
    def state(self):
        return json.loads(self.versions[-1]["text"])

    @property
    def outputs(self):
        return json.loads(base64.b64decode(self.versions[-1]["json-state-outputs"]))

    def shown(self):
        rights = {"can-" + right: True for right in RIGHTS.split()} | {"can-read-state-versions": not self.hides_state}
        return item("workspaces", "ws-" + self.name, {
            "name": self.name, "execution-mode": self.mode, "operations": self.mode != "local",
            "terraform-version": "1.9.0", "locked": bool(self.holder), "locked-reason": self.reason,
            "tag-names": list(self.tags), "permissions": rights},
            organization={"type": "organizations", "id": "acme"},
            locked_by=self.holder and {"type": "users", "id": "user-" + self.holder},
            current_state_version=self.versions and {"type": "state-versions", "id": "sv"})

    def version(self, number):
        upload = f"https://{STORAGE}/{SIGNATURE}/{self.name}"
        return {"data": item("state-versions", f"sv-{self.name}-{number}", {
            "hosted-state-download-url": f"https://{HOST}/api/v2/download/{self.name}",
            "hosted-state-upload-url": upload, "hosted-json-state-upload-url": upload + "/json"})}

    def finalize(self, text):
        if (hashlib.md5(text).hexdigest(), json.loads(text)["serial"]) != (self.pending["md5"], self.pending["serial"]):
            raise Refusal(422, "md5 or serial does not match the content")
        self.versions.append(self.pending | {"text": text})
        self.pending = None


def variable(key, value, category="terraform", hcl=False):
    return {"key": key, "value": value, "sensitive": value is None, "category": category, "hcl": hcl}


def item(kind, name, attributes, **related):
    return {"type": kind, "id": name, "attributes": attributes,
            "relationships": {key.replace("_", "-"): {"data": data} for key, data in related.items() if data}}


def page(request, items):
    """Two items each, so that every list has several pages."""
    number, last = int(request.query.get("page[number]", 1)), max(1, -(-len(items) // 2))
    return {"data": items[2 * number - 2:2 * number], "meta": {"pagination": {
        "current-page": number, "next-page": number + 1 if number < last else None, "total-pages": last}}}


def reply(status, body):
    return status, {"Content-Type": "application/json", "TFP-API-Version": "2.6", "X-RateLimit-Reset": 0.1}, (
        body if isinstance(body, bytes) else json.dumps(body).encode())


def refusal(status, title):
    return reply(status, {"errors": [{"status": str(status), "title": title}]})


class Fixture:
    secrets = [TOKEN, SIGNATURE]

    def __init__(self):
        self.workspaces, self.requests, self.mutex = {}, [], threading.Lock()
        self.routes = {
            "GET .well-known/terraform.json": lambda _: dict.fromkeys(("tfe.v2", "tfe.v2.1", "state.v2"), "/api/v2/"),
            "GET ping": lambda _: b"",
            f"GET {ORGANIZATION}entitlement-set": lambda _: {
                "data": item("entitlement-sets", "org", {"operations": True})},
            f"GET {ORGANIZATION}workspaces": self.search,
            f"POST {ORGANIZATION}workspaces": self.create,
            f"GET {BY_NAME}": lambda _, space: {"data": space.shown()},
            f"GET {BY_ID}": lambda _, space: {"data": space.shown()},
            f"(?:DELETE|POST) {BY_NAME}(?:/actions/safe-delete)?": self.delete,
            f"POST {BY_ID}/actions/(?:lock|unlock|force-unlock)": self.lock,
            f"GET {BY_ID}/(?:all-)?vars": lambda request, space: page(
                request, [item("vars", one["key"], one) for one in space.variables]),
            f"GET {BY_ID}/(?:effective-)?tag-bindings": lambda request, space: page(request, [
                item("tag-bindings", key, {"key": key, "value": value}) for key, value in space.tags.items()]),
            f"GET {BY_ID}/current-state-version": self.current,
            r"GET state-versions/sv-(.+)-\d+": self.current,
            f"POST {BY_ID}/state-versions": self.write,
            f"PUT {SIGNATURE}/(.+)/json": lambda *_: b"",
            f"PUT {SIGNATURE}/(.+)": lambda request, space: space.finalize(request.body),
            f"GET {SIGNATURE}/(.+)": lambda _, space: space.versions[-1]["text"]}

    def __enter__(self):
        self.gateway = Gateway(lambda request: self.serve(request), [HOST, STORAGE]).__enter__()
        return self

    def __exit__(self, *_):
        self.gateway.__exit__()

    def add(self, name, **settings):
        return self.workspaces.setdefault(name, Workspace(name, **settings))

    def serve(self, request):
        self.requests.append(request)
        request.user = (request.bearer or "").partition(TOKEN)[2]
        path = request.path.removeprefix("/api/v2")[1:]
        if request.path.startswith("/api/") and not request.user or request.host == STORAGE and request.user:
            return refusal(401, "unauthorized")
        if path.startswith("download/"):
            return 307, {"Location": f"https://{STORAGE}/{path.replace('download', SIGNATURE)}"}, b""
        for pattern, answer in self.routes.items():
            match = re.fullmatch(pattern, f"{request.method} {path}")
            if match and set(match.groups()) <= set(self.workspaces):
                with self.mutex:
                    try:
                        return reply(200, answer(request, *map(self.workspaces.get, match.groups())))
                    except Refusal as refused:
                        return refusal(*refused.args)
        return refusal(404, "not found")

    def search(self, request):
        query = request.query
        tags = set(filter(None, query.get("search[tags]", "").split(",")))
        pairs = {key: query[name.replace("[key]", "[value]")] for name, key in query.items() if name.endswith("[key]")}
        return page(request, [space.shown() for name, space in sorted(self.workspaces.items())
                              if query.get("search[name]", "") in name and tags <= set(space.tags)
                              and pairs.items() <= space.tags.items()])

    def create(self, request):
        data = json.loads(request.body)["data"]
        tags = [one["attributes"] for kind in ("tags", "tag-bindings")
                for one in data.get("relationships", {}).get(kind, {}).get("data", [])]
        return {"data": self.add(data["attributes"]["name"], mode=data["attributes"].get("execution-mode", "remote"),
                                 tags={tag.get("name") or tag["key"]: tag.get("value", "") for tag in tags}).shown()}

    def delete(self, request, space):
        if request.method == "POST" and (space.holder or space.versions and space.state["resources"]):
            raise Refusal(409, "the workspace is locked or has resources")
        del self.workspaces[space.name]

    @staticmethod
    def lock(request, space):
        locks = request.path.endswith("/lock")
        if locks == bool(space.holder) or request.path.endswith("/unlock") and space.holder != request.user:
            raise Refusal(409, "the workspace is already " + ("locked" if space.holder else "unlocked"))
        space.holder = request.user if locks else None
        space.reason = json.loads(request.body).get("reason") if locks else None
        return {"data": space.shown()}

    @staticmethod
    def current(_, space):
        if not space.versions or space.hides_state:
            raise Refusal(404, "not found")
        return space.version(uuid.uuid4().int if space.fresh_ids else len(space.versions))

    @staticmethod
    def write(request, space):
        given, number = json.loads(request.body)["data"]["attributes"], len(space.versions) + 1
        if space.holder != request.user:
            raise Refusal(409, "the workspace must be locked by who writes")
        if space.inline_only and not given.get("state"):
            raise Refusal(422, "param is missing or the value is empty: state")
        if space.versions and not given.get("force") and given["md5"] != space.versions[-1]["md5"] and (
                given["lineage"] != space.state["lineage"] or given["serial"] <= space.state["serial"]):
            raise Refusal(409, "another lineage, or a serial that is not higher")
        space.pending = given
        if given.get("state"):
            space.finalize(base64.b64decode(given["state"]))
        return space.version(number)
