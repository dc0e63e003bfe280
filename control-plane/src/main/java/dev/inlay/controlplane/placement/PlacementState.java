package dev.inlay.controlplane.placement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.protocol.placement.v1.HostOperation;
import io.grpc.Status;
import java.util.Comparator;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The tables of all namespaces as JSON, in the form of Dapr's {@code /placement/state}: fields without a value are left out. */
final class PlacementState {

    private PlacementState() {}

    /** Fails on a replica that is not the leader. */
    static Mono<String> read(ConnectedHosts hosts) {
        return Mono.defer(() -> {
            Status rejection = hosts.rejection();
            return rejection == null
                    ? hosts.tables().map(PlacementState::json)
                    : Mono.error(new IllegalStateException(rejection.getDescription()));
        });
    }

    private static String json(Map<String, PlacementHosts> tables) {
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        if (!tables.isEmpty()) {
            ObjectNode namespaces = state.putObject("tables");
            tables.forEach((namespace, table) -> write(table, namespaces.putObject(namespace)));
        }
        return state.toString();
    }

    private static void write(PlacementHosts table, ObjectNode out) {
        if (!table.hosts().isEmpty()) {
            ArrayNode hosts = out.putArray("hosts");
            table.hosts().stream()
                    .sorted(Comparator.comparing(PlacedHost::name))
                    .forEach(host -> write(host, hosts.addObject()));
        }
        putNumber(out, "version", table.version());
    }

    private static void write(PlacedHost host, ObjectNode out) {
        putText(out, "name", host.name());
        putNumber(out, "port", host.port());
        host.actorTypes().forEach(out.putArray("entities")::add);
        putText(out, "id", host.appId());
        putNumber(out, "api_level", host.apiLevel());
        putText(out, "namespace", host.namespace());
        putNumber(out, "operation", HostOperation.REPORT_VALUE);
    }

    private static void putText(ObjectNode out, String field, String value) {
        if (!value.isEmpty()) {
            out.put(field, value);
        }
    }

    private static void putNumber(ObjectNode out, String field, long value) {
        if (value != 0) {
            out.put(field, value);
        }
    }
}
