package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The values in the state stores. They are read and changed through the runtime of the application, so its key prefix,
 * encryption and policies apply.
 */
final class StateBrowser {

    private static final Logger LOG = LoggerFactory.getLogger(StateBrowser.class);

    private static final int MAX_KEYS = 200;

    /** A runtime stops reading keys after three seconds. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);

    private final Fleet fleet;
    private final RuntimeApi api;
    private final ObjectMapper json;

    /**
     * The model.
     *
     * @param stores all applications with their stores
     * @param isListed whether the store was asked for its keys
     * @param keyNames the first keys with the prefix
     * @param isComplete false if the store may have more keys with the prefix
     * @param problem why keys or the value cannot be shown, or were not changed; empty if there is none
     * @param value null if no key is selected, or if it has no value
     */
    record Model(
            List<Store> stores,
            @Nullable Store store,
            String prefix,
            boolean isListed,
            List<String> keyNames,
            boolean isComplete,
            String problem,
            String key,
            @Nullable Value value,
            boolean isReadOnly) {}

    /** A state store as an application sees it. */
    record Store(String app, String name, String type) {}

    /**
     * A value.
     *
     * @param text JSON with indentation if the value is JSON
     * @param isEditable whether it is JSON
     * @param etag its version; empty if the store has none
     */
    record Value(String text, boolean isEditable, String etag) {}

    private record KeyList(List<String> names, boolean isComplete) {

        static final KeyList NONE = new KeyList(List.of(), true);
    }

    private record Selection(Store store, Viewer viewer, Instance instance) {

        String path(String version, String rest) {
            return version + "/state/" + Links.encode(store.name()) + rest;
        }
    }

