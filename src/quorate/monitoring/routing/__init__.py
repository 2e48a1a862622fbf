"""The configuration of an Alertmanager: who is paged, who gets a ticket, and when nobody is disturbed."""
