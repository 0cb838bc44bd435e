"""Values for every argument of the built-in providers, as source text. The test fails if an argument is missing."""

KEEPERS = ["null", "{}", "{ a = null }", '{ a = "" }', '{ a = "x" }', '{ a = "x", b = null }', '{ a = "y" }']
STRINGS = ["null", '""', '"a"', '"b"']
FLAGS = ["null", "true", "false"]
COUNTS = ["null", "0", "1"]
MODES = ["null", '"0777"', '"777"', '"0700"']
# The same key in another layout, and another key.
KEYS = ["local.key", "trimspace(local.key)", '"${local.key}\\n"', 'replace(local.key, "\\n", "\\r\\n")',
        "local.other_key"]

TEXT = {"keepers": KEEPERS, "length": ["4", "5"], "override_special": [*STRINGS, '"§"'],
        **dict.fromkeys(("upper", "lower", "numeric", "number", "special"), FLAGS),
        **dict.fromkeys(("min_upper", "min_lower", "min_numeric", "min_special"), COUNTS)}
SUBJECT_PARTS = ("common_name", "country", "email_address", "locality", "organization", "organizational_unit",
                 "postal_code", "province", "serial_number")
NAMES = {"dns_names": ["null", "[]", '["a.test"]', '["a.test", "b.test"]', '["b.test", "a.test"]'],
         "ip_addresses": ["null", "[]", '["::1"]', '["0::1"]'], "uris": ["null", "[]", '["spiffe://a/b"]'],
         "subject.street_address": ["null", "[]", '["b", "a"]'],
         **{f"subject.{part}": STRINGS[:3] for part in SUBJECT_PARTS}}
CERTIFICATE = {"validity_period_hours": ["24", "0", "48"], "early_renewal_hours": [*COUNTS, "24"],
               "allowed_uses": ["[]", '["server_auth", "cert_signing"]', '["cert_signing", "server_auth"]'],
               "is_ca_certificate": FLAGS, "max_path_length": ["null", "-1", "0", "1"], "set_subject_key_id": FLAGS}
FILE = {"filename": ['"made/@"', '"./made/@"'], "content": ['""', '"a"'], "content_base64": ['""', '"YQ=="'],
        "source": ['"text"', '"./text"'], "file_permission": MODES, "directory_permission": MODES}
# A file takes exactly one of these.
CONTENTS = ("content", "content_base64", "source", "sensitive_content")

# By resource type: the arguments of the base object, and the values that each argument is changed from and to.
# `@` stands for a name that is unique to the object.
RESOURCES = {
    "null_resource": ({}, {"triggers": KEEPERS}),
    "random_bytes": ({"length": "4"}, {"keepers": KEEPERS, "length": ["4", "5"]}),
    "random_id": ({"byte_length": "4"}, {"keepers": KEEPERS, "byte_length": ["4", "0"], "prefix": STRINGS}),
    "random_integer": ({"min": "1", "max": "1000", "seed": '"s"'},
                       {"keepers": KEEPERS, "min": ["1", "-1"], "max": ["1", "9007199254740993"], "seed": STRINGS}),
    "random_password": ({"length": "4"}, TEXT),
    "random_pet": ({}, {"keepers": KEEPERS, "length": ["null", "2", "1", "0"], "prefix": STRINGS,
                        "separator": ["null", '"-"', '""']}),
    "random_shuffle": ({"input": '["a", "b", "c"]', "seed": '"s"'},
                       {"keepers": KEEPERS, "input": ["[]", '["a", null]', '["a", "b"]', '["b", "a"]'],
                        "result_count": [*COUNTS, "3", "7"], "seed": STRINGS}),
    "random_string": ({"length": "4"}, TEXT),
    "random_uuid": ({}, {"keepers": KEEPERS}),
    "random_uuid4": ({}, {"keepers": KEEPERS}),
    "random_uuid7": ({}, {"keepers": KEEPERS}),
    "local_file": ({"filename": '"made/@"', "content": '"a"'}, {**FILE, "sensitive_content": ['""', '"a"']}),
    "local_sensitive_file": ({"filename": '"made/@"', "content": '"a"'}, FILE),
    "tls_private_key": ({"algorithm": '"ECDSA"'},
                        {"algorithm": ['"RSA"', '"ECDSA"', '"ED25519"'], "rsa_bits": ["null", "2048", "256", "0"],
                         "ecdsa_curve": ["null", '"P224"', '"P256"', '"P384"', '"P521"']}),
    "tls_cert_request": ({"private_key_pem": "local.key"}, {"private_key_pem": KEYS, **NAMES}),
    "tls_self_signed_cert": ({"private_key_pem": "local.key", "validity_period_hours": "24", "allowed_uses": "[]",
                              "is_ca_certificate": "true", "set_subject_key_id": "true",
                              "subject.organization": '"o"', "subject.common_name": '"c"'},
                             {"private_key_pem": KEYS, "set_authority_key_id": FLAGS, **CERTIFICATE, **NAMES}),
    "tls_locally_signed_cert": ({"ca_private_key_pem": "local.key", "ca_cert_pem": "local.authority",
                                 "cert_request_pem": "local.request", "validity_period_hours": "24",
                                 "allowed_uses": "[]", "is_ca_certificate": "true"},
                                {"ca_private_key_pem": KEYS[:-1], **CERTIFICATE,
                                 "ca_cert_pem": ["local.authority", '"${local.authority}\\n"',
                                                 '"${local.authority}${local.authority}"'],
                                 "cert_request_pem": ["local.request", "trimspace(local.request)",
                                                      '"${local.request}\\n"']}),
}

