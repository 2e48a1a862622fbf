"""CEL, the Common Expression Language, as Kubernetes runs it: CRD rules, admission policies, match conditions.

`program.py` compiles and runs expressions. It is imported on first use, because this takes time.
"""
