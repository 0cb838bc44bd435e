#!/usr/bin/env python3
# ctest-labels: terraform
"""Tunnels and provisioners wait for a slow server, notice a dead one, and can be interrupted."""
import signal
import unittest

from ssh_case import SshCase, echoes
from tcp_relay import Relay, Service, echo
from tunnels import HOLDER
from waiting import wait_until

BASTION = 'resource "terraform_data" "bastion" {}\n'


class Tunnels(SshCase):
    def test_a_new_bastion_boots_and_gets_its_keys_later(self):
        self.relay = self.enterContext(Relay(self.sshd.port, listens=False))
        (self.sshd.path / "authorized").write_text("")
        apply = self.apply(BASTION + self.block(depends_on="[terraform_data.bastion]") + HOLDER)
        apply.wait_for("retrying for up to 5m0s: connection refused")
        self.relay.listen()
        apply.wait_for("retrying for up to 5m0s: authentication failed")
        (self.sshd.path / "authorized").write_text(self.sshd.key("user.pub"))
        self.assertTrue(self.reaches(apply))
        self.assertNotRegex(apply.finish(), "warning|Renew")

    def test_a_plan_needs_no_new_bastion_at_a_fixed_address(self):
        self.relay = self.enterContext(Relay(self.sshd.port, listens=False))
        user = 'resource "terraform_data" "user" { depends_on = [ephemeral.terraform_ssh_tunnels.main] }\n'
        self.assertIn("Planning failed", self.apply(BASTION + self.block() + user).finish(1))
        apply = self.apply(BASTION + self.block(depends_on="[terraform_data.bastion]") + user)
        apply.wait_for("retrying for up to 5m0s")
        self.relay.listen()
        self.assertIn("the apply tries again", apply.finish())

    def test_a_later_round_waits_for_the_new_bastion(self):
        self.relay = self.enterContext(Relay(self.sshd.port, listens=False))
        user = ('resource "terraform_data" "user" {\nfor_each = toset([terraform_data.bastion.id])\n'
                'depends_on = [ephemeral.terraform_ssh_tunnels.main]\n}\n')
        apply = self.apply(BASTION + self.block(depends_on="[terraform_data.bastion]") + user, "-allow-deferral")
        apply.wait_for("retrying for up to 5m0s")
        self.relay.listen()
        self.assertRegex(apply.finish(), "user.*Creation complete")

    def test_an_old_bastion_gets_one_wrong_login(self):
        (self.sshd.path / "authorized").write_text("")
        self.assertIn("authentication failed", self.tunnel().finish(1))
        self.assertEqual(self.relay.accepted, 1)

    def test_a_missing_agent_is_named(self):
        self.assertIn("SSH_AUTH_SOCK is not set", self.tunnel(auth_methods="[{ agent = true }]").finish(1))

    def test_a_silent_server_is_no_wrong_key(self):
        self.relay.flows.clear()
        methods = '[{ password = "one" }, { password = "two" }, { agent = true }]'
        output = self.tunnel(timeout='"1s"', auth_methods=methods).finish(1)
        self.assertRegex(output, "Waiting for the server.*timed out while connecting: the server does not answer")
        self.assertNotIn("authentication", output)
        self.assertEqual(self.relay.accepted, 1)

    def test_a_connection_that_is_never_answered_is_replaced(self):
        self.relay.flows.clear()
        apply = self.tunnel(timeout='"1h"', keepalive_timeout='"1h"')
        wait_until(lambda: self.relay.links, "it connects")
        self.relay.drop()
        self.relay.flows.set()
        self.assertTrue(self.reaches(apply))

    def test_an_interrupt_ends_the_wait(self):
        self.relay.flows.clear()
        apply = self.tunnel(timeout='"1h"', keepalive_timeout='"1h"')
        wait_until(lambda: self.relay.accepted, "it connects")
        apply.process.send_signal(signal.SIGINT)
        self.assertIn("interrupted while waiting", apply.finish(1))

    def test_a_refused_target_ends_one_connection_and_is_reported(self):
        late, never = (self.enterContext(Service(echo, listens=False)) for _ in range(2))
        apply = self.tunnel({"late": late.port, "never": never.port})
        with apply.connect("echo") as migration:
            self.assertFalse(self.reaches(apply, "late") or self.reaches(apply, "never"))
            late.listen()
            self.assertTrue(self.reaches(apply, "late") and echoes(migration))
        (warning,) = apply.finish().split("warning: ")[1:]
        self.assertIn("could not reach the `remote` of `never`: Connection refused", warning)

    def test_an_idle_tunnel_reconnects_without_a_warning(self):
        apply = self.tunnel()
        apply.address("echo")
        self.relay.cut()
        apply.wait_for("Disconnected")
        self.assertEqual(self.relay.accepted, 1)
        self.assertTrue(self.reaches(apply))
        self.assertNotIn("warning", apply.finish())

    def test_a_bastion_that_stays_away_fails_the_client(self):
        apply = self.tunnel(timeout='"1s"')
        apply.address("echo")
        self.relay.refusals = 1000
        self.relay.cut()
        self.assertFalse(self.reaches(apply))
        self.assertIn("warning: the tunnel could not reconnect: timed out", apply.finish())


