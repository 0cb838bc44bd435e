"""The part of Google Cloud Storage that a state needs, after the documentation of its JSON API. It also has the one
request of the XML API by which Google's Go library downloads."""
import base64
import dataclasses
import hashlib
import json
import re
import threading
import time

from cloud_gateway import json_reply

PAGE = 2  # the service may return fewer results than were asked for


def crc_entry(value):
    for _ in range(8):
        value = (value >> 1) ^ (0x82F63B78 if value & 1 else 0)
    return value


CRC_TABLE = [crc_entry(byte) for byte in range(256)]


def hashes(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc = CRC_TABLE[(crc ^ byte) & 0xFF] ^ (crc >> 8)
    return {"crc32c": base64.b64encode((crc ^ 0xFFFFFFFF).to_bytes(4, "big")).decode(),
            "md5Hash": base64.b64encode(hashlib.md5(data).digest()).decode()}


def error(status, reason, message):
    return json_reply({"error": {"code": status, "message": message,
                                 "errors": [{"domain": "global", "reason": reason, "message": message}]}}, status)


@dataclasses.dataclass
class Object:
    data: bytes
    generation: int
    hashes: dict
    key: str | None
    kms_key: str | None


class Storage:
    """One bucket."""

    def __init__(self, bucket):
        self.bucket, self.objects = bucket, {}
        self.generation = time.time_ns() // 1000
        self.mutex = threading.RLock()

    def put(self, name, data, key=None, kms_key=None):
        with self.mutex:
            self.generation += 1
            self.objects[name] = Object(data, self.generation, hashes(data), key, kms_key)

    def serve(self, request):
        match = re.fullmatch(r"(/upload|/download)?/storage/v1/b/([^/]+)/o(?:/(.+))?", request.path)
        prefix, bucket, name = match.groups() if match else ("xml", *request.path[1:].partition("/")[::2])
        if bucket != self.bucket:
            return error(404, "notFound", "The specified bucket does not exist.")
        key = request.headers.get("x-goog-encryption-key")
        if key and (request.headers.get("x-goog-encryption-algorithm") != "AES256"
                    or base64.b64decode(request.headers.get("x-goog-encryption-key-sha256", ""))
                    != hashlib.sha256(base64.b64decode(key)).digest()):
            return error(400, "customerEncryptionKeySha256IsInvalid", "The hash of the key is missing or wrong.")
        with self.mutex:
            if (request.method, prefix, name) == ("POST", "/upload", None):
                return self.insert(request, key)
            if (request.method, name) == ("GET", None):
                return self.list(request.query)
            generation = int(request.query.get("generation", 0))
            if name not in self.objects or generation not in (0, self.objects[name].generation):
                return error(404, "notFound", f"No such object: {bucket}/{name}")
            if refusal := self.unmet_condition(request, name):
                return refusal
            if request.method == "DELETE":
                del self.objects[name]
                return 204, {}, b""
            if request.method != "GET":
                return error(405, "methodNotAllowed", "The mock does not have this method.")
            if prefix == "xml" or request.query.get("alt") == "media":
                return self.download(self.objects[name], key)
            return json_reply(self.resource(name))

    def unmet_condition(self, request, name):
        current = self.objects[name].generation if name in self.objects else 0
        if int(request.query.get("ifGenerationMatch", current)) != current:
            return error(412, "conditionNotMet", "A precondition does not hold.")
        return None

    def resource(self, name):
        found = self.objects[name]
        return {"kind": "storage#object", "bucket": self.bucket, "name": name, "generation": str(found.generation),
                "metageneration": "1", "size": str(len(found.data)), **found.hashes}

    def insert(self, request, key):
        if request.query.get("uploadType") != "multipart":
            return error(400, "invalid", "The mock has only multipart uploads.")
        parts = (b"\r\n" + request.body).split(b"\r\n--" + request.headers.get_param("boundary").encode())
        described, data = (part.partition(b"\r\n\r\n")[2] for part in parts[1:-1])
        described = json.loads(described)
        name, kms_key = request.query.get("name") or described["name"], request.query.get("kmsKeyName")
        if key and kms_key:
            return error(400, "invalid", "Only one kind of key may be given.")
        for kind, value in hashes(data).items():
            if described.get(kind, value) != value:
                return error(400, "invalid", f"Provided {kind} doesn't match calculated {kind}.")
        if refusal := self.unmet_condition(request, name):
            return refusal
        self.put(name, data, key, kms_key)
        return json_reply(self.resource(name))

    def download(self, found, key):
        if key != found.key:
            return error(400, "resourceIsEncryptedWithCustomerEncryptionKey" if not key
                         else "customerEncryptionKeyIsIncorrect" if found.key
                         else "resourceNotEncryptedWithCustomerEncryptionKey", "The key is not that of the object.")
        return 200, {"X-Goog-Generation": found.generation, "X-Goog-Metageneration": 1,
                     "X-Goog-Hash": "crc32c={crc32c},md5={md5Hash}".format(**found.hashes),
                     "X-Goog-Stored-Content-Encoding": "identity"}, found.data

    def list(self, query):
        prefix, delimiter = query.get("prefix", ""), query.get("delimiter")
        entries = set()
        for name in self.objects:
            if name.startswith(prefix):
                head, found, _ = name[len(prefix):].partition(delimiter) if delimiter else (name[len(prefix):], "", "")
                entries.add((prefix + head + found, bool(found)))
        after = base64.b64decode(query.get("pageToken", "")).decode()
        rest = sorted(entry for entry in entries if entry[0] > after)
        page = rest[:min(PAGE, int(query.get("maxResults", PAGE)))]
        reply = {"kind": "storage#objects", "items": [self.resource(name) for name, folder in page if not folder],
                 "prefixes": [name for name, folder in page if folder],
                 "nextPageToken": base64.b64encode(page[-1][0].encode()).decode() if page != rest else None}
        return json_reply({name: value for name, value in reply.items() if value})
