"""PostgreSQL for the `pg` backend. Each state has a schema of its own."""
import subprocess
import urllib.parse

import servers


def literal(text):
    return "'" + text.replace("'", "''") + "'"


def identifier(name):
    return '"' + name.replace('"', '""') + '"'


class Fixture:
    name = "pg"
    has_workspaces = True
    lock_outlives_holder = False
    peer_can_use = True

    def __enter__(self):
        self.server = servers.PostgreSQL().__enter__()
        self.port = self.server.port
        self.secrets = [self.server.password]
        return self

    def __exit__(self, *_):
        self.server.__exit__()

    def query(self, script):
        """The rows, each a line of text. The script goes through stdin, since a state may be large."""
        result = subprocess.run([self.server.programs / "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", self.url()],
                                input=script, env={**self.server.environment, "PGCLIENTENCODING": "UTF8"},
                                capture_output=True, text=True, timeout=60)
        if result.returncode:
            raise RuntimeError(result.stderr)
        return result.stdout.splitlines()

    def url(self, port=None, login=None):
        login = login or f"{self.server.user}:{self.server.password}"
        return f"postgres://{login}@{servers.HOST}:{port or self.port}/postgres?sslmode=disable"

    def settings(self, state, port=None):
        # break_lock() finds the sessions by their application name.
        return {"conn_str": f"{self.url(port)}&application_name={urllib.parse.quote(state, safe='')}",
                "schema_name": state}

    def environment(self, port=None):
        return {}

    def stored(self, state, workspace="default"):
        try:
            rows = self.query(f"SELECT 'x' || encode(convert_to(data, 'UTF8'), 'hex') FROM {identifier(state)}.states "
                              f"WHERE name = {literal(workspace)}")
        except RuntimeError as error:
            if "does not exist" in str(error):
                return None
            raise
        return bytes.fromhex(rows[0][1:]) if rows else None

    def store(self, state, data, workspace="default"):
        schema = identifier(state)
        self.query(f"""
            CREATE SCHEMA IF NOT EXISTS {schema};
            CREATE SEQUENCE IF NOT EXISTS public.global_states_id_seq AS bigint;
            CREATE TABLE IF NOT EXISTS {schema}.states (
                id bigint NOT NULL DEFAULT nextval('public.global_states_id_seq') PRIMARY KEY,
                name text UNIQUE, data text);
            INSERT INTO {schema}.states (name, data)
                VALUES ({literal(workspace)}, convert_from(decode('{data.hex()}', 'hex'), 'UTF8'))
                ON CONFLICT (name) DO UPDATE SET data = excluded.data""")

    def break_lock(self, state):
        ended = self.query(f"""
            SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
            WHERE application_name = {literal(state)}::name
              AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')""")
        assert ended, "nobody holds the lock"
