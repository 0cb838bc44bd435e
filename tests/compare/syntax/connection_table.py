"""The same as argument_table.py for connections, and the provisioners that use them.

One sshd on loopback is the target and the bastion. It accepts the key `user`, which the agent has too, and the key
`other` with its certificate.
"""
import getpass
import json

from argument_table import OLD
from effects import APPLY, Row
from sshd import PASSWORD, USER

TELLS = 'provisioner remote-exec { inline = ["echo told $0"] %s }'
UNSUPPORTED = {"type": "winrm", "target_platform": "windows", "agent_identity": "key", "proxy_scheme": "http",
               "proxy_host": "127.0.0.1", "proxy_port": 1, "proxy_user_name": "u", "proxy_user_password": "p",
               "https": True, "insecure": True, "use_ntlm": True, "cacert": "c"}
WARNINGS = [Row('R a { connection { host = "127.0.0.1"; !%s = %s } %s }' % (name, json.dumps(value), TELLS % ""),
                f"`{name}`.* .connection-unsupported", peer="") for name, value in UNSUPPORTED.items()]


def rows(keys, port, closed_port):
    def key(name):
        return f'file("{keys}/{name}")'

    login = {"host": '"127.0.0.1"', "port": port, "user": f'"{getpass.getuser()}"', "private_key": key("user"),
             "agent": "false", "timeout": '"1ms"'}
    bastion = {"bastion_host": '"127.0.0.1"'}
    password = {"user": f'"{USER}"', "password": f'"{PASSWORD}"', "private_key": "null"}

    def connection(**changes):
        return "connection { %s }" % "; ".join(f"{name} = {value}" for name, value in (login | changes).items())

    def own(subject, sign="apply failed", **inherited):
        """The subject is in the provisioner's connection, and all else in the resource's."""
        return Row("R a { %s %s }" % (connection(**inherited), TELLS % f"; connection {{ !{subject} }}"), sign, APPLY)

    def provisioner(text):
        return Row("R a { %s provisioner %s }" % (connection(), text), "told", APPLY,
                   files={"tells": "echo told\n", "silent": "true\n"})

    works = "not apply failed"
    log = '"${path.cwd}/sent.log"'
    return [
        own('host = ""'),
        own(f"port = {closed_port}"),
        own('user = "no-such-user"'),
        own("private_key = null"),
        own(f'password = "{PASSWORD}"', works, **password | {"password": "null"}),
        own(f"certificate = {key('other-cert.pub')}", works, private_key=key("other")),
        own(f"host_key = {key('host.pub')}", works, host_key=key("other.pub")),
        own("agent = true", works, private_key="null"),
        own("timeout = 60", "default of 5m"),
        own('script_path = "${path.cwd}/own.sh"', "own.sh"),
        own('bastion_host = "127.0.0.1"', bastion_port=closed_port),
        own(f"bastion_port = {closed_port}", **bastion),
        own('bastion_user = "no-such-user"', **bastion),
        own(f"bastion_private_key = {key('other')}", **bastion),
        own(f"bastion_host_key = {key('other.pub')}", **bastion),
        own(f"bastion_certificate = {key('other-cert.pub')}", works, bastion_private_key=key("other"), **bastion),
        own(f'bastion_password = "{PASSWORD}"', works, bastion_user=f'"{USER}"', **bastion),
        own(f"host_key = {key('other.pub')}", "bastion host: the host key.*failed", **password, **bastion),
        provisioner('remote-exec { !inline = ["echo told"] <- ["true"] }'),
        provisioner('remote-exec { !script = "tells" <- "silent" }'),
        provisioner('remote-exec { !scripts = ["silent", "tells"] <- ["silent"] }'),
        provisioner('file { !source = "tells" <- "silent"; destination = %s }' % log),
        provisioner('file { !content = "told" <- ""; destination = %s }' % log),
        provisioner('file { content = "told"; !destination = %s <- "${path.cwd}/other" }' % log),
        Row("removed { from = terraform_data.old; !%s %s }"
            % (connection(), TELLS % '; when = destroy; connection { timeout = "1s" }'), works, APPLY, "", files=OLD),
    ]
