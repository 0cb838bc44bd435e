"""iam.py TRUST_POLICY ACCOUNT=POLICY,...: serves a role of each account at /ACCOUNT.

It listens on a free loopback port, which it writes to ./port.
"""
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, quote

trust = quote(sys.argv[1])
attached = {account: policies.split(",") for account, policies in (one.split("=") for one in sys.argv[2:])}


def result(account, action, name):
    return {
        "GetCallerIdentity": f"<Account>{account}</Account><Arn>arn:aws:iam::{account}:user/ci</Arn>"
        "<UserId>CI</UserId>",
        "GetRole": f"<Role><RoleName>{name}</RoleName><RoleId>AROA{account}EXAMPLE</RoleId><Path>/</Path>"
        f"<Arn>arn:aws:iam::{account}:role/{name}</Arn><CreateDate>2026-01-01T00:00:00Z</CreateDate>"
        "<MaxSessionDuration>3600</MaxSessionDuration>"
        f"<AssumeRolePolicyDocument>{trust}</AssumeRolePolicyDocument></Role>",
        "ListAttachedRolePolicies": "<AttachedPolicies>%s</AttachedPolicies>"
        % "".join(f"<member><PolicyArn>arn:aws:iam::aws:policy/{one}</PolicyArn></member>"
                  for one in attached[account]),
    }.get(action, "")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        ask = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        action = ask["Action"]
        self.send_response_only(200)
        self.end_headers()
        body = result(self.path.strip("/"), action, ask.get("RoleName"))
        self.wfile.write(f"<{action}Response><{action}Result>{body}</{action}Result></{action}Response>".encode())


server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
Path("port").write_text(str(server.server_port))
server.serve_forever()
