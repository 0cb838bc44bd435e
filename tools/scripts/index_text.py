"""What the generated tables of the schema index have in common."""
import base64
import hashlib


def definition(start: str, lines: list[str]) -> str:
    body = "\n".join(lines)
    return f'{start}, R"index(\n{body}\n)index")\n'


def shared_key(lines: dict[str, str], sign: str, text: str) -> str:
    """Lists `text` once. Its key depends on the content alone, so that a new release changes few lines."""
    digest = text.encode()
    while True:
        digest = hashlib.sha256(digest).digest()
        key = sign + base64.urlsafe_b64encode(digest[:3]).decode()
        if lines.setdefault(key, text) == text:
            return key
