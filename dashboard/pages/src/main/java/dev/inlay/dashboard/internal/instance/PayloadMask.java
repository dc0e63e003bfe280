package dev.inlay.dashboard.internal.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.dashboard.internal.instance.RuntimeApi.Answer;
import dev.inlay.internal.support.PercentEncoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Removes the application's data from all answers before a page or a command sees them. Thread-safe. */
public final class PayloadMask implements RuntimeTransport {

    private static final String HIDDEN = "(hidden)";
    private static final byte[] HIDDEN_JSON = ('"' + HIDDEN + '"').getBytes(StandardCharsets.UTF_8);

    /** Of jobs, reminders, events and workflows. The last ones are copies of a history's events. */
    private static final Set<String> PAYLOADS =
            Set.of("data", "data_base64", "input", "output", "result", "customStatus", "inlayContext", "rawEvents");

    /** The routes whose answers have fields. Any other answer can be a stored value as a whole. */
    private static final Pattern STRUCTURED = Pattern.compile(
            "(?!.*/\\.\\.(/|$))/(v1\\.0-alpha1/.*|v1\\.0/(metadata|healthz|actors/[^/]+/[^/]+/reminders)|members|status|outbox.*)");

    private final RuntimeTransport transport;
    private final ObjectMapper json = new ObjectMapper();

    public PayloadMask(RuntimeTransport transport) {
        this.transport = transport;
    }

    @Override
    public boolean isSingleApplication() {
        return transport.isSingleApplication();
    }

    @Override
    public Mono<Answer> exchange(Request request) {
        boolean isStructured =
                STRUCTURED.matcher(request.path().split("\\?", 2)[0]).matches();
        return transport
                .exchange(withoutArguments(request))
                // A history has megabytes.
                .publishOn(Schedulers.boundedElastic())
                .map(answer -> answer.isError() || answer.body().length == 0
                        ? answer
                        : new Answer(answer.status(), isStructured ? masked(answer.body()) : HIDDEN_JSON, null));
    }

    /** A search in the arguments of tasks would reveal them by its results. Of two equal parameters, a runtime reads the first. */
    private static Request withoutArguments(Request request) {
        String[] address = request.path().split("\\?", 2);
        if (!PercentEncoding.decodePath(address[0], StandardCharsets.UTF_8).contains("/tasks")) {
            return request;
        }
        String path = address[0] + "?arguments=false&" + (address.length == 2 ? address[1] : "");
        return new Request(
                request.method(), request.address(), path, request.headers(), request.body(), request.timeout());
    }

    private byte[] masked(byte[] body) {
        try {
            JsonNode document = json.readTree(body);
            mask(document);
            document.path("tasks").forEach(task -> {
                if (task instanceof ObjectNode fields) {
                    fields.put("arguments", HIDDEN);
                }
            });
            return json.writeValueAsBytes(document);
        } catch (IOException notJson) {
            return HIDDEN_JSON;
        }
    }

    private static void mask(JsonNode node) {
        if (node instanceof ObjectNode object) {
            PAYLOADS.stream().filter(object::has).forEach(name -> object.put(name, HIDDEN));
            if (object.get("inlayNotes") instanceof ObjectNode notes) {
                // The results of WorkflowContext.once.
                notes.remove("values");
            }
            // A dead letter without an envelope has its payload here, and an envelope can have any attributes.
            if (object.get("event") instanceof ObjectNode event && event.has("specversion")) {
                event.retain("id", "type", "time").put("data", HIDDEN);
            } else if (object.has("event")) {
                object.put("event", HIDDEN);
            }
        }
        node.forEach(PayloadMask::mask);
    }
}
