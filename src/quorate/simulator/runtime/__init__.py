"""Runs controllers: the shared cache, work queues, execution of plans, event recording."""
