package dev.inlay.internal.middleware;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.message.MessageFilter;
import java.util.ArrayList;
import java.util.List;

/**
 * The pipelines of a Configuration. Their handlers run in the configured order.
 *
 * @param server filters requests to the HTTP API: {@code spec.httpPipeline}
 * @param app filters calls to an application that speaks HTTP, and to HTTP endpoints: {@code spec.appHttpPipeline}
 */
public record Pipelines(MessageFilter server, MessageFilter app) {

    private static final MessageFilter NO_OP = (request, next) -> next.apply(request);

    /**
     * Reads the pipelines. Components are looked up at every request.
     *
     * @throws InvalidManifestException listing the errors in both pipelines
     */
    public static Pipelines of(ConfigurationManifest configuration, ComponentLookup components) {
        List<Fault> faults = new ArrayList<>();
        ManifestFields spec = configuration.fields(faults);
        Pipelines pipelines = new Pipelines(
                pipeline("server", spec.child("httpPipeline"), components),
                pipeline("app", spec.child("appHttpPipeline"), components));
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return pipelines;
    }

    private static MessageFilter pipeline(String name, ManifestFields fields, ComponentLookup components) {
        List<PipelineHandler> handlers = fields.items("handlers").stream()
                .map(handler -> new PipelineHandler(
                        handler.requiredText("name", "ratelimit"),
                        handler.requiredText("type", "middleware.http.ratelimit"),
                        handler.text("version")))
                .toList();
        return handlers.isEmpty() ? NO_OP : new Pipeline(name, handlers, components);
    }
}
