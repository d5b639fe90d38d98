"""The lessons' files: where the masters are, which exercises they hold, and the learners' copies of them."""
