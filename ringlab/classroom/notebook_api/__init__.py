"""What a learner calls in a notebook: `rl.predict`, `rl.claims`, `rl.progress`, `rl.reset` and `rl.join_class`."""
