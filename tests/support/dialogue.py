"""Runs a command whose standard input is a terminal, and answers its questions."""
import os
import pty
import select
import subprocess

PROMPT = b"Enter a value:"


def converse(project, arguments, answer):
    """`answer(text)` gets the output since the last prompt and returns a line. Returns the exit code and the output."""
    keyboard, terminal = pty.openpty()
    with subprocess.Popen([project.program, *arguments], cwd=project.path, env=project.environment, stdin=terminal,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, bufsize=0) as process:
        try:
            output, answered = b"", 0
            while select.select([process.stdout], [], [], 120)[0] and (part := process.stdout.read(65536)):
                output += part
                if PROMPT in output[answered:]:
                    os.write(keyboard, answer(output[answered:].decode()).encode() + b"\n")
                    answered = len(output)
            return process.wait(10), output.decode()
        finally:
            process.kill()
            os.close(keyboard)
            os.close(terminal)
