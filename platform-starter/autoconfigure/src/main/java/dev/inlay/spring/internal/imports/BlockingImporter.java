package dev.inlay.spring.internal.imports;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.error.InlayException;
import dev.inlay.error.SecretError;
import dev.inlay.internal.boot.StandaloneStore;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.secret.SecretClient;
import dev.inlay.secret.SecretStore;
import dev.inlay.spring.internal.runtime.EarlyRuntimeSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import reactor.core.publisher.Mono;

/**
 * Reads imports into the Environment, before the application context exists. Each store is opened for its import, and closed after it.
 * Secrets come first, so that the settings of a configuration store can have placeholders for them.
 */
final class BlockingImporter {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingImporter.class);

    private final ConfigurableEnvironment environment;
    private final EarlyRuntimeSettings settings;

    /** The log is not configured yet. */
    private final List<String> warnings = new ArrayList<>();

    private BlockingImporter(ConfigurableEnvironment environment, EarlyRuntimeSettings settings) {
        this.environment = environment;
        this.settings = settings;
    }

    /** @param locations in the order in which they were declared */
    static void importAll(List<String> locations, ConfigurableEnvironment environment, SpringApplication application) {
        List<StoreImport> imports = locations.stream()
                .map(StoreImport::parse)
                .sorted(Comparator.comparing(each -> !each.isSecrets()))
                .toList();
        try (EarlyRuntimeSettings settings = new EarlyRuntimeSettings(environment, application)) {
            BlockingImporter importer = new BlockingImporter(environment, settings);
            imports.forEach(importer::add);
            List<StoreImport> configuration =
                    imports.stream().filter(each -> !each.isSecrets()).toList();
            boolean isIsolated = importer.isIsolated();
            application.addInitializers(context -> {
                importer.warnings.forEach(LOG::warn);
                ImportUpdater.register(configuration, isIsolated, context);
            });
        }
    }

    private boolean isIsolated() {
        return environment.getProperty("inlay.isolated", Boolean.class, false);
    }

    private void add(StoreImport imported) {
        Map<String, Object> properties = Map.of();
        try {
            properties = read(imported);
        } catch (ImportException e) {
            if (imported.isOptional()) {
                warnings.add(e.description() + ". The start goes on, because it is optional");
            } else if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
                // A build has no servers, and the start reads the store anyway.
                warnings.add(e.description() + ". Ahead-of-time processing chooses the beans without its properties");
            } else {
                throw e;
            }
        }
        environment
                .getPropertySources()
                .addBefore(ImportResolver.MARK + imported.location(), new ImportedProperties(imported, properties));
    }

    private Map<String, Object> read(StoreImport imported) {
        StandaloneStore store = find(imported);
        try {
            if (store.has(imported.isSecrets() ? SecretStore.class : ConfigurationStore.class, imported.store())) {
                store.start().block();
                return imported.isSecrets()
                        ? readSecrets(imported, store.secrets())
                        : readItems(imported, store.configuration());
            }
        } catch (RuntimeException e) {
            throw new ImportException(imported.location(), ErrorMessages.of(e), cureOf(e), e);
        } finally {
            store.close().onErrorComplete().block();
        }
        if (isIsolated()) {
            // A test does not have the components that the platform provides.
            warnings.add("The import " + imported.location() + " is empty: the isolated application has no such store");
            return Map.of();
        }
        throw new ImportException(
                imported.location(),
                "there is no " + (imported.isSecrets() ? "secret" : "configuration") + " store '" + imported.store()
                        + "' (components: " + store.configuredComponents() + ")",
                "describe it in inlay.components." + imported.store()
                        + " or in a manifest whose scopes are empty or list the"
                        + " app id, or put optional: before the import",
                null);
    }

    private StandaloneStore find(StoreImport imported) {
        try {
            return new StandaloneStore(settings.runtimeBuilder(), imported.store());
        } catch (RuntimeException e) {
            throw new ImportException(
                    imported.location(),
                    ErrorMessages.of(e),
                    "correct that. An import is read before any bean exists, so the factory of its store must be on the class"
                            + " path, and its connection in the manifest or in properties",
                    e);
        }
    }

    private static String cureOf(RuntimeException failure) {
        return failure instanceof InlayException known && known.code() == SecretError.DENIED
                ? "allow the secret in spec.secrets.scopes of the Configuration"
                : "check that the store is running and has what the import names, and its address and credentials. To start"
                        + " without it, put optional: before the import and set ignoreErrors in the component";
    }

    private static Map<String, Object> readSecrets(StoreImport imported, SecretClient client) {
        Map<String, Object> properties = new HashMap<>();
        if (imported.keys().isEmpty()) {
            new TreeMap<>(await(client.getAll(imported.store(), imported.metadata())))
                    .forEach((secret, entries) -> imported.addSecret(secret, entries, properties));
        }
        for (String secret : imported.keys()) {
            imported.addSecret(secret, await(client.get(imported.store(), secret, imported.metadata())), properties);
        }
        return properties;
    }

    private static Map<String, Object> readItems(StoreImport imported, ConfigurationClient client) {
        Map<String, Object> properties = new HashMap<>();
        imported.apply(await(client.get(imported.store(), imported.keys(), imported.metadata())), properties);
        return properties;
    }

    private static <T> T await(Mono<T> call) {
        return Objects.requireNonNull(call.block());
    }
}
