"""What running members say: the calls that ask them, their answers, and the status of their group. Nothing here does I/O."""
