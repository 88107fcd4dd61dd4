"""Parses the declarations in a Java source file, as far as they decide which tests JUnit finds."""
import functools
import itertools
import re
from dataclasses import dataclass, field

TOKEN = re.compile(r'//[^\n]*|/\*.*?\*/|("""(?:\\.|[^\\])*?"""|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])*\'|@?[\w$]+(?:\s*\.\s*[\w$]+)*|\S)', re.DOTALL)
TESTS = {"Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "ArchTest"}
TAGS = {"Tag", "Tags", "ArchTag", "ArchTags"}
KINDS = {"class", "interface", "enum", "record", "@interface"}
NOT_SUPPORTED = {"Suite", "ArchTests", "ArchIgnore", "RunWith"}
CLOSING = {"(": ")", "{": "}"}
FILES_CACHED_MAX = 10_000


class NotUnderstood(Exception):
    """The source may have tests or tags that the parser would miss."""


@dataclass
class Declaration:
    """
    A type, method or field.

    words: the tokens before its body or value, without annotations, parameters and type arguments
    annotations: their arguments by simple name
    """

    name: str = ""
    words: list[str] = field(default_factory=list)
    annotations: dict[str, list[str]] = field(default_factory=dict)
    members: list["Declaration"] = field(default_factory=list)

    @property
    def is_type(self) -> bool:
        return len(self.words) > 1 and not KINDS.isdisjoint(self.words[:self.words.index(self.name)])

    @property
    def is_test(self) -> bool:
        return not TESTS.isdisjoint(self.annotations)

    def tags(self, annotation: str) -> frozenset[str]:
        tokens = self.annotations.get(annotation, []) + self.annotations.get(f"{annotation}s", [])
        if not all(re.fullmatch(rf'"\w+"|[(){{}},=]|value|@{annotation}', token) for token in tokens):
            raise NotUnderstood(f"a tag of {self.name} is not a literal word")
        return frozenset(token.strip('"') for token in tokens if token.startswith('"'))

    def supertypes(self) -> list[tuple[str, str]]:
        """Returns the name of each, after the keyword "extends" or "implements"."""
        found, keyword = [], ""
        for word in self.words:
            if word in ("extends", "implements", "permits"):
                keyword = word
            elif keyword in ("extends", "implements") and word != ",":
                found.append((keyword, word))
        return found


@dataclass(frozen=True)
class Source:
    package: str
    imports: list[str]
    types: list[Declaration]
    class_literals: set[str]
    instantiated: set[str]


def annotation_name(token: str) -> str:
    return token[1:].rpartition(".")[2].strip() if token.startswith("@") and token != "@interface" else ""


class Parser:
    def __init__(self, tokens: list[str]) -> None:
        self.remaining = tokens[::-1]

    def skip_to(self, end: str) -> list[str]:
        """Returns the tokens before the end of a block, a list of arguments or a field's value."""
        skipped: list[str] = []
        ends = [end]
        while ends:
            token = self.remaining.pop()
            if token == ends[-1]:
                ends.pop()
            elif token in CLOSING:
                ends.append(CLOSING[token])
            elif token[0] == "@" and annotation_name(token) in TESTS:
                raise NotUnderstood(f"{token} is in a local class, an anonymous class or an enum")
            skipped.append(token)
        return skipped[:-1]

    def members(self) -> list[Declaration]:
        found = []
        while self.remaining[-1] != "}":
            found.append(self.declaration())
        self.remaining.pop()
        return found

    def declaration(self) -> Declaration:
        one, type_arguments = Declaration(), 0
        while (token := self.remaining.pop()) not in ("{", ";", "="):
            if name := annotation_name(token):
                arguments = self.remaining[-1] == "(" and self.remaining.pop()
                one.annotations.setdefault(name, []).extend(self.skip_to(")") if arguments else [])
            elif token in ("<", ">"):
                type_arguments += 1 if token == "<" else -1
            elif token == "(":
                self.skip_to(")")
                one.name = one.name or one.words[-1]
            elif not type_arguments:
                if not one.name and one.words and one.words[-1] in KINDS:
                    one.name = token
                one.words.append(token)
        one.name = one.name or "".join(one.words[-1:])
        if token == "{" and one.is_type and "enum" not in one.words:
            one.members = self.members()
        elif token != ";":
            self.skip_to("}" if token == "{" else ";")
        if unsupported := NOT_SUPPORTED & {*one.annotations, *one.words}:
            raise NotUnderstood(f"{one.name} uses {min(unsupported)}")
        if "@interface" in one.words and not (TESTS | TAGS).isdisjoint(one.annotations):
            raise NotUnderstood(f"the annotation {one.name} stands for a test or a tag")
        return one


@functools.lru_cache(FILES_CACHED_MAX)
def parse(text: str) -> Source:
    tokens = [token for token in TOKEN.findall(text) if token]
    try:
        declarations = Parser([*tokens, "}"]).members()
    except IndexError:
        raise NotUnderstood("the file ends within a declaration") from None
    names = {keyword: ["".join(one.words[1:]).removeprefix("static") for one in declarations if one.words[:1] == [keyword]]
             for keyword in ("package", "import")}
    return Source("".join(names["package"]), names["import"], [one for one in declarations if one.is_type],
                  {token.split(".")[-2] for token in tokens if token.endswith(".class")},
                  {name for keyword, name in itertools.pairwise(tokens) if keyword == "new"})
