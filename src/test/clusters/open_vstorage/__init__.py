"""Real hosts with the shape of an Open vStorage environment. Open vStorage itself is a stand-in."""
