package io.quiesce.remote.power;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.SecretSource;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretUnavailableException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A password from the source that the inventory names. Prints as {@code ****}. */
final class Secret {

    private final String value;

    private Secret(String value) {
        this.value = value;
    }

    /** Treats a missing password as a refused login: no request is sent, and a retry would not help. */
    static Secret read(SecretSource source, SecretFetcher secrets) throws PowerRequestException {
        try {
            return new Secret(secrets.fetchFirstLine(source, "password"));
        } catch (SecretUnavailableException e) {
            boolean stopped = e.fault() == SecretUnavailableException.Fault.INTERRUPTED;
            throw PowerRequestException.notSent(stopped ? Reason.CANCELLED : Reason.LOGIN_REFUSED, e.why());
        }
    }

    /** Wraps a BMC's session token, which is as secret as the password. */
    static Secret token(String value) {
        return new Secret(value);
    }

    /** Encodes user and password for Basic authentication (RFC 7617, in UTF-8). The result is a secret too. */
    Secret basicCredentials(String user) {
        byte[] pair = (user + ":" + value).getBytes(StandardCharsets.UTF_8);
        return new Secret(Base64.getEncoder().encodeToString(pair));
    }

    /** Returns the JSON body that opens a session (DSP0266, "Session login"). */
    String sessionRequest(String user) {
        return Json.object().put("UserName", user).put("Password", value).toString();
    }

    /** Returns the clear text, for authentication only. Never put it into a message or a log. */
    String revealed() {
        return value;
    }

    /** Returns the text with this secret replaced by asterisks. */
    String hiddenIn(String text) {
        return text.replace(value, toString());
    }

    @Override
    public String toString() {
        return "****";
    }
}
