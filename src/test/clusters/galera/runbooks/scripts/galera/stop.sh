#!/bin/bash
# Stops MariaDB.
systemctl stop mariadb
