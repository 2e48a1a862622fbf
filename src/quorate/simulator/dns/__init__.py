"""Cluster DNS from the objects of a Reader (specification: Kubernetes DNS-Based Service Discovery, schema 1.1.0).

    message.py   bytes of a query -> bytes of its response
    answer.py    query -> response code and records
    services.py  the addresses and ports of a Service     reverse.py   the names of an address
    records.py   records and answers
    indexes.py   the indexes that the Reader needs

Where the specification leaves a choice, answers are those of CoreDNS with its usual configuration. Where CoreDNS deviates
from DNS itself, DNS applies: whether a name exists never depends on the requested type.
"""
