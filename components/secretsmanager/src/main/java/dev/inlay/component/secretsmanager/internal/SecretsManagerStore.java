package dev.inlay.component.secretsmanager.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.aws.internal.AwsService;
import dev.inlay.aws.internal.AwsSettings;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.secret.SecretStore;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import software.amazon.awssdk.services.secretsmanager.model.GetSecretValueResponse;

/** Reads secrets from AWS Secrets Manager, and keeps none. Has no ping, because there is no call that every policy allows. */
final class SecretsManagerStore implements SecretStore {

    /** The memory of a name or an entry, beside its text. */
    private static final long ENTRY_SIZE = 128;

    private static final int READS_OF_ALL = 8;

    private final AwsSettings settings;
    private final boolean splitsJson;
    private final AwsService<Secrets> secrets;

    private SecretsManagerStore(AwsSettings settings, boolean splitsJson) {
        this.settings = settings;
        this.splitsJson = splitsJson;
        this.secrets = new AwsService<>("the secret store", settings, connection -> new Secrets(connection));
    }

    static Component of(ComponentContext context) {
        return new SecretsManagerStore(
                new AwsSettings(context), context.metadata().flag("multipleKeyValuesPerSecret"));
    }

    @Override
    public Mono<Void> init() {
        return secrets.open().then();
    }

    @Override
    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
        return secrets.open()
                .flatMap(open -> open.read(name, find(metadata, "version_id"), find(metadata, "version_stage")))
                .map(this::entries);
    }

    private static @Nullable String find(Map<String, String> metadata, String key) {
        String value = metadata.get(key);
        return value == null || value.isEmpty() ? null : value;
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
        Flux<Map.Entry<String, Map<String, String>>> all = secrets.open()
                .flatMapMany(open -> open.names().flatMap(name -> open.read(name, null, null), READS_OF_ALL))
                .map(secret -> Map.entry(secret.name(), entries(secret)));
        return BulkLimits.collect(all, secret -> sizeOf(secret.getValue())).map(found -> {
            Map<String, Map<String, String>> byName = new TreeMap<>();
            found.forEach(secret -> byName.put(secret.getKey(), secret.getValue()));
            return byName;
        });
    }

    private Map<String, String> entries(GetSecretValueResponse secret) {
        if (secret.secretString() == null && secret.secretBinary() != null) {
            return Map.of(
                    secret.name(),
                    Base64.getEncoder().encodeToString(secret.secretBinary().asByteArray()));
        }
        String text = Objects.toString(secret.secretString(), "");
        byte[] json = text.strip().getBytes(UTF_8);
        if (!splitsJson || !JsonText.isDocument(json) || json[0] != '{') {
            return Map.of(secret.name(), text);
        }
        Map<String, String> entries = new LinkedHashMap<>();
        JsonText.fields(json)
                .forEach((key, value) -> entries.put(
                        key, value[0] == '"' ? JsonText.text(value) : new String(JsonText.compact(value), UTF_8)));
        return entries;
    }

    private static long sizeOf(Map<String, String> entries) {
        return ENTRY_SIZE
                + entries.entrySet().stream()
                        .mapToLong(entry -> ENTRY_SIZE
                                + entry.getKey().length()
                                + entry.getValue().length())
                        .sum();
    }

    @Override
    public List<String> capabilities() {
        return splitsJson ? List.of("MULTIPLE_KEY_VALUES_PER_SECRET") : List.of();
    }

    @Override
    public String address() {
        return settings.address();
    }

    @Override
    public Mono<Void> close() {
        return secrets.close();
    }
}
