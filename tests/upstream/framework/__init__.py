"""What several suites share. A suite's script imports it after adding tests/upstream to `sys.path`."""
