package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.internal.support.Durations;
import dev.inlay.message.InvokeResponse;
import dev.inlay.metadata.RuntimeMetadata;
import java.io.IOException;
import java.util.List;

/** Creates the response of {@code GET /v1.0/metadata}. */
final class MetadataResponse {

    private MetadataResponse() {}

    static InvokeResponse of(RuntimeMetadata metadata, List<HttpBlock> blocks) {
        return Responses.json(200, Json.write(json -> write(json, metadata, blocks)));
    }

    private static void write(JsonGenerator json, RuntimeMetadata metadata, List<HttpBlock> blocks) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", metadata.appId());
        json.writeStringField("runtimeVersion", metadata.runtimeVersion());
        writeList(json, "enabledFeatures", metadata.enabledFeatures());
        if (!metadata.components().isEmpty()) {
            json.writeArrayFieldStart("components");
            for (RuntimeMetadata.LoadedComponent component : metadata.components()) {
                write(json, component);
            }
            json.writeEndArray();
        }
        json.writeFieldName("extended");
        Json.writeStrings(json, metadata.extended());
        for (HttpBlock block : blocks) {
            block.writeMetadata(json);
        }
        RuntimeMetadata.AppConnection app = metadata.app();
        if (app != null) {
            json.writeFieldName("appConnectionProperties");
            write(json, app);
        }
        Json.writeNames(json, "resiliencies", metadata.resiliencies());
        json.writeEndObject();
    }

    private static void writeList(JsonGenerator json, String field, List<String> texts) throws IOException {
        if (!texts.isEmpty()) {
            json.writeFieldName(field);
            json.writeArray(texts.toArray(String[]::new), 0, texts.size());
        }
    }

    private static void write(JsonGenerator json, RuntimeMetadata.LoadedComponent component) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", component.name());
        json.writeStringField("type", component.type());
        json.writeStringField("version", component.version());
        writeList(json, "capabilities", component.capabilities());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, RuntimeMetadata.AppConnection app) throws IOException {
        json.writeStartObject();
        if (app.port() > 0) {
            json.writeNumberField("port", app.port());
        }
        json.writeStringField("protocol", app.protocol());
        json.writeStringField("channelAddress", app.channelAddress());
        if (app.maxConcurrency() > 0) {
            json.writeNumberField("maxConcurrency", app.maxConcurrency());
        }
        RuntimeMetadata.AppHealth health = app.health();
        if (health != null) {
            json.writeObjectFieldStart("health");
            if (!health.path().isEmpty()) {
                json.writeStringField("healthCheckPath", health.path());
            }
            json.writeStringField("healthProbeInterval", Durations.format(health.interval()));
            json.writeStringField("healthProbeTimeout", Durations.format(health.timeout()));
            json.writeNumberField("healthThreshold", health.threshold());
            json.writeEndObject();
        }
        json.writeEndObject();
    }
}
