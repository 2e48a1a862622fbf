"""What is known about databases, brokers and caches: signs, who leads, who must be there, how long a failover takes.

The knowledge is data, an entry each in `catalogue/`. docs/software.md describes the format.
"""
