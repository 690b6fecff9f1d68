package io.quiesce.lab.bmc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lab.state.StateFile;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The Redfish service of one host's BMC, which reports and switches the power. Follows DMTF DSP0266 for the protocol
 * and DSP0268 for the resources. Thread-safe.
 *
 * <p>The system resource is modelled on {@code redfish-sushy-system-off.txt}. The recorded emulator accepts an unknown
 * reset type ({@code redfish-sushy-reset-bad.txt}). This class refuses it, as DSP0266 demands and as hardware BMCs do.
 */
public final class LabBmc {

    private static final String ROOT = "/redfish/v1";
    private static final String SYSTEMS = ROOT + "/Systems";
    private static final String SYSTEM = SYSTEMS + "/1";
    private static final String RESET = SYSTEM + "/Actions/ComputerSystem.Reset";
    private static final String SESSION_SERVICE = ROOT + "/SessionService";
    private static final String SESSIONS = SESSION_SERVICE + "/Sessions";

    private static final String RESET_TYPE = "ResetType";
    /** ForceRestart is not offered, because a lab node boots only after it has been off. */
    private static final List<String> RESET_TYPES = List.of("On", "ForceOff", "GracefulShutdown");

    private static final int MAX_SHOWN = 200;

    private final ManagedHost host;
    private final LabBmcAccess access;
    private final BmcSessions sessions;

    public LabBmc(ManagedHost host, LabBmcAccess access, BmcSessions sessions) {
        this.host = host;
        this.access = access;
        this.sessions = sessions;
    }

    public BmcResponse answer(BmcRequest request) {
        if (request.path().equals("/redfish")) {
            return get(request, StateFile.object().put("v1", ROOT + "/"));
        }
        if (request.path().equals(ROOT)) {
            return get(request, serviceRoot());
        }
        // this POST is the login itself, and the only one that needs no authentication
        if (request.path().equals(SESSIONS) && request.hasMethod("POST")) {
            return withJsonBody(request, this::login);
        }
        if (!isLoggedIn(request)) {
            return unauthorized(BmcRefusal.NO_SESSION.answer());
        }
        return switch (request.path()) {
            case SYSTEMS -> get(request, collection(SYSTEMS, "ComputerSystem", List.of("1")));
            case SYSTEM -> get(request, system());
            case RESET ->
                request.hasMethod("POST") ? withJsonBody(request, this::reset) : methodNotAllowed("POST", request);
            case SESSION_SERVICE -> get(request, sessionService());
            case SESSIONS ->
                request.hasMethod("GET")
                        ? BmcResponse.resource(collection(SESSIONS, "Session", sessions.ids()))
                        : methodNotAllowed("GET, POST", request);
            default -> request.path().startsWith(SESSIONS + "/") ? session(request) : notFound(request);
        };
    }

    /** Returns the method, the path and the reset type in one line. The rest of a request may contain secrets. */
    public static String requestSummary(BmcRequest request) {
        String line = request.method() + " " + request.path();
        if (request.path().equals(RESET)) {
            String type = parseObject(request.body())
                    .map(body -> body.path(RESET_TYPE).asText(""))
                    .orElse("");
            line += type.isEmpty() ? "" : " " + type;
        }
        return line.length() > MAX_SHOWN ? line.substring(0, MAX_SHOWN) + "…" : line;
    }

    private static BmcResponse get(BmcRequest request, ObjectNode resource) {
        return request.hasMethod("GET") ? BmcResponse.resource(resource) : methodNotAllowed("GET", request);
    }

    private static BmcResponse methodNotAllowed(String methods, BmcRequest request) {
        return BmcRefusal.METHOD.answer(request.method()).withHeader("Allow", methods);
    }

    private static BmcResponse notFound(BmcRequest request) {
        return BmcRefusal.NOT_FOUND.answer(request.path());
    }

    private static BmcResponse unauthorized(BmcResponse answer) {
        return answer.withHeader("WWW-Authenticate", "Basic realm=\"Redfish\"");
    }

    // Logins

    private boolean isLoggedIn(BmcRequest request) {
        if (host.faults().isOn("bmc-wrong-password")) {
            return false;
        }
        Optional<String> token = request.header("x-auth-token");
        return token.isPresent()
                ? sessions.admits(token.get())
                : request.header("authorization").filter(this::isBasicLogin).isPresent();
    }

