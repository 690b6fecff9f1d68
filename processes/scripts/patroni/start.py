#!/usr/bin/env python3
# Starts Patroni if the boot has not.
# uses: local.py
import local
from script import done

done(local.start())
