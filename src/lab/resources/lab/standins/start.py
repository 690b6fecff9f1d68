"""start.py <program> <arguments>. Python compiles a script at each start, so everything else is in modules."""
import sys

import launch

launch.run(sys.argv[1], sys.argv[2:])
