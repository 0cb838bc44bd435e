"""OpenPGP keys and signatures from gpg. Its clock is set back, so that a key of one year has expired today."""
import base64
import re
import subprocess


def packets(data):
    """Splits what gpg writes: packets in the old format, with a length of one or two bytes."""
    out = []
    while data:
        digits = 1 << (data[0] & 3)
        size = 1 + digits + int.from_bytes(data[1:1 + digits], "big")
        out.append(data[:size])
        data = data[size:]
    return out


def armored(key):
    crc = 0xB704CE
    for byte in key:
        crc ^= byte << 16
        for _ in range(8):
            crc = crc << 1 ^ (0x1864CFB if crc & 0x800000 else 0)
    return (f"-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n{base64.encodebytes(key).decode()}"
            f"={base64.b64encode(crc.to_bytes(3, 'big')).decode()}\n-----END PGP PUBLIC KEY BLOCK-----\n")


class Keyring:
    """A key is named by its fingerprint."""

    def __init__(self, home):
        self.home, self.count = home, 0

    def __enter__(self):
        self.home.mkdir(0o700)
        return self

    def __exit__(self, *_):
        subprocess.run(["gpgconf", "--homedir", self.home, "--kill", "all"], capture_output=True)

    def gpg(self, *arguments, stdin=b"", time="20200201"):
        return subprocess.run(["gpg", "--homedir", self.home, "--batch", "--pinentry-mode", "loopback", "--passphrase",
                               "",
                               "--faked-system-time", f"{time}T000000!", *arguments],
                              input=stdin, capture_output=True, check=True).stdout

    def create(self, algorithm="ed25519", expires="never", subkey=None):
        """With `subkey`, which is its lifetime, only the subkey can sign."""
        self.count += 1
        status = self.gpg("--status-fd", "1", "--quick-gen-key", f"key{self.count}@example.com", algorithm,
                          "cert" if subkey else "sign", expires, time="20200101")
        key = re.search(r"KEY_CREATED P (\w+)", status.decode())[1]
        if subkey:
            self.gpg("--quick-add-key", key, algorithm, "sign", subkey, time="20200101")
        return key

    def export(self, *keys, armor=True):
        return self.gpg("--armor", "--export", *keys).decode() if armor else self.gpg("--export", *keys)

    @staticmethod
    def dearmor(text):
        return base64.b64decode(text.split("\n\n")[1].split("\n=")[0])

    def sign(self, key, document, *options, time="20200201"):
        return self.gpg(*options, "--local-user", key, "--detach-sign", stdin=document, time=time)

    def expire(self, key, lifetime):
        self.gpg("--quick-set-expire", key, lifetime)

    def revoke(self, key, subkey=False):
        """As superseded, which leaves earlier signatures valid in OpenPGP, but not for the peers."""
        self.gpg("--command-fd", "0", "--edit-key", key, time="20200301",
                 stdin=b"key 1\n" * subkey + b"revkey\ny\n2\n\ny\nsave\n")
