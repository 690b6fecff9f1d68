package io.quiesce.remote.ssh;

import io.quiesce.remote.ssh.KeyOffers.KeyOffer;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * Offers one key with one signature algorithm (RFC 4252, section 7).
 *
 * <p>The methods of sshj choose the algorithms themselves, and a server counts each of their attempts.
 */
final class KeyLogin extends AbstractAuthMethod {

    private final KeyOffer offer;
    private final String signature;
    private volatile @Nullable KeyFault fault;

    KeyLogin(KeyOffer offer, String signature) {
        super("publickey");
        this.offer = offer;
        this.signature = signature;
    }

    /** Why the key did not sign, although the server would have taken it. */
    Optional<KeyFault> fault() {
        return Optional.ofNullable(fault);
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return packet(false);
    }

    @Override
    public void handle(Message message, SSHPacket content) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, content);
            return;
        }
        SSHPacket request = packet(true);
        byte[] signed = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            params.getTransport().write(request.putString(offer.signer().sign(signature, signed)));
        } catch (UnusableKeyException e) {
            fault = e.fault();
            throw new UserAuthException(e);
        }
    }

    private SSHPacket packet(boolean isSigned) throws UserAuthException {
        return super.buildReq()
                .putBoolean(isSigned)
                .putString(offer.key().algorithm(signature))
                .putString(offer.key().blob());
    }
}
