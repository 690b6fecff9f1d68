package io.quiesce.support.wire;

import io.quiesce.support.wire.Wire.Phase;
import java.nio.ByteBuffer;

/**
 * Parses the unencrypted start of one direction of an SSH connection: lines up to the identification, then packets up
 * to NEWKEYS (RFC 4253, 4.2, 6 and 7.3).
 */
final class SshPrologue {

    private static final int NEWKEYS = 21;
    // packet length, padding length and message type
    private static final int HEAD = 6;
    private static final int LENGTH = 4;
    // an SSH identification line is never longer
    private static final int MAX_LINE = 255;

    private Phase phase = Phase.CONNECT;
    private final StringBuilder line = new StringBuilder();
    private final byte[] head = new byte[HEAD];
    private int read;
    private int length;

    /** Consumes the next bytes, at least one, and returns the phase of the last byte. */
    Phase read(byte[] bytes, int count) {
        Phase reached = phase;
        for (int i = 0; i < count; i++) {
            reached = phase;
            switch (phase) {
                case CONNECT -> readIdentificationByte(bytes[i]);
                case KEY_EXCHANGE -> readPacketByte(bytes[i]);
                case LOGIN -> {
                    return phase;
                }
            }
        }
        return reached;
    }

    private void readIdentificationByte(byte one) {
        if (one != '\n') {
            if (line.length() <= MAX_LINE) {
                line.append((char) (one & 0xFF));
            }
            return;
        }
        if (line.indexOf("SSH-") == 0) {
            phase = Phase.KEY_EXCHANGE;
        }
        line.setLength(0);
    }

    private void readPacketByte(byte one) {
        if (read < HEAD) {
            head[read] = one;
        }
        read++;
        if (read == LENGTH) {
            length = LENGTH + ByteBuffer.wrap(head).getInt();
        }
        if (read > LENGTH && read == length) {
            read = 0;
            if (head[HEAD - 1] == NEWKEYS) {
                phase = Phase.LOGIN;
            }
        }
    }
}
