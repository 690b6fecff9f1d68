"""Ceph on four hosts, with a client that keeps writing."""