class Provisioners(SshCase):
    def machine(self, name, script, through_bastion, more=""):
        bastion = f'bastion_host = "127.0.0.1"\nbastion_port = {self.relay.port}'
        connection = self.sshd.connection(bastion) if through_bastion else self.sshd.connection(port=self.relay.port)
        return (f'resource "terraform_data" "{name}" {{\n{more}\n{connection}\n'
                f'provisioner "remote-exec" {{ inline = ["{script}"] }}\n}}\n')

    def both(self, script):
        return self.apply(self.machine("direct", script, False) + self.machine("behind", script, True))

    def test_a_pause_after_the_login_is_waited_out(self):
        self.relay.delay = 0.1
        apply = self.both("true")
        apply.wait_for("Connected.", 2)
        self.relay.flows.clear()
        apply.wait_for("The host does not answer; waiting", 2)
        self.relay.delay = 0
        self.relay.flows.set()
        self.assertIn("2 added", apply.finish())

    def test_a_quiet_script_has_keep_alives(self):
        # In a terminal, Ctrl-D would be traffic too.
        self.sshd = self.new_server("PermitTTY no")
        self.relay.target = self.sshd.port
        self.both("sleep 16").finish()
        self.assertLess(self.relay.longest_silence, 10)

    def test_a_server_with_one_session_at_a_time(self):
        self.sshd = self.new_server("MaxSessions 1")
        self.relay.target, self.relay.delay = self.sshd.port, 0.02
        self.assertNotIn("not removed", self.both("true").finish())

    def test_a_secret_script_does_not_hide_the_wait(self):
        self.relay.refusals = 1
        output = self.apply(self.machine("direct", '${sensitive("echo hunter2")}', False)).finish()
        self.assertIn("Connection failed, retrying", output)
        self.assertNotIn("hunter2", output)

    def test_a_forced_command_is_no_success(self):
        self.sshd = self.new_server("ForceCommand cat >/dev/null")
        self.relay.target = self.sshd.port
        self.assertEqual(self.both("true").finish(1).count("the host did not run the script upload"), 2)

    def test_a_forced_command_may_run_ours(self):
        # One keeps the output, and one loses the exit status.
        for rest in (">/dev/null", "| cat"):
            with self.subTest(rest):
                self.sshd = self.new_server(f'ForceCommand sh -c "$SSH_ORIGINAL_COMMAND" {rest}')
                self.relay.target = self.sshd.port
                self.assertNotIn("not removed", self.both(f"echo ran >>{self.sshd.path}/proof").finish())
                self.assertEqual(self.sshd.key("proof"), "ran\n" * 2)

    def test_a_lost_connection_fails_the_script(self):
        apply = self.both("echo started; sleep 100")
        apply.wait_for("started", 2)
        self.relay.cut()
        self.assertEqual(apply.finish(1).count("the connection was lost"), 2)

    def test_an_interrupt_needs_no_answer_from_the_server(self):
        apply = self.both("echo started; sleep 100")
        apply.wait_for("started", 2)
        self.relay.drop()
        apply.process.send_signal(signal.SIGINT)
        self.assertEqual(apply.finish(1).count("it was interrupted"), 2)

    def test_a_bastion_leaks_no_socket(self):
        last = ('resource "terraform_data" "last" {\ndepends_on = [terraform_data.many]\n'
                'provisioner "local-exec" { command = "while [ -e hold ]; do sleep 0.1; done" }\n}\n')
        apply = self.apply(self.machine("many", "true", True, "count = 8") + last)
        apply.wait_for("last: Provisioning")
        self.assertEqual(apply.sockets(), 0)
        apply.finish()


if __name__ == "__main__":
    unittest.main()
