package dev.inlay.testkit.component;

import dev.inlay.secret.SecretStore;
import dev.inlay.testkit.secret.SecretStoreKit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The kit for secret stores accepts a correct store and names what is wrong with a broken one. */
class SecretStoreKitTests {

    private static Function<Map<String, Map<String, String>>, SecretStore> factory = MapStore::new;

    @Test
    void aCorrectStorePasses() {
        run(MapStore::new)
                .assertPasses(
                        "a_store_without_secrets_is_no_error",
                        "wrong_credentials_are_a_permanent_failure_that_does_not_show_them",
                        "secrets_are_read_after_a_restart_of_the_server");
    }

    @Test
    void anErrorForAMissingSecretIsFound() {
        run(secrets -> new MapStore(secrets) {
                    @Override
                    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
                        return super.get(name, metadata)
                                .switchIfEmpty(Mono.error(new IllegalArgumentException("no secret " + name)));
                    }
                })
                .assertFails("a_missing_secret_is_no_error");
    }

    @Test
    void aValueThatIsTrimmedIsFound() {
        run(secrets -> new MapStore(secrets) {
                    @Override
                    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
                        return super.get(name, metadata).map(entries -> {
                            Map<String, String> trimmed = new HashMap<>(entries);
                            trimmed.replaceAll((entry, value) -> value.strip());
                            return trimmed;
                        });
                    }
                })
                .assertFails("a_secret_is_read_with_its_value_unchanged");
    }

    @Test
    void aSecondCloseThatFailsIsFound() {
        run(secrets -> new MapStore(secrets) {
                    private boolean isClosed;

                    @Override
                    public Mono<Void> close() {
                        return Mono.fromRunnable(() -> {
                            if (isClosed) {
                                throw new IllegalStateException("already closed");
                            }
                            isClosed = true;
                        });
                    }
                })
                .assertFails("a_component_can_be_closed_twice");
    }

    @Test
    void aStoreThatBlocksIsFound() {
        run(secrets -> new MapStore(secrets) {
                    @Override
                    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
                        return Mono.fromCallable(() -> super.getAll(metadata)
                                .subscribeOn(Schedulers.single())
                                .block());
                    }
                })
                .assertFails("all_secrets_are_read_at_once");
    }

    @Test
    void aStoreThatShowsItsSecretsInLogsIsFound() {
        run(secrets -> new MapStore(secrets) {
                    @Override
                    public String toString() {
                        return "a store with " + secrets;
                    }
                })
                .assertFails("logs_cannot_show_secrets_by_accident");
    }

    private static KitRun run(Function<Map<String, Map<String, String>>, SecretStore> stores) {
        factory = stores;
        return KitRun.of(Kit.class);
    }

    /** Run by these tests only. */
    static class Kit extends SecretStoreKit {
        @Override
        protected SecretStore createStore(Map<String, Map<String, String>> secrets) {
            return factory.apply(secrets);
        }
    }

    private static class MapStore implements SecretStore {

        private final Map<String, Map<String, String>> secrets;

        MapStore(Map<String, Map<String, String>> secrets) {
            this.secrets = secrets;
        }

        @Override
        public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
            return Mono.justOrEmpty(secrets.get(name));
        }

        @Override
        public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
            return Mono.just(secrets);
        }
    }
}
