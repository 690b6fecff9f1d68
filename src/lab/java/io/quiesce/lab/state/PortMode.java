package io.quiesce.lab.state;

/** How the port responds to a connection attempt. */
public enum PortMode {
    OPEN,
    SILENT,
    CLOSED
}
