"""Tests the matching of exempt.txt's entries, and following renames in a scratch repository."""

import tempfile
import unittest
from pathlib import Path

import exempt


class MatchingTest(unittest.TestCase):
    def test_a_moved_file_stays_exempt(self) -> None:
        self.assertEqual(exempt.not_exempt({"b/Old.java", "b/New.java"}, {"a/Old.java"}), {"b/New.java"})
        self.assertEqual(exempt.stale({"b/Old.java"}, {"a/Old.java"}), set())

    def test_a_new_file_with_the_name_of_an_old_one_is_checked(self) -> None:
        self.assertEqual(exempt.not_exempt({"a/Old.java", "b/Old.java"}, {"a/Old.java"}), {"b/Old.java"})

    def test_entries_without_a_file_or_with_several_are_stale(self) -> None:
        self.assertEqual(exempt.stale(set(), {"a/Old.java"}), {"a/Old.java"})
        self.assertEqual(exempt.stale({"b/Old.java", "c/Old.java"}, {"a/Old.java"}), {"a/Old.java"})


class RenamesTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name)
        exempt.git(self.root, "init", "--quiet")

    def commit(self, **files: str) -> None:
        for name, text in files.items():
            (self.root / name).write_text(text)
        exempt.git(self.root, "add", "--all")
        author = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false"]
        exempt.git(self.root, *author, "commit", "--quiet", "--no-verify", "--message=change")

    def test_follows_a_file_that_is_renamed_and_rewritten_but_not_one_that_is_added_again(self) -> None:
        self.commit(first="#!/bin/sh\necho one\n", deleted="something else entirely\n")
        baseline = exempt.git(self.root, "rev-parse", "HEAD").strip()
        exempt.git(self.root, "mv", "first", "second")
        exempt.git(self.root, "rm", "--quiet", "deleted")
        self.commit()
        self.commit(second="#!/usr/bin/env python3\nprint(2)\n", deleted="added again\n")
        exempt.git(self.root, "mv", "second", "third")

        self.assertEqual(exempt.follow_renames(self.root, baseline), {"third"})
        self.assertEqual(exempt.sources(self.root), {"third"})


if __name__ == "__main__":
    unittest.main()
