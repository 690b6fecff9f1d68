package io.quiesce.remote.power;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Sends;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.remote.secrets.SecretFetcher;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One system of a BMC: {@code PowerState}, {@code UUID} and {@code Reset} of a Redfish {@code ComputerSystem} (DMTF
 * DSP0268).
 *
 * <p>If the system does not offer the reset that is needed, no other type is sent. It could be more forceful.
 */
@Sends(
        value = "GET and POST /redfish/v1",
        source = "DMTF DSP0266 1.15 and DSP0268, ComputerSystem",
        seen = "sushy-tools")
final class RedfishSystem implements PowerDriver {

    private static final String SYSTEMS = "/redfish/v1/Systems";

    private final Redfish settings;
    private final SecretFetcher secrets;
    private final HttpClient client;
    private final Duration timeout;
    private final BooleanSupplier maySendChanges;

    RedfishSystem(
            Redfish settings,
            SecretFetcher secrets,
            HttpClient client,
            Duration timeout,
            BooleanSupplier maySendChanges) {
        this.settings = settings;
        this.secrets = secrets;
        this.client = client;
        this.timeout = timeout;
        this.maySendChanges = maySendChanges;
    }

    @Override
    public CommandResult ask(PowerRequest request, String id, Duration limit) {
        try {
            Secret password = Secret.read(settings.password(), secrets);
            try (RedfishService service = new RedfishService(settings, password, client, timeout, limit)) {
                if (!request.isReadOnly()) {
                    return switchPower(service, request);
                }
                JsonNode system = service.get(systemPath(service));
                if (request == PowerRequest.STATE) {
                    return state(service, system).answer();
                }
                String uuid = service.excerpt(system.path("UUID").asText(""));
                return new Exited(0, Output.of(uuid + "\n"), Output.EMPTY);
            }
        } catch (PowerRequestException e) {
            return e.result();
        }
    }

    private CommandResult switchPower(RedfishService service, PowerRequest request) throws PowerRequestException {
        String type = resetType(request);
        String target = resetPath(service, type);
        if (!maySendChanges.getAsBoolean()) {
            throw PowerRequestException.overtaken();
        }
        service.postAction(target, Json.object().put("ResetType", type));
        return PowerWord.ACCEPTED.answer();
    }

    private static String resetType(PowerRequest request) {
        return switch (request) {
            case ON -> "On";
            case FORCE_OFF -> "ForceOff";
            case STATE, UUID -> throw new IllegalArgumentException("this is read, not made");
        };
    }

    /**
     * Returns the path of the reset action, or throws if the system does not allow this type. Just trying the type
     * would prove nothing: the emulator of openstack/sushy-tools answers 204 to every type.
     */
    private String resetPath(RedfishService service, String type) throws PowerRequestException {
        try {
            String path = systemPath(service);
            JsonNode reset = service.get(path).path("Actions").path("#ComputerSystem.Reset");
            List<String> allowed = allowedResetTypes(service, reset);
            if (!allowed.isEmpty() && !allowed.contains(type)) {
                throw PowerRequestException.refused("%s does not support the reset '%s' for this system; it allows %s"
                        .formatted(service, type, service.excerpt(String.join(", ", allowed))));
            }
            return requireBelow(service, path, reset.path("target").asText(""));
        } catch (PowerRequestException e) {
            throw e.asNotSent();
        }
    }

    /**
     * Returns the allowed reset types; empty if the BMC lists none. They are listed in the action itself or, on
     * OpenBMC, AMI, Cray and Supermicro, in a separate resource (DSP0266, "Action info annotation").
     */
    private static List<String> allowedResetTypes(RedfishService service, JsonNode reset) throws PowerRequestException {
        List<String> inAction = texts(reset.path("ResetType@Redfish.AllowableValues"));
        String info = reset.path("@Redfish.ActionInfo").asText("");
        if (!inAction.isEmpty() || !RedfishService.isServiceLink(info)) {
            return inAction;
        }
        for (JsonNode parameter : service.get(info).path("Parameters")) {
            if (parameter.path("Name").asText().equals("ResetType")) {
                return texts(parameter.path("AllowableValues"));
            }
        }
        return List.of();
    }

    private static List<String> texts(JsonNode values) {
        List<String> texts = new ArrayList<>();
        values.forEach(value -> texts.add(value.asText()));
        return texts;
    }

    /** Requires the action's path to lie below the system's path, so that no other system is reset. */
    private static String requireBelow(RedfishService service, String system, String target)
            throws PowerRequestException {
        String expected = system.replaceFirst("/+$", "") + "/";
        if (target.startsWith(expected) && !target.contains("..")) {
            return target;
        }
        throw PowerRequestException.refused(
                target.isEmpty()
                        ? "%s offers no reset of this system".formatted(service)
                        : "%s says that the reset of this system is at '%s', expected a path below %s"
                                .formatted(service, service.excerpt(target), expected));
    }

    private String systemPath(RedfishService service) throws PowerRequestException {
        Optional<String> system = settings.system();
        if (system.isPresent()) {
            return SYSTEMS + "/"
                    + URLEncoder.encode(system.get(), StandardCharsets.UTF_8).replace("+", "%20");
        }
        JsonNode collection = service.get(SYSTEMS);
        JsonNode members = collection.path("Members");
        List<String> paths = new ArrayList<>();
        members.forEach(member -> paths.add(member.path("@odata.id").asText()));
        boolean hasMore = collection.has("Members@odata.nextLink");
        if (paths.size() == 1 && !hasMore) {
            return requireInSystems(service, paths.get(0));
        }
        if (!members.isArray() || paths.isEmpty()) {
            throw PowerRequestException.refused("%s names no system".formatted(service));
        }
        List<String> ids = paths.stream().map(RedfishSystem::id).toList();
        throw PowerRequestException.refused("%s has several systems (%s%s); the inventory must say which one is meant"
                .formatted(service, service.excerpt(String.join(", ", ids)), hasMore ? ", …" : ""));
    }

    /** Requires the link to lead to a system of this BMC, because the response from there is trusted. */
    private static String requireInSystems(RedfishService service, String path) throws PowerRequestException {
        if (path.startsWith(SYSTEMS + "/") && !path.contains("..")) {
            return path;
        }
        throw PowerRequestException.refused("the only system is said to be at '%s', expected a path below %s"
                .formatted(service.excerpt(path), SYSTEMS));
    }

    private static String id(String path) {
        String noSlash = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return noSlash.substring(noSlash.lastIndexOf('/') + 1);
    }

    /** Maps the four on and off states of DSP0268. Any other value is an error that quotes the value. */
    private static PowerWord state(RedfishService service, JsonNode system) throws PowerRequestException {
        JsonNode value = system.path("PowerState");
        return switch (value.asText("")) {
            case "On" -> PowerWord.ON;
            case "Off" -> PowerWord.OFF;
            case "PoweringOn" -> PowerWord.POWERING_ON;
            case "PoweringOff" -> PowerWord.POWERING_OFF;
            default ->
                throw PowerRequestException.refused(
                        value.isMissingNode() || value.isNull()
                                ? "%s does not report the power state of this system".formatted(service)
                                : "%s says the power state is '%s', expected On, Off, PoweringOn or PoweringOff"
                                        .formatted(service, service.excerpt(value.asText())));
        };
    }
}
