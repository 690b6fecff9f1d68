/**
 * Reads an OpenSSH client configuration, as {@code ssh -F FILE} does. It runs no command and opens no connection.
 * Sources: ssh_config(5), and the output of {@code ssh -G}.
 */
@NullMarked
package io.quiesce.inventory.sshconfig;

import org.jspecify.annotations.NullMarked;
