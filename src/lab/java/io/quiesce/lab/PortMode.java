package io.quiesce.lab;

/** How the port responds to a connection attempt. */
enum PortMode {
    OPEN,
    SILENT,
    CLOSED
}
