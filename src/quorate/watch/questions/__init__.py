"""Answers a question about a failure by playing it in a copy of the cluster.

owners.py     the live pods by owner, and which of them work
targets.py    the nodes or the pod that a question names
selection.py  what has to be copied
copies.py     the objects of the copy; pods.py and volumes.py make theirs
play.py       the event, and what happens after it
effects.py    what that means for one workload; software.py adds what the catalogue knows
release.py    the remedy for members that stay on a dead node
answer.py     the whole answer; text.py prints it
"""
