"""What is stored about a learner: guesses and results, a notebook's history, and votes in a class poll."""
