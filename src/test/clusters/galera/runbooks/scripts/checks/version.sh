#!/bin/sh
# Prints the version of MariaDB.
mariadb --version
