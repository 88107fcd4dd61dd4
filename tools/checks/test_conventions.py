"""Tests the rules for main Java sources on a scratch checkout."""

import tempfile
import unittest
from pathlib import Path

import conventions


class PackageSizeTest(unittest.TestCase):
    def test_a_package_may_have_forty_files_beside_its_subpackages(self) -> None:
        files = {f"m/src/main/java/a/C{i}.java" for i in range(40)} | {"m/src/main/java/a/b/C.java"}
        self.assertEqual(conventions.large_packages(files), [])
        [finding] = conventions.large_packages(files | {"m/src/main/java/a/package-info.java"})
        self.assertIn("m/src/main/java/a: 41 files", finding)

    def test_tests_are_not_counted(self) -> None:
        self.assertEqual(conventions.large_packages({f"m/src/test/java/a/C{i}.java" for i in range(41)}), [])


class FactoryTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name)
        modules = {
            "api-machinery": "",
            "indirect": "<artifactId>direct</artifactId>",
            "direct": "<artifactId>api-machinery</artifactId>",
            "unrelated": "<artifactId>api-machinery</artifactId><scope>test</scope>",
        }
        self.write_pom("pom.xml", "<modules>" + "".join(f"<module>{name}</module>" for name in modules) + "</modules>")
        for name, dependency in modules.items():
            dependencies = f"<dependencies><dependency>{dependency}</dependency></dependencies>"
            self.write_pom(f"{name}/pom.xml", f"<artifactId>{name}</artifactId>{dependencies}")

    def write(self, file: str, text: str) -> None:
        (self.root / file).parent.mkdir(parents=True, exist_ok=True)
        (self.root / file).write_text(text)

    def write_pom(self, file: str, content: str) -> None:
        self.write(file, f'<project xmlns="{conventions.POM[""]}">{content}</project>')

    def findings(self, file: str, code: str) -> list[str]:
        self.write(file, code)
        return conventions.other_factories(self.root, {file})

    def test_other_factories_are_found_wherever_the_class_is_available(self) -> None:
        for code in ("JsonNodeFactory.instance", "mapper.createObjectNode()", "mapper::createArrayNode"):
            [finding] = self.findings("indirect/src/main/java/A.java", f"\n{code}")
            self.assertIn("indirect/src/main/java/A.java:2:", finding)

    def test_the_factory_itself_is_accepted(self) -> None:
        self.assertEqual(self.findings("direct/src/main/java/A.java", "JsonNodeFactory nodes = JsonNodes.FACTORY;"), [])

    def test_tests_and_modules_without_the_class_are_not_checked(self) -> None:
        for file in ("direct/src/test/java/A.java", "unrelated/src/main/java/A.java"):
            self.assertEqual(self.findings(file, "JsonNodeFactory.instance"), [])


if __name__ == "__main__":
    unittest.main()
