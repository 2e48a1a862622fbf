"""Notifications: which are sent, and what they say.

own alerts, received alerts -> a Situation for each subject -> policy.decide -> a notification (JSON) -> text, Slack, mail
"""