    private boolean isBasicLogin(String authorization) {
        if (!authorization.regionMatches(true, 0, "Basic ", 0, 6)) {
            return false;
        }
        try {
            String pair = new String(
                    Base64.getDecoder().decode(authorization.substring(6).strip()), StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon > 0 && admits(pair.substring(0, colon), pair.substring(colon + 1));
        } catch (IllegalArgumentException noBase64) {
            return false;
        }
    }

    private boolean admits(String user, String password) {
        return !host.faults().isOn("bmc-wrong-password") && access.admits(user, password);
    }

    private BmcResponse login(ObjectNode body) {
        for (String property : List.of("UserName", "Password")) {
            if (!body.path(property).isTextual()) {
                return BmcRefusal.PROPERTY_MISSING.answer(property);
            }
        }
        if (!admits(body.path("UserName").asText(), body.path("Password").asText())) {
            return unauthorized(BmcRefusal.WRONG_LOGIN.answer(SESSIONS, "Invalid username or password"));
        }
        return sessions.begin()
                .map(session -> BmcResponse.created(session(session.id())).withHeader("X-Auth-Token", session.token()))
                .orElseGet(BmcRefusal.TOO_MANY_SESSIONS::answer);
    }

    private BmcResponse session(BmcRequest request) {
        String id = request.path().substring(SESSIONS.length() + 1);
        if (!sessions.ids().contains(id)) {
            return notFound(request);
        }
        if (request.hasMethod("DELETE")) {
            sessions.end(id);
            return BmcResponse.noContent();
        }
        return request.hasMethod("GET") ? BmcResponse.resource(session(id)) : methodNotAllowed("GET, DELETE", request);
    }

    // Resources

    private static ObjectNode resource(String path, String type, String id, String name) {
        return StateFile.object()
                .put("@odata.type", "#" + type)
                .put("@odata.id", path)
                .put("Id", id)
                .put("Name", name);
    }

    private static ObjectNode collection(String path, String of, List<String> ids) {
        ObjectNode collection = StateFile.object()
                .put("@odata.type", "#%1$sCollection.%1$sCollection".formatted(of))
                .put("@odata.id", path)
                .put("Name", of + " Collection")
                .put("Members@odata.count", ids.size());
        ArrayNode members = collection.putArray("Members");
        ids.forEach(id -> members.addObject().put("@odata.id", path + "/" + id));
        return collection;
    }

    private ObjectNode serviceRoot() {
        ObjectNode root = resource(ROOT + "/", "ServiceRoot.v1_5_0.ServiceRoot", "RootService", "Root Service")
                .put("RedfishVersion", "1.6.0")
                .put("UUID", uuid("controller"));
        root.putObject("Systems").put("@odata.id", SYSTEMS);
        root.putObject("SessionService").put("@odata.id", SESSION_SERVICE);
        root.putObject("Links").putObject("Sessions").put("@odata.id", SESSIONS);
        return root;
    }

    private ObjectNode system() {
        ObjectNode system = resource(SYSTEM, "ComputerSystem.v1_13_0.ComputerSystem", "1", host.name())
                .put("UUID", systemUuid())
                .put("Manufacturer", "Pretended")
                .put("PowerState", host.powerState().redfish());
        system.putObject("Status").put("State", "Enabled").put("Health", "OK");
        ObjectNode reset = system.putObject("Actions").putObject("#ComputerSystem.Reset");
        reset.put("target", RESET);
        ArrayNode types = reset.putArray(RESET_TYPE + "@Redfish.AllowableValues");
        RESET_TYPES.forEach(types::add);
        return system;
    }

    /** Returns the host's {@code product_uuid}, unless the fault {@code bmc-uuid} is on. */
    private String systemUuid() {
        return host.faults()
                .parameters("bmc-uuid")
                .map(fault -> fault.path("uuid").asText(""))
                .orElseGet(() -> uuid("system"));
    }

    private String uuid(String what) {
        return UUID.nameUUIDFromBytes((what + "/" + host.name()).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private ObjectNode sessionService() {
        ObjectNode service = resource(
                        SESSION_SERVICE, "SessionService.v1_1_8.SessionService", "SessionService", "Session Service")
                .put("ServiceEnabled", true)
                .put("SessionTimeout", sessions.idle().toSeconds());
        service.putObject("Sessions").put("@odata.id", SESSIONS);
        return service;
    }

    private static ObjectNode session(String id) {
        return resource(SESSIONS + "/" + id, "Session.v1_3_0.Session", id, "User Session")
                .put("UserName", LabBmcAccess.USER);
    }

    // The reset

    private BmcResponse reset(ObjectNode body) {
        for (Iterator<String> names = body.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!name.equals(RESET_TYPE)) {
                return BmcRefusal.UNKNOWN.answer("ComputerSystem.Reset", name);
            }
        }
        JsonNode type = body.path(RESET_TYPE);
        if (type.isMissingNode()) {
            return BmcRefusal.MISSING.answer("ComputerSystem.Reset", RESET_TYPE);
        }
        if (!type.isTextual()) {
            return BmcRefusal.WRONG_TYPE.answer(type.toString(), RESET_TYPE, "ComputerSystem.Reset");
        }
        if (!RESET_TYPES.contains(type.asText())) {
            return BmcRefusal.NOT_IN_LIST.answer(type.asText(), RESET_TYPE);
        }
        return switchPower(type.asText());
    }

    private BmcResponse switchPower(String type) {
        boolean isOn = host.powerState().isOn();
        if (type.equals("On")) {
            if (isOn) {
                return BmcRefusal.ALREADY_ON.answer();
            }
            if (!host.faults().isOn("power-stuck-off")) {
                host.powerOn();
            }
            return BmcResponse.noContent();
        }
        if (!isOn) {
            return BmcRefusal.ALREADY_OFF.answer();
        }
        if (type.equals("ForceOff")) {
            host.powerOff();
        } else {
            host.pressButton();
        }
        return BmcResponse.noContent();
    }

    private static BmcResponse withJsonBody(BmcRequest request, Function<ObjectNode, BmcResponse> handler) {
        String mediaType = request.header("content-type").orElse("").split(";", 2)[0];
        if (!mediaType.strip().equalsIgnoreCase("application/json")) {
            return BmcRefusal.MEDIA_TYPE.answer();
        }
        return parseObject(request.body()).map(handler).orElseGet(BmcRefusal.NO_JSON::answer);
    }

    private static Optional<ObjectNode> parseObject(String body) {
        try {
            return StateFile.JSON.readTree(body) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
        } catch (JsonProcessingException noJson) {
            return Optional.empty();
        }
    }
}
