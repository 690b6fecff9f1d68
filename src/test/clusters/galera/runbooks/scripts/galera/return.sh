#!/bin/bash
# Lets clients in again.
systemctl start mariadb && mariadb -e 'set global wsrep_reject_queries = NONE'
