package io.quiesce.app.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.ShellWord;
import io.quiesce.core.basics.CaFile;
import io.quiesce.core.basics.TextFile;
import io.quiesce.core.basics.TextFile.NotTextException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the server is, and how to log in. No option takes a secret, since other users can read the arguments. */
final class ServerOptions {

    private static final int MAX_TOKEN_BYTES = 1024;
    private static final String TOKEN_PREFIX = "qsc_";

    @Option(
            names = "--server",
            paramLabel = "URL",
            description = {"The server. Default: QUIESCE_SERVER, or else", "  http://localhost:8080."})
    private @Nullable String server;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with your token. Default: the token in QUIESCE_TOKEN.")
    private @Nullable String tokenFile;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Log in with a password, typed or from QUIESCE_PASSWORD. Default: QUIESCE_USER.")
    private @Nullable String user;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "Trust only these PEM certificates. Default: QUIESCE_CA_FILE, or else Java's.")
    private @Nullable String caFile;

    /** Creates the API client, without sending a request. */
    QuiesceClient open(Console console) {
        URI address = address(console);
        if (address.getScheme().equals("http") && !address.getHost().matches("localhost|127(\\.\\d+){3}|\\[::1]")) {
            console.note("Warning: " + address + " has no TLS, so your credentials are sent in clear text.");
        }
        HttpClient.Builder client = HttpClient.newBuilder();
        given(caFile, console, "QUIESCE_CA_FILE").ifPresent(file -> client.sslContext(trusting(file)));
        return new QuiesceClient(client, address, authorization(console), repeated());
    }

    URI address(Console console) {
        String text = given(server, console, "QUIESCE_SERVER").orElse("http://localhost:8080");
        if (text.contains("@")) {
            throw CliException.usage("The server's address must not contain a login. Use --token-file or --user.");
        }
        try {
            URI address = new URI(text.replaceFirst("/+$", ""));
            if (text.matches("https?://[^?#]+") && address.getHost() != null && address.getPort() <= 65_535) {
                return address;
            }
        } catch (URISyntaxException malformed) {
            // refused below
        }
        throw CliException.usage(
                "The server's address is '%s', expected one such as https://quiesce.example.org.".formatted(text));
    }

    private String authorization(Console console) {
        if (tokenFile != null && user != null) {
            throw CliException.usage("Give either --token-file or --user.");
        }
        if (tokenFile != null) {
            return bearer(readToken(tokenFile), tokenFile);
        }
        Optional<String> token = console.variable("QUIESCE_TOKEN");
        if (user == null && token.isPresent()) {
            return bearer(token.get(), "QUIESCE_TOKEN");
        }
        String name = given(user, console, "QUIESCE_USER")
                .orElseThrow(() -> CliException.usage(
                        "No login is given. Set QUIESCE_TOKEN, or use --token-file FILE or --user NAME."));
        String password = console.variable("QUIESCE_PASSWORD")
                .or(() -> console.askSecret("Password of " + name + ":"))
                .orElseThrow(() -> CliException.usage(
                        "The password of " + name + " is missing. Without a terminal, set QUIESCE_PASSWORD."));
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(UTF_8));
    }

    private static String readToken(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return TextFile.decode(in.readNBytes(MAX_TOKEN_BYTES));
        } catch (NotTextException e) {
            throw CliException.usage("The token file %s is %s.".formatted(file, e.getMessage()));
        } catch (IOException e) {
            throw CliException.usage(
                    file.startsWith(TOKEN_PREFIX)
                            ? "--token-file takes the name of a file. Put the token itself in QUIESCE_TOKEN."
                            : "The token file " + file + " is missing or cannot be read.");
        }
    }

    /** Checks the prefix, so that another secret is not sent by mistake. */
    private static String bearer(String token, String source) {
        if (!token.strip().matches(TOKEN_PREFIX + "\\w+")) {
            throw CliException.usage(
                    source + " holds no token: expected one word that begins with " + TOKEN_PREFIX + ".");
        }
        return "Bearer " + token.strip();
    }

    private static SSLContext trusting(String file) {
        try {
            return CaFile.context(Path.of(file));
        } catch (IOException e) {
            throw CliException.usage("The CA file " + file + " is missing or cannot be read.");
        } catch (GeneralSecurityException e) {
            throw CliException.usage("The CA file " + file + " holds no PEM certificate: " + e.getMessage());
        }
    }

    private static Optional<String> given(@Nullable String option, Console console, String variable) {
        return Optional.ofNullable(option).or(() -> console.variable(variable));
    }

    private String repeated() {
        return typed("--server", server)
                + typed("--token-file", tokenFile)
                + typed("--user", user)
                + typed("--ca-file", caFile);
    }

    private static String typed(String option, @Nullable String value) {
        if (value == null) {
            return "";
        }
        return " " + option + " " + ShellWord.quote(value);
    }
}
