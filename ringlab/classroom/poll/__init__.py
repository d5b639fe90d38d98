"""The teacher's side of a class poll: gathering.py counts the votes in a folder or a chat, and showing.py draws them.

A learner's votes are sent by `records/shared_votes.py`, or read out as the codes of `records/vote_codes.py`.
"""
