"""Plain Linux hosts, and the Debian package of Quiesce."""
