"""MariaDB Galera, as a user would add it: scripts, and no diagram."""
