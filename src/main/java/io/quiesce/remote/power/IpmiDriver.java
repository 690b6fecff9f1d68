package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Sends;
import io.quiesce.inventory.Bmc.Ipmi;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.remote.secrets.SecretFetcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Drives a BMC through {@code ipmitool}. */
@Sends(
        value = "ipmitool -I lanplus power status, on, off; mc guid",
        source = "ipmitool 1.8.19, ipmitool(1)",
        seen = "1.8.19")
final class IpmiDriver implements PowerDriver {

    private static final String NO_SESSION = "Unable to establish";

    /**
     * Messages of ipmitool which prove that the request was refused or never sent (lib/ipmi_chassis.c,
     * lib/ipmi_main.c). After an unknown error the BMC may have received the request.
     */
    private static final Pattern NOTHING_DONE =
            Pattern.compile("Set Chassis Power Control to .* failed:|is longer than \\d+ bytes|Username is too long");

    /**
     * {@code ipmitool} prints the same error for a refused login (after 0.1 s) and an absent BMC (after 20 s). This
     * threshold lies halfway, which leaves time for the connection to a management host.
     */
    private static final Duration MAX_REFUSAL = Duration.ofSeconds(10);

    private final Ipmi settings;
    private final SecretFetcher secrets;
    private final Ipmitool ipmitool;
    private final LongSupplier nanoTime;

    /** @param nanoTime the clock, in nanoseconds, that measures how long {@code ipmitool} takes */
    IpmiDriver(Ipmi settings, SecretFetcher secrets, Ipmitool ipmitool, LongSupplier nanoTime) {
        this.settings = settings;
        this.secrets = secrets;
        this.ipmitool = ipmitool;
        this.nanoTime = nanoTime;
    }

    @Override
    public CommandResult ask(PowerRequest request, String id, Duration limit) {
        try {
            Secret password = Secret.read(settings.password(), secrets);
            long begin = nanoTime.getAsLong();
            CommandResult result = ipmitool.run(id, arguments(request), password, limit);
            Duration took = Duration.ofNanos(nanoTime.getAsLong() - begin);
            return answer(request, result, password, took);
        } catch (PowerRequestException e) {
            return e.result();
        }
    }

    private List<String> arguments(PowerRequest request) {
        List<String> arguments = new ArrayList<>(List.of("-I", "lanplus", "-H", settings.address()));
        arguments.addAll(List.of("-U", settings.user(), "-C", String.valueOf(settings.cipherSuite()), "-E"));
        if (settings.privilege() != IpmiPrivilege.ADMINISTRATOR) {
            // administrator is ipmitool's default
            arguments.addAll(List.of("-L", settings.privilege().name()));
        }
        arguments.addAll(
                switch (request) {
                    case UUID -> List.of("mc", "guid");
                    case STATE -> List.of("chassis", "power", "status");
                    case ON -> List.of("chassis", "power", "on");
                    case FORCE_OFF -> List.of("chassis", "power", "off");
                });
        return List.copyOf(arguments);
    }

    private Exited answer(PowerRequest request, CommandResult result, Secret password, Duration took)
            throws PowerRequestException {
        if (result instanceof Exited exited) {
            if (exited.ok()) {
                return request == PowerRequest.UUID
                        ? new Exited(0, Output.of(excerpt(exited.out(), password) + "\n"), Output.EMPTY)
                        : word(request, exited, password).answer();
            }
            throw failure(request, exited, password, took);
        }
        if (result instanceof TimedOut late) {
            String end = Thread.currentThread().isInterrupted()
                    ? "the step was cancelled"
                    : "there was no answer within " + late.after().toSeconds() + " s";
            throw PowerRequestException.timedOut(
                    late.after(), "ipmitool on %s, which asked %s, was ended: %s".formatted(ipmitool, this, end));
        }
        if (result instanceof ConnectionLost lost) {
            throw PowerRequestException.unclear(lost.why());
        }
        NotStarted notStarted = (NotStarted) result;
        throw PowerRequestException.notSent(notStarted.reason(), notStarted.why());
    }

    /** Ignores stderr, which on success holds only noise such as "Get HPM.x Capabilities request failed". */
    private PowerWord word(PowerRequest request, Exited exited, Secret password) throws PowerRequestException {
        Map<String, PowerWord> wordsByOutput = switch (request) {
            case UUID -> Map.of();
            case STATE -> Map.of("Chassis Power is on", PowerWord.ON, "Chassis Power is off", PowerWord.OFF);
            case ON -> Map.of("Chassis Power Control: Up/On", PowerWord.ACCEPTED);
            case FORCE_OFF -> Map.of("Chassis Power Control: Down/Off", PowerWord.ACCEPTED);
        };
        PowerWord word = wordsByOutput.get(exited.out().text().strip());
        if (word == null) {
            String printed = excerpt(exited.out(), password);
            String expected = String.join(" or ", new TreeSet<>(wordsByOutput.keySet()));
            throw unexpected(
                    request, "ipmitool on %s printed '%s', expected %s".formatted(ipmitool, printed, expected));
        }
        return word;
    }

    private PowerRequestException failure(PowerRequest request, Exited exited, Secret password, Duration took) {
        Output output = exited.err().text().isBlank() ? exited.out() : exited.err();
        String printed = excerpt(output, password);
        if (exited.code() == Ipmitool.NO_PROGRAM) {
            return PowerRequestException.refused("ipmitool is not installed on " + ipmitool);
        }
        if (exited.code() == Ipmitool.NO_START) {
            return PowerRequestException.refused("ipmitool cannot be started on %s: %s".formatted(ipmitool, printed));
        }
        if (output.text().contains(NO_SESSION)) {
            return noSession(printed, took);
        }
        if (NOTHING_DONE.matcher(output.text()).find()) {
            return PowerRequestException.refused("ipmitool on %s did nothing: %s".formatted(ipmitool, printed));
        }
        return unexpected(request, "ipmitool on %s ended with %d: '%s'".formatted(ipmitool, exited.code(), printed));
    }

    private PowerRequestException noSession(String printed, Duration took) {
        boolean refusal = took.compareTo(MAX_REFUSAL) < 0;
        String why = String.format(
                Locale.ROOT,
                "%s refused the login of '%s' as %s, or is unreachable; after %.1f s %s is likelier (%s)",
                this,
                settings.user(),
                settings.privilege().word(),
                took.toMillis() / 1000.0,
                refusal ? "a refused login" : "an unreachable BMC",
                printed);
        return refusal
                ? PowerRequestException.loginRefused(why)
                : PowerRequestException.notSent(Reason.UNREACHABLE, why);
    }

    /** After an unexpected result, a query has simply failed, but a change may have taken effect. */
    private static PowerRequestException unexpected(PowerRequest request, String why) {
        return request.isReadOnly() ? PowerRequestException.refused(why) : PowerRequestException.unclear(why);
    }

    private static String excerpt(Output output, Secret password) {
        return BmcExcerpt.shorten(password.hiddenIn(output.text()));
    }

    /** Names the BMC in messages for the operator. */
    @Override
    public String toString() {
        return "the BMC at " + settings.address();
    }
}