# Objects that the released provider fails to create. It must still accept them from the built-in one.
NOT_CREATED = [("random_integer", {"seed": '""'}), ("random_pet", {"prefix": '""'})]

# Arguments that only the built-in provider has. `init` keeps it for a configuration that uses one.
BUILTIN_ONLY = {"tls_cert_request": "private_key_pem", "tls_self_signed_cert": "private_key_pem",
                "tls_locally_signed_cert": "ca_private_key_pem"}

# Attributes that are drawn at random, or follow from what is.
DRAWN = {"id", "result", "base64", "hex", "dec", "b64_url", "b64_std", "bcrypt_hash", "cert_pem", "cert_request_pem",
         "validity_start_time", "validity_end_time", "private_key_pem", "private_key_pem_pkcs8", "private_key_openssh",
         "public_key_pem", "public_key_openssh", "public_key_fingerprint_md5", "public_key_fingerprint_sha256"}

UUID = "aabbccdd-eeff-4011-a233-445566778899"
UUID_SPELLINGS = [UUID, UUID.upper(), UUID.replace("-", ""), f"urn:uuid:{UUID}", f"{{{UUID}}}", UUID[1:]]
IMPORT_IDS = {
    "random_bytes": ["AAECAw==", "AAECAx==", "AAECAw", "-_-_"],
    "random_id": ["p-9hUg", "p-9hUh", "a,b-,p-9hUg", ",p-9hUg", "p+9hUg", "p-9hUg=="],
    "random_integer": ["3,1,5", "-3,-5,5,s", "03,1,5", "+3,+1,+5", "3,1,5,", "9,1,5", "3,1", "3,1,5x", "+-3,1,5"],
    "random_password": ["abcd", "ab§d", "x" * 80],
    "random_string": ["abcd", "ab§d", " a "],
    "random_uuid": UUID_SPELLINGS,
    "random_uuid4": UUID_SPELLINGS,
    "random_uuid7": UUID_SPELLINGS,
    "random_pet": ["a-b"],
    "null_resource": ["1"],
}

# Changes to a base object that may or may not be valid: both providers must accept them, or both refuse.
DOUBTFUL = [
    ("random_string", {"length": "0"}),
    ("random_string", {"length": "1.5"}),
    ("random_string", {"min_upper": "3", "min_lower": "2"}),
    ("random_string", dict.fromkeys(("upper", "lower", "special", "numeric"), "false")),
    ("random_string", dict.fromkeys(("upper", "lower", "special", "number"), "false")),
    ("random_string", {"number": "true", "numeric": "false"}),
    ("random_bytes", {"length": "0"}),
    ("random_integer", {"max": "0"}),
    ("random_pet", {"length": "-1"}),
    ("random_pet", {"length": "101"}),
    ("local_file", {"content": "null"}),
    ("local_file", {"content_base64": '"YQ"'}),
    ("local_file", {"content_base64": '"YWJj\\nZA==\\n"'}),
    ("local_file", {"file_permission": '"1777"'}),
    ("local_file", {"file_permission": '"64"'}),
    ("tls_private_key", {"algorithm": '"rsa"'}),
    ("tls_private_key", {"algorithm": '"RSA"', "rsa_bits": "512"}),
    ("tls_cert_request", {"uris": '[""]'}),
    ("tls_cert_request", {"ip_addresses": '[""]'}),
    ("tls_self_signed_cert", {"uris": '[""]'}),
    ("tls_self_signed_cert", {"dns_names": '[""]'}),
    ("tls_self_signed_cert", {"allowed_uses": '["flying"]'}),
    ("tls_self_signed_cert", {"allowed_uses": "[null]"}),
    ("tls_self_signed_cert", {"validity_period_hours": "-1"}),
    ("tls_self_signed_cert", {"max_path_length": "-2"}),
]
PROXIES = ["", 'url = "socks5://127.0.0.1:1"', 'url = "ftp://127.0.0.1:1"', 'url = "127.0.0.1:1"', 'url = "http://"',
           'url = "HTTP://127.0.0.1:1"', 'url = "http://127.0.0.1:1"\nfrom_env = false', 'username = "a"',
           'url = "http://127.0.0.1:1"\nusername = "a"', 'url = "http://127.0.0.1:1"\npassword = "a"']

# Data sources, besides the certificates and keys that the test makes.
DATA_SOURCES = {
    "null_data_source": [{}, {"inputs": "{}"}, {"inputs": '{ a = "x", b = null }'}, {"has_computed_default": '""'},
                         {"has_computed_default": '"a"'}],
    "local_file": [{"filename": f'"{name}"'} for name in ("text", "empty", "binary")],
    "local_sensitive_file": [{"filename": f'"{name}"'} for name in ("text", "empty", "binary")],
    "local_command": [{"command": '"true"'}, {"command": '"cat"', "stdin": '"a\\n"'},
                      {"command": '"cat"', "stdin": '""', "arguments": "[]"},
                      {"command": '"cat"', "arguments": '["binary", null]'},
                      {"command": '"ls"', "working_directory": '"directory"'},
                      {"command": '"sh"', "arguments": '["-c", "echo e >&2; exit 3"]',
                       "allow_non_zero_exit_code": "true"}],
}
