"""Find the applications and environments of a repository, and render them."""
