#!/usr/bin/env python3
# ctest-labels: services
"""Each row of the catalogue for hashicorp/dns, with the real provider and a name server that follows RFC 1035."""
import ipaddress
import json
import re
import socketserver
import struct
import threading
import unittest

import catalogue_rows
from ports import HOST
from server_catalogue import ServerCase

ZONE, TARGET = "example.test.", "target.test."
NS, SOA = 2, 6
RESPONSE, AUTHORITATIVE, NAME_ERROR = 0x8000, 0x400, 3


def encoded(name):
    return b"".join(bytes([len(label)]) + label.encode() for label in name.split("."))


# For each resource type: its arguments, and the type and the data of its record.
RECORDS = {
    "dns_a_record_set": ({"addresses": ["192.0.2.1"]}, 1, ipaddress.ip_address("192.0.2.1").packed),
    "dns_aaaa_record_set": ({"addresses": ["2001:db8::1"]}, 28, ipaddress.ip_address("2001:db8::1").packed),
    "dns_cname_record": ({"cname": TARGET}, 5, encoded(TARGET)),
    "dns_mx_record_set": ({"mx": {"preference": 1, "exchange": TARGET}}, 15, struct.pack("!H", 1) + encoded(TARGET)),
    "dns_ns_record_set": ({"nameservers": [TARGET]}, NS, encoded(TARGET)),
    "dns_ptr_record": ({"ptr": TARGET}, 12, encoded(TARGET)),
    "dns_srv_record_set": ({"srv": {"priority": 1, "weight": 1, "port": 1, "target": TARGET}}, 33,
                           struct.pack("!3H", 1, 1, 1) + encoded(TARGET)),
    "dns_txt_record_set": ({"txt": ["a"]}, 16, b"\1a"),
}
ROW_OF = {kind: row for row in catalogue_rows.rows("must_not_exist", "dns") for kind in row.types}


class Query(socketserver.BaseRequestHandler):
    def handle(self):
        message, connection = self.request
        end = message.index(0, 12) + 1
        name, (code,) = message[12:end].lower(), struct.unpack_from("!H", message, end)
        self.server.asked.add((name, code))
        data = self.server.records.get((name, code))
        record = name + struct.pack("!HHIH", code, 1, 3600, len(data)) + data if data else b""
        # The servers of a delegated name are a referral, in the section for authorities.
        counts = (0, 0) if not data else (0, 1) if code == NS else (1, 0)
        exists = any(name == owner for owner, _ in self.server.records)
        flags = RESPONSE | (0 if counts[1] else AUTHORITATIVE) | (0 if exists else NAME_ERROR)
        connection.sendto(message[:2] + struct.pack("!5H", flags, 1, *counts, 0) + message[12:end + 4] + record,
                          self.client_address)


def name_of(kind, stem):
    return f"_{stem}._tcp" if kind == "dns_srv_record_set" else f"{stem}{RECORDS[kind][1]}"


def question(kind, stem):
    return encoded(f"{name_of(kind, stem)}.{ZONE}"), RECORDS[kind][1]


def arguments(kind, stem, zone=ZONE):
    return {"name": name_of(kind, stem), "zone": zone} | RECORDS[kind][0]


def resources(stem, block="it"):
    return {kind: {block: arguments(kind, stem)} for kind in RECORDS}


class Dns(ServerCase):
    providers = ("dns",)

    def setUp(self):
        super().setUp()
        self.server = self.enterContext(socketserver.UDPServer((HOST, 0), Query))
        self.server.asked = set()
        self.server.records = {question(kind, "taken"): data for kind, (_, _, data) in RECORDS.items()}
        for zone in (ZONE, "other.test."):
            self.server.records[encoded(zone), SOA] = 2 * encoded(TARGET) + struct.pack("!5I", 1, 60, 60, 60, 60)
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(self.server.shutdown)
        self.settings = {"update": {"server": HOST, "port": self.server.server_address[1], "transport": "udp"}}

    def test_each_type_of_a_rule_has_a_record(self):
        self.assertCountEqual(RECORDS, ROW_OF)

    def test_free_names(self):
        self.configure(resources("free"))
        plan = self.pravoc("plan")
        self.assertEqual(plan.findings, [])
        self.assertEqual(plan.statuses, {(f"{kind}.it", row.name): "passed" for kind, row in ROW_OF.items()})
        self.assertLessEqual({question(kind, "free") for kind in RECORDS}, self.server.asked)

    def test_taken_names(self):
        self.configure(resources("taken"))
        plan = self.pravoc("plan")
        self.assertCountEqual(plan.findings, [("warning", "already-exists", f"{kind}.it") for kind in RECORDS])

        blocks = [re.search(r"^( *)import {\n.*?^\1}", each["detail"], re.M | re.S)[0] for each in plan.diagnostics]
        self.project.write("imports.tf", "\n".join(blocks))
        self.assertEqual(self.apply().findings, [])
        self.project.remove("imports.tf")
        self.assertCountEqual([each["type"] for each in self.project.state()["resources"]], RECORDS)

        with self.subTest("a stored record is known under a new address"):
            self.project.write("main.tf.json", json.dumps({"provider": {"dns": self.settings},
                                                           "resource": resources("taken", "renamed")}))
            self.assertCountEqual(self.pravoc("plan").findings,
                                  [("warning", "move-missing", f"{kind}.it") for kind in RECORDS])

    def test_a_name_is_free_in_another_zone_and_for_another_type(self):
        text, address = "dns_txt_record_set", "dns_a_record_set"
        self.configure({address: {"it": arguments(address, "taken", "other.test.")},
                        text: {"it": arguments(text, "taken") | {"name": name_of(address, "taken")}}})
        self.assertEqual(list(self.pravoc("plan").statuses.values()), ["passed"] * 2)

    def test_two_blocks_with_one_name(self):
        self.configure({kind: {"first": arguments(kind, "free"), "it": arguments(kind, "FREE")} for kind in RECORDS})
        self.assertCountEqual(self.pravoc("plan").findings,
                              [("warning", "duplicate-identity", f"{kind}.it") for kind in RECORDS])


if __name__ == "__main__":
    unittest.main()
