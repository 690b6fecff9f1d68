"""Pacemaker and Corosync, with fencing over IPMI."""
