package io.quiesce.stacks.openvstorage.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.UnreadableOutputException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Reads the output of {@code volumes.py}: one JSON object a line. The last one counts the lines before it. */
final class VolumeReportParser {

    private static final String WHAT = "the volume probe";

    private final Set<String> listed = new TreeSet<>();
    private final List<Volume> volumes = new ArrayList<>();
    private final List<PoolFault> faults = new ArrayList<>();
    private final List<EdgeClient> clients = new ArrayList<>();
    private final Set<String> tooOldToListClients = new TreeSet<>();
    private final Map<String, String> clientsUnread = new HashMap<>();
    private final Map<String, String> disks = new HashMap<>();
    private final List<VolumeDependencies.GuestDisk> guestDisks = new ArrayList<>();
    private final Map<String, List<String>> metadataServers = new HashMap<>();
    private final Set<String> addresses = new TreeSet<>();

    /** Call this once per instance. */
    VolumeReport parse(List<String> printed) {
        // the count proves that no skipped line was a row
        List<String> lines =
                printed.stream().filter(line -> line.strip().startsWith("{")).toList();
        boolean ended = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            JsonNode json = Json.parse(line).filter(JsonNode::isObject).orElseThrow(() -> unreadable(line));
            if (ended) {
                throw unreadable(line);
            } else if (json.has("end")) {
                ended = json.path("end").asInt(-1) == i;
            } else {
                add(json, line);
            }
        }
        if (!ended) {
            throw new UnreadableOutputException(
                    WHAT, printed.isEmpty() ? "" : printed.getLast(), "'end' with the line count");
        }
        return new VolumeReport(
                listed,
                volumes,
                faults,
                clients,
                tooOldToListClients,
                clientsUnread,
                disks,
                new VolumeDependencies(guestDisks, metadataServers, addresses));
    }

    private void add(JsonNode json, String line) {
        String vpool = json.path("vpool").asText();
        if (json.hasNonNull("disk")) {
            addDisk(vpool, json);
        } else if (json.hasNonNull("volume")) {
            Volume volume = volume(json, line);
            volumes.add(volume);
            if (!json.path("mds").isEmpty()) {
                metadataServers.put(volume.key(), texts(json.path("mds")));
            }
        } else if (json.hasNonNull("addresses")) {
            addresses.addAll(texts(json.path("addresses")));
        } else if (json.hasNonNull("pool")) {
            addPool(vpool, json);
        } else {
            throw unreadable(line);
        }
    }

    private void addDisk(String vpool, JsonNode json) {
        String file = json.path("disk").asText();
        Optional<String> volume = text(json, "id").map(id -> vpool + "/" + id);
        Optional<String> guest = text(json, "machine");
        volume.ifPresent(key ->
                disks.put(key, file + guest.map(name -> " of " + name).orElse("")));
        guest.ifPresent(name -> guestDisks.add(new VolumeDependencies.GuestDisk(name, file, volume)));
    }

    private void addPool(String vpool, JsonNode json) {
        String state = json.path("pool").asText();
        if (state.equals("read")) {
            listed.add(vpool);
            error(json).ifPresent(why -> clientsUnread.put(vpool, why));
        } else {
            faults.add(new PoolFault(vpool, VolumeState.of(state), error(json).orElse("")));
        }
        if (json.path("clients").isNull()) {
            tooOldToListClients.add(vpool);
        }
        for (JsonNode client : json.path("clients")) {
            String address = client.path(0).asText();
            clients.add(new EdgeClient(vpool, address, client.path(1).asText()));
        }
    }

    private static Volume volume(JsonNode json, String line) {
        if (!json.hasNonNull("vpool") || !json.hasNonNull("state")) {
            throw unreadable(line);
        }
        return new Volume(
                json.path("vpool").asText(),
                json.path("volume").asText(),
                text(json, "owner"),
                VolumeState.of(json.path("state").asText()),
                json.path("dtl").asText(""),
                number(json.path("size")),
                number(json.path("bytes")),
                texts(json.path("snapshots")),
                error(json));
    }

    private static Optional<String> text(JsonNode json, String field) {
        return json.hasNonNull(field) ? Optional.of(json.path(field).asText()) : Optional.empty();
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(item -> texts.add(item.asText()));
        return texts;
    }

    private static OptionalLong number(JsonNode json) {
        return json.isIntegralNumber() ? OptionalLong.of(json.asLong()) : OptionalLong.empty();
    }

    private static Optional<String> error(JsonNode json) {
        String error = json.path("exc").asText() + ": " + json.path("msg").asText();
        return json.hasNonNull("exc") ? Optional.of(error.strip()) : Optional.empty();
    }

    private static UnreadableOutputException unreadable(String line) {
        return new UnreadableOutputException(WHAT, line, "a JSON object about a vPool or a volume");
    }
}
