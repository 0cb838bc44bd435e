"""Documents about objects of AWS, told apart by what the configuration made of them.

What a server gives out at random differs from run to run: ids, the ends of ARNs, times, keys, addresses. Each gets the name
of the place where it was seen first, `<aws_vpc.main.id>`, wherever it turns up, in this document and in later ones of the
same run. Two runs are equal when their documents are equal after that.

    what                                                   example
    UUIDs                                                  in ids of rules, streams, disks
    a word and hexadecimal digits                          vpc-0a1b2c3d4e5f60718
    ids of IAM, of hosted zones, keys and their passwords  AROA..., 20, 22, 40 or 44 letters and digits
    the end that the provider adds for `name_prefix`       26 digits
    six letters that end the ARN of a secret               secret:db-AbCdEf
    addresses and names of machines                        10.20.0.17, ip-10-20-0-17, 54.214.1.2, 02:ab:...
    where the server listens                               127.0.0.1:40123

Times all read `<time>`: whether two of them are equal is chance. Lists that hold such a name are sorted: sets are written in an order that depends on ids.
"""
import json
import re

TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)?|\w{3}, \d\d \w{3} \d{4} [\d:]{8} \w+")
GENERATED = re.compile("|".join([
    r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}",
    r"\b[a-z]+-(?:[0-9a-f]{17}|[0-9a-f]{8})\b",
    r"\b(?:AROA|AIDA|AIPA|ANPA|AGPA|AKIA|ASIA)[A-Z0-9]{10,17}\b",
    r"^A[A-Z0-9]{20}$",
    r"\b(?:127|54)[.-]\d+[.-]\d+[.-]\d+\b(?!:)",
    r"(?<![A-Z0-9])[A-Z0-9]{22}(?![A-Z0-9])",
    r"^(?:[a-z0-9]{20}|[A-Za-z0-9/+]{40}|[A-Za-z0-9/+]{44})$",
    r"\d{18}[0-9a-f]{8}",
    r"(?<=:secret:)[\w/]+-[A-Za-z0-9]{6}\b",
    r"\b10\.20\.\d+\.[1-9]\d*\b(?!/)",
    r"\bip-10-20-\d+-\d+\b",
    r"\b(?:[0-9a-f]{2}:){5}[0-9a-f]{2}\b",
    r"(?<=127\.0\.0\.1:)\d+",
]))


def strings(value, path="", listed=False):
    """(path, whether it leads through a list, text) of every text below a value. Objects with an address begin anew."""
    if isinstance(value, dict):
        path = value.get("address", path) if isinstance(value.get("address", path), str) else path
        for name, part in value.items():
            # What a plan has before and after is what the state has.
            step = "" if name in ("change", "before", "after", "values") else f".{name}"
            yield from strings(part, path + step, listed)
    elif isinstance(value, list):
        for part in value:
            objects = isinstance(part, dict) and "address" in part
            yield from strings(part, path if objects else path + "[]", listed or not objects)
    elif isinstance(value, str):
        yield path, listed, value


class Names:
    """The names of one run."""

    def __init__(self):
        self.names = {}  # generated text -> name
        self.count = {}  # place -> how many names it gave

    def rename(self, document):
        """The document with names."""
        places = list(strings(document))
        # A place in a list depends on its order, so it names only what has no other place, and without a number.
        for through_list in (False, True):
            for path, listed, text in places:
                if listed != through_list:
                    continue
                for found in GENERATED.findall(text):
                    if found in self.names:
                        continue
                    number = self.count[path] = self.count.get(path, 0) + 1
                    self.names[found] = f"<{path}>" if listed or number == 1 else f"<{path} {number}>"
        return self.replaced(document)

    def replaced(self, value):
        if isinstance(value, dict):
            return {self.replaced(name): self.replaced(part) for name, part in value.items()}
        if isinstance(value, list):
            parts = [self.replaced(part) for part in value]
            texts = [json.dumps(part, sort_keys=True) for part in parts]
            if any("<" in text for text in texts) and not any(isinstance(p, dict) and "address" in p for p in parts):
                return [part for _, part in sorted(zip(texts, parts), key=lambda pair: pair[0])]
            return parts
        if isinstance(value, str):
            return GENERATED.sub(lambda found: self.names.get(found.group(), found.group()), TIME.sub("<time>", value))
        return value
