"""What is known about databases, brokers and caches: how to recognize them, their leadership, quorum and failover times.

The knowledge is data, an entry each in `catalogue/`.
"""
