package io.quiesce.lab;

import java.io.IOException;
import org.apache.sshd.client.future.DefaultOpenFuture;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.session.ServerConnectionService;

/**
 * A session channel that behaves like OpenSSH's. It sends the exit status when the process ends, or the exit signal if
 * a signal killed the process. The channel closes once no process holds the output open.
 */
final class CommandChannel extends ChannelSession {

    /** The default of sshd's MaxSessions. */
    private static final int CHANNELS_PER_CONNECTION = 10;

    @Override
    protected OpenFuture doInit(Buffer buffer) {
        // the count already includes this channel
        if (getSession().getService(ServerConnectionService.class).getChannels().size() <= CHANNELS_PER_CONNECTION) {
            return super.doInit(buffer);
        }
        OpenFuture refused = new DefaultOpenFuture(this, this);
        refused.setException(
                new SshChannelOpenException(getChannelId(), SshConstants.SSH_OPEN_CONNECT_FAILED, "open failed"));
        return refused;
    }

    /** Sends the exit status or the exit signal to the client. The channel stays open. */
    void sendExit(ProcessEnding ending) throws IOException {
        if (ending.signal().isEmpty()) {
            sendExitStatus(ending.code());
            return;
        }
        if (exitStatusSent.getAndSet(true)) {
            return;
        }
        Buffer buffer = getSession().createBuffer(SshConstants.SSH_MSG_CHANNEL_REQUEST);
        buffer.putUInt(getRecipient());
        buffer.putString("exit-signal");
        buffer.putBoolean(false);
        buffer.putString(ending.signal().get());
        buffer.putBoolean(false);
        buffer.putString("");
        buffer.putString("");
        writePacket(buffer);
    }

    /** Closes the channel once all written output is sent. */
    void finish(ProcessEnding ending) throws IOException {
        closeShell(ending.code(), false);
    }
}
