package io.quiesce.power;

import io.quiesce.basics.Json;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretFile;
import io.quiesce.inventory.SecretSource.SecretVariable;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

/** A password from the file or environment variable that the inventory names. Prints as {@code ****}. */
final class Secret {

    private final String value;

    private Secret(String value) {
        this.value = value;
    }

    static Secret read(SecretSource source, Map<String, String> environment) throws PowerRequestFailed {
        if (source instanceof SecretVariable variable) {
            String value = environment.get(variable.name());
            if (value == null || value.isEmpty()) {
                throw noPassword("the variable %s, which should hold the password, is not set or is empty"
                        .formatted(variable.name()));
            }
            return new Secret(value);
        }
        return new Secret(firstLine(((SecretFile) source).file()));
    }

    /** A token that a controller gave; as secret as the password that it stands for. */
    static Secret token(String value) {
        return new Secret(value);
    }

    /** Treats a missing password as a refused login: no request is sent, and a retry would not help. */
    private static PowerRequestFailed noPassword(String why) {
        return PowerRequestFailed.notSent(Reason.LOGIN_REFUSED, why);
    }

    private static String firstLine(Path file) throws PowerRequestFailed {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            String line = lines.readLine();
            if (line == null || line.isEmpty()) {
                throw noPassword("the first line of the password file %s is empty".formatted(file));
            }
            if (line.indexOf('\0') >= 0) {
                // an environment variable cannot hold NUL, and Java's exception would show the password
                throw noPassword("the first line of the password file %s holds a NUL character".formatted(file));
            }
            return line;
        } catch (NoSuchFileException e) {
            throw noPassword("the password file %s is not there".formatted(file));
        } catch (IOException e) {
            throw noPassword("the password file %s cannot be read (%s)"
                    .formatted(file, e.getClass().getSimpleName()));
        }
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
