package dev.inlay.component.vault.internal;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.secret.SecretStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads secrets from version 2 of Vault's key/value engine. Keeps none of them. */
final class VaultSecretStore implements SecretStore {

    /** The memory of an entry, beside its text. */
    private static final long ENTRY_SIZE = 128;

    private final VaultClient vault;
    private final SecretPaths paths;
    private final boolean isText;

    /** An engine never goes back to version 1, so one answer is enough. */
    private volatile boolean isVersion2;

    /** @param isText whether a secret is one entry with all its JSON */
    VaultSecretStore(VaultClient vault, SecretPaths paths, boolean isText) {
        this.vault = vault;
        this.paths = paths;
        this.isText = isText;
    }

    @Override
    public Mono<Void> init() {
        return vault.open().then(vault.check());
    }

    @Override
    public Mono<Void> ping() {
        return vault.check();
    }

    @Override
    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
        return Mono.defer(() -> read(name, SecretPaths.version(metadata)));
    }

    private Mono<Map<String, String>> read(String name, String version) {
        String path = paths.secret(name, version);
        return find(path).map(reply -> {
            byte[] data = reply.status() == 200 ? reply.json("data", "data") : null;
            if (data == null || data[0] != '{') {
                throw vault.unexpected(path, reply);
            }
            if (isText) {
                return Map.of(name, VaultReply.text(data));
            }
            Map<String, String> entries = new LinkedHashMap<>();
            JsonText.fields(data).forEach((key, value) -> entries.put(key, VaultReply.text(value)));
            return entries;
        });
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
        return Mono.defer(() -> {
                    String version = SecretPaths.version(metadata);
                    Flux<Map.Entry<String, Map<String, String>>> secrets = names().flatMapSequential(
                                    name -> read(name, version).map(entries -> Map.entry(name, entries)),
                                    VaultClient.CONNECTIONS / 2);
                    return BulkLimits.collect(secrets, secret -> sizeOf(secret.getValue()));
                })
                .map(secrets -> {
                    Map<String, Map<String, String>> byName = new LinkedHashMap<>();
                    secrets.forEach(secret -> byName.put(secret.getKey(), secret.getValue()));
                    return byName;
                });
    }

    /** The names of the secrets in all folders below the prefix. */
    private Flux<String> names() {
        Flux<String> all = list("").expand(name -> isFolder(name) ? list(name) : Flux.empty());
        return BulkLimits.collect(all, name -> ENTRY_SIZE + name.length())
                .flatMapIterable(names -> names)
                .filter(name -> !isFolder(name));
    }

    private Flux<String> list(String folder) {
        String path = paths.list(folder);
        return find(path)
                .flatMapIterable(reply -> {
                    List<String> keys = reply.status() == 200 ? reply.texts("data", "keys") : null;
                    if (keys == null) {
                        throw vault.unexpected(path, reply);
                    }
                    return keys;
                })
                .map(key -> folder + key);
    }

    /** The reply; empty if there is no such secret or folder. */
    private Mono<VaultReply> find(String path) {
        return vault.get(path)
                .flatMap(
                        reply -> reply.isAbsent() ? refuseVersion1().then(Mono.<VaultReply>empty()) : Mono.just(reply));
    }

    /** An engine of version 1 answers all paths of version 2 as if the secret were missing. */
    private Mono<Void> refuseVersion1() {
        if (isVersion2) {
            return Mono.empty();
        }
        return vault.get(paths.mount()).flatMap(mount -> {
            byte[] type = mount.json("data", "type");
            byte[] version = mount.json("data", "options", "version");
            if (version != null && VaultReply.text(version).equals("2")) {
                isVersion2 = true;
            } else if (type != null && List.of("kv", "generic").contains(VaultReply.text(type))) {
                return Mono.error(new InlayException(
                        CommonError.INTERNAL,
                        "the key/value engine '" + paths.engine() + "' of Vault at " + address()
                                + " has version 1 (expected: version 2; cure: name another engine in enginePath, or run"
                                + " 'vault kv enable-versioning " + paths.engine()
                                + "', which changes the paths for all clients and policies of the engine)"));
            }
            return Mono.<Void>empty();
        });
    }

    private static boolean isFolder(String name) {
        return name.endsWith("/");
    }

    private static long sizeOf(Map<String, String> entries) {
        return entries.entrySet().stream()
                .mapToLong(entry ->
                        ENTRY_SIZE + entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    /** As in Dapr's metadata API. */
    @Override
    public List<String> capabilities() {
        return isText ? List.of() : List.of("MULTIPLE_KEY_VALUES_PER_SECRET");
    }

    @Override
    public String address() {
        return vault.address();
    }

    @Override
    public Mono<Void> close() {
        return vault.close();
    }
}
