package io.quiesce.remote.ssh;

import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/** A channel of the jump host's connection, which stays open while the tunnel does. */
record Tunnel(EndpointPool jump, DirectConnection channel) {}