    StateBrowser(Fleet fleet, RuntimeApi api, ObjectMapper json) {
        this.fleet = fleet;
        this.api = api;
        // A value that is saved again must not lose digits, nor what comes after the first document.
        this.json = json.copy()
                .enable(
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
    }

    Mono<Model> model(PageParameters parameters) {
        return model(parameters, "");
    }

    private Mono<Model> model(PageParameters parameters, String problem) {
        List<Selection> selections = selections(parameters.viewer());
        List<Store> stores = selections.stream().map(Selection::store).toList();
        String prefix = parameters.text("prefix");
        String key = parameters.raw("key");
        Selection selected = select(selections, parameters);
        if (selected == null) {
            return Mono.just(new Model(
                    stores, null, prefix, false, List.of(), true, problem, key, null, api.isSingleApplication()));
        }
        List<String> problems = new ArrayList<>(List.of(problem));
        boolean isListed = parameters.mayListKeysOf(selected.instance());
        Mono<KeyList> keys = (isListed ? FailedReads.ifOffered(keys(selected, prefix)) : Mono.just(KeyList.NONE))
                // Some stores only find a key that they are given, as does every store of daprd.
                .switchIfEmpty(Mono.fromSupplier(() -> {
                    if (prefix.isEmpty()) {
                        problems.add(selected.store().type() + " cannot list its keys. Enter a whole key.");
                    }
                    return prefix.isEmpty() ? KeyList.NONE : new KeyList(List.of(prefix), true);
                }))
                .onErrorResume(error -> {
                    problems.add(String.valueOf(error.getMessage()));
                    return Mono.just(KeyList.NONE);
                });
        Mono<Value> value = key.isEmpty()
                ? Mono.empty()
                : value(selected, key).onErrorResume(error -> {
                    problems.add(String.valueOf(error.getMessage()));
                    return Mono.empty();
                });
        return keys.flatMap(found -> value.map(Optional::of)
                .defaultIfEmpty(Optional.empty())
                .map(current -> new Model(
                        stores,
                        selected.store(),
                        prefix,
                        isListed,
                        found.names(),
                        found.isComplete(),
                        String.join(" ", new LinkedHashSet<>(problems)).strip(),
                        key,
                        current.orElse(null),
                        api.isSingleApplication())));
    }

    private List<Selection> selections(Viewer viewer) {
        List<Selection> selections = new ArrayList<>();
        for (InstanceState state : fleet.states(viewer::sees)) {
            Instance instance = state.instance();
            InstanceMetadata metadata = state.metadata();
            if (metadata != null) {
                metadata.components().stream()
                        .filter(component -> component.type().startsWith("state."))
                        .map(component -> new Store(instance.appId(), component.name(), component.type()))
                        .filter(store -> selections.stream()
                                .noneMatch(known -> known.store().equals(store)))
                        .forEach(store -> selections.add(new Selection(store, viewer, instance)));
            }
        }
        return selections;
    }

    private static @Nullable Selection select(List<Selection> selections, PageParameters parameters) {
        String app = parameters.text("app");
        String store = parameters.text("store");
        return selections.stream()
                .filter(one -> app.isEmpty() || one.store().app().equals(app))
                .filter(one -> store.isEmpty() || one.store().name().equals(store))
                .findFirst()
                .orElse(null);
    }

    private Mono<KeyList> keys(Selection selected, String prefix) {
        QueryBuilder path = new QueryBuilder(selected.path("/v1.0-alpha1", "/keys"));
        path.addParam("prefix", prefix);
        path.addParam("limit", Integer.toString(MAX_KEYS + 1));
        path.addParam("bounded", "true");
        return selected.viewer()
                .connect(
                        selected.instance(),
                        address -> api.send(HttpVerb.GET, address, path.toString(), Map.of(), null, LIST_TIMEOUT))
                .map(answer -> {
                    JsonNode list = read(answer.body());
                    List<String> keys = new ArrayList<>();
                    list.path("keys").forEach(key -> keys.add(key.asText()));
                    return new KeyList(
                            keys.subList(0, Math.min(keys.size(), MAX_KEYS)),
                            keys.size() <= MAX_KEYS && list.path("complete").asBoolean(true));
                });
    }

    private JsonNode read(byte[] content) {
        try {
            return json.readTree(content);
        } catch (IOException e) {
            throw new IllegalStateException("the answer is not JSON: " + e.getMessage(), e);
        }
    }

    private Mono<Value> value(Selection selected, String key) {
        return send(selected, HttpVerb.GET, selected.path("/v1.0", "/" + Links.encode(key)), Map.of(), null)
                .filter(answer -> answer.body().length > 0)
                .map(answer -> {
                    String etag = answer.etag() == null ? "" : answer.etag();
                    try {
                        JsonNode document = json.readTree(answer.body());
                        return new Value(
                                json.writerWithDefaultPrettyPrinter().writeValueAsString(document), true, etag);
                    } catch (IOException e) {
                        return new Value(new String(answer.body(), StandardCharsets.UTF_8), false, etag);
                    }
                });
    }

    /**
     * Changes or deletes a value, if it has not been changed since it was shown.
     *
     * @return the address to go on with; if the change fails, the page that says why
     */
    Mono<Object> change(PageParameters form) {
        Selection selected = select(selections(form.viewer()), form);
        String key = form.raw("key");
        if (selected == null || key.isEmpty()) {
            return model(form, "The store or the key is missing.").cast(Object.class);
        }
        boolean isDeletion = form.isSet("delete");
        Mono<RuntimeApi.Answer> change = isDeletion ? delete(selected, key, form) : save(selected, key, form);
        return change.<Object>map(done -> {
                    LOG.info(
                            "{} '{}' in {} of {}, as {} asked for on the dashboard",
                            isDeletion ? "Deleted" : "Changed",
                            key,
                            selected.store().name(),
                            selected.store().app(),
                            form.viewer().name());
                    return Links.to(
                            "/state",
                            "app",
                            selected.store().app(),
                            "store",
                            selected.store().name(),
                            "prefix",
                            form.text("prefix"),
                            "list",
                            form.text("list"),
                            "key",
                            isDeletion ? "" : key);
                })
                .onErrorResume(error -> model(form, "Not changed: " + error.getMessage()));
    }

    private Mono<RuntimeApi.Answer> delete(Selection selected, String key, PageParameters form) {
        Map<String, String> condition = form.isSet("etag") ? Map.of("If-Match", form.text("etag")) : Map.of();
        String path = selected.path("/v1.0", "/" + Links.encode(key) + "?concurrency=first-write");
        return send(selected, HttpVerb.DELETE, path, condition, null);
    }

    private Mono<RuntimeApi.Answer> save(Selection selected, String key, PageParameters form) {
        ObjectNode item = json.createObjectNode().put("key", key);
        try {
            JsonNode value = json.readTree(form.raw("value"));
            if (value.isMissingNode()) {
                return Mono.error(new IllegalArgumentException("there is no value (expected: JSON, such as null)"));
            }
            item.set("value", value);
            item.putObject("options").put("concurrency", "first-write");
            if (form.isSet("etag")) {
                item.put("etag", form.text("etag"));
            }
            byte[] body = json.writeValueAsBytes(json.createArrayNode().add(item));
            return send(
                    selected,
                    HttpVerb.POST,
                    selected.path("/v1.0", ""),
                    Map.of("Content-Type", "application/json"),
                    body);
        } catch (JsonProcessingException e) {
            return Mono.error(new IllegalArgumentException("the value is not JSON: " + e.getOriginalMessage(), e));
        }
    }

    private Mono<RuntimeApi.Answer> send(
            Selection selected, HttpVerb method, String path, Map<String, String> headers, byte @Nullable [] body) {
        return selected.viewer()
                .connect(selected.instance(), address -> api.send(method, address, path, headers, body));
    }
}
