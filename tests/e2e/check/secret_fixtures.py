"""What the tests of `secret-in-state` and of the schema index share."""
import json

PASSWORD = 'resource "random_password" "p" {\n  length = 24\n}\n'
SECRET_VARIABLE = 'variable "secret" {\n  type = string\n  sensitive = true\n}\n'
STORED = 'data "aws_secretsmanager_secret_version" "s" {\n  secret_id = "db"\n}\n'


def block(header, **arguments):
    return header + " {\n" + "".join(f"  {name} = {value}\n" for name, value in arguments.items()) + "}\n"


def database(value, name="db", argument="password", **more):
    return block(f'resource "aws_db_instance" "{name}"', **{argument: value}, **more)


def schema_file(provider, **tables):
    """The output of `providers schema -json` for one provider; each table maps types to their blocks."""
    schemas = {f"{kind}_schemas": {name: {"version": 0, "block": body} for name, body in types.items()}
               for kind, types in tables.items()}
    return json.dumps({"format_version": "1.0",
                       "provider_schemas": {provider: {"provider": {"version": 0, "block": {}}, **schemas}}})
