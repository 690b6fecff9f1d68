package io.quiesce.inventory;

import java.util.Optional;

/**
 * How a node is reached.
 *
 * @param jump the last jump host before the node, if any
 * @param sudo whether commands are run through {@code sudo -n}
 */
public record SshAccess(String user, SshOptions options, Optional<JumpHost> jump, boolean sudo) {}
