"""What logs say is wrong, and which server that is about."""
