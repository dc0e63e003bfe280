package dev.inlay.cli.local;

import dev.inlay.cli.terminal.JsonReader;
import dev.inlay.cli.terminal.Terminal;
import dev.inlay.internal.yaml.YamlLimits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.YAMLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code inlay publish}: publishes an event through a running application. */
@Command(name = "publish", description = "Publishes an event to a topic, through a running application.")
public final class PublishCommand extends ApiCommand {

    private static final Set<String> CLOUD_EVENT_FIELDS = Set.of("id", "source", "specversion", "type", "data");

    @Option(
            names = {"-i", "--publish-app-id"},
            required = true,
            paramLabel = "APP_ID",
            description = "The application whose component is used.")
    private String appId = "";

    @Option(
            names = {"-p", "--pubsub"},
            required = true,
            paramLabel = "NAME",
            description = "The component of the message broker.")
    private String pubsub = "";

    @Option(
            names = {"-t", "--topic"},
            required = true,
            description = "The topic.")
    private String topic = "";

    @Option(
            names = {"-m", "--metadata"},
            paramLabel = "JSON",
            description = "Metadata of the message, such as '{\"ttlInSeconds\":\"10\"}'.")
    private String metadata = "";

    public PublishCommand(Terminal terminal, Map<String, String> environment, Path workingDirectory) {
        super(terminal, environment, workingDirectory);
    }

    @Override
    String failure() {
        return "Error publishing topic " + topic + ": ";
    }

    @Override
    String notFound() {
        return "couldn't find a running Dapr instance with app ID " + appId;
    }

    @Override
    String execute() throws FailedRequestException {
        byte[] body = data();
        boolean isCloudEvent = JsonReader.readObject(new String(body, StandardCharsets.UTF_8))
                .keySet()
                .containsAll(CLOUD_EVENT_FIELDS);
        ApiResponse response = send(
                appId,
                "POST",
                "publish/" + encode(pubsub) + "/" + encode(topic) + metadataQuery(),
                isCloudEvent ? "application/cloudevents+json" : "application/json",
                body);
        if (response.statusCode() < 200 || response.statusCode() > 299) {
            throw new FailedRequestException("unexpected status code " + response.statusCode() + " on publishing to "
                    + topic + " in " + pubsub + (response.body().isEmpty() ? "" : ": " + response.body()));
        }
        return "Event published successfully";
    }

    /** Also accepts a flow mapping of YAML, such as <code>{key: value}</code>, which is easier to type in a shell. */
    static Map<?, ?> fields(String text) {
        Map<?, ?> fields = JsonReader.readObject(text);
        if (!fields.isEmpty() || !text.stripLeading().startsWith("{")) {
            return fields;
        }
        try {
            Object value = YamlLimits.load(text);
            return value instanceof Map<?, ?> map ? map : Map.of();
        } catch (YAMLException e) {
            return Map.of();
        }
    }

    private String metadataQuery() throws FailedRequestException {
        if (metadata.matches("\\s*(\\{\\s*}\\s*)?")) {
            return "";
        }
        Map<?, ?> values = fields(metadata);
        if (values.isEmpty()) {
            throw new FailedRequestException(
                    "--metadata '" + metadata + "' is invalid (expected: a JSON object such as {\"key\":\"value\"})");
        }
        return values.entrySet().stream()
                .map(entry -> "metadata." + encode(String.valueOf(entry.getKey())) + "="
                        + encode(String.valueOf(entry.getValue())))
                .collect(Collectors.joining("&", "?", ""));
    }
}
