"""What `record` and `compare` share: they ask a real API server, and ours, and look at what the two answer."""
