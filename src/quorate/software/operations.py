"""The disruptive steps that advice may propose. diagnose/advice/proposals.py turns each into actions for the gate."""

from typing import Literal

Operation = Literal["restart-pod", "restart", "restart-server", "stop", "rebuild", "drain", "delete", "orphan"]
"""
restart-pod     delete the pods that have the problem
restart         replace all pods of their workload, one at a time
restart-server  the same for the database that the problem is about, which a client may have reported
stop            scale the workload to 0
rebuild         discard the data of these members, so that they copy that of the others
drain           evict them, with the other pods of their node
delete          delete the workload with its pods
orphan          delete the workload, and keep its pods and PVCs
"""
