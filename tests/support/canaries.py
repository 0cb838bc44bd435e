"""Secrets that a test knows, and where they are found again: as they are, in capitals or backwards, in hex or in base64, in
whole or in part."""
import base64
import random

LENGTH = 24
PIECE = 8  # so that any 15 letters of one in a row have a piece


def secret(name):
    """The secret of this name: always the same letters, in which no word of a program is."""
    rng = random.Random(f"secret {name}")
    return "".join(rng.choice("bcdfghjklmnpqrstvwxz") for _ in range(LENGTH))


def forms(text):
    """Pieces to look for, in lower case and as they are."""
    plain = text.lower().encode()
    lower = set()
    for word in (plain, plain[::-1]):
        pieces = [word[i:i + PIECE] for i in range(0, len(word) - PIECE + 1, PIECE)]
        lower |= {*pieces, *(piece.hex().encode() for piece in pieces)}
    exact = set()
    for shift in range(3):
        # What stands beside the secret decides on the first letters and the last ones.
        encoded = base64.b64encode(b"\0" * shift + text.encode()).rstrip(b"=")[4:-2]
        exact |= {encoded[i:i + 12] for i in range(0, len(encoded) - 11, 4)}
    return lower, exact


class Search:
    def __init__(self, names):
        self.forms = {name: forms(secret(name)) for name in names}

    def found(self, data):
        """The names of the secrets that are in some bytes."""
        lowered = data.lower()
        return [name for name, (lower, exact) in self.forms.items()
                if any(piece in lowered for piece in lower) or any(piece in data for piece in exact)]
