package dev.inlay.testkit.component;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.state.StateStoreKit;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The kit for state stores accepts a store that checks values and names what is wrong with a broken one. */
class StateStoreKitTests {

    private static Supplier<StateStore> factory = MapStore::new;

    @Test
    void aStoreThatChecksValuesPasses() {
        run(MapStore::new)
                .assertSucceeds(
                        "aTransactionWithTheExpectedValuesIsExecuted",
                        "aTransactionWithAnUnexpectedValueWritesNothing",
                        "expectedValuesAreThoseBeforeTheTransaction",
                        "valuesAreComparedByteForByte",
                        "aTransactionWithoutOperationsChecksItsValues",
                        "ofSeveralWritersThatExpectTheSameValueExactlyOneSucceeds",
                        "aWriterThatHasLostItsPlaceWritesNothingMore");
    }

    @Test
    void aStoreThatIgnoresExpectedValuesIsFound() {
        run(() -> new MapStore() {
                    @Override
                    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
                        return transact(operations);
                    }
                })
                .assertFails("aTransactionWithAnUnexpectedValueWritesNothing");
    }

    @Test
    void aStoreThatWritesBeforeItHasCheckedIsFound() {
        run(() -> new MapStore() {
                    @Override
                    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
                        return Mono.fromRunnable(() -> {
                            check(expected.subList(0, Math.min(1, expected.size())));
                            write(operations);
                            check(expected);
                        });
                    }
                })
                .assertFails("aTransactionWithAnUnexpectedValueWritesNothing");
    }

    @Test
    void aStoreThatChecksAndWritesInTwoStepsIsFound() {
        run(() -> new MapStore() {
                    @Override
                    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
                        return Mono.defer(() -> {
                            check(expected);
                            // Without a gap, a busy machine may run each write before the next check.
                            return transact(operations).delaySubscription(Duration.ofMillis(5));
                        });
                    }
                })
                .assertFails("ofSeveralWritersThatExpectTheSameValueExactlyOneSucceeds");
    }

    @Test
    void aStoreThatComparesValuesAsTextIsFound() {
        run(() -> new MapStore() {
                    @Override
                    boolean matches(ExpectedValue expected, @Nullable StoredValue present) {
                        StateValue value = expected.value();
                        if (value == null || present == null) {
                            return super.matches(expected, present);
                        }
                        return new String(value.bytes(), UTF_8)
                                .equals(new String(present.value().bytes(), UTF_8));
                    }
                })
                .assertFails("valuesAreComparedByteForByte");
    }

    private static KitRun run(Supplier<StateStore> stores) {
        factory = stores;
        return KitRun.of(Kit.class);
    }

    /** Run by these tests only. */
    static class Kit extends StateStoreKit {
        @Override
        protected StateStore createStore() {
            return factory.get();
        }
    }

    private static class MapStore implements StateStore {

        private final Map<String, StoredValue> values = new HashMap<>();

        @Override
        public Set<StateFeature> features() {
            return Set.of(StateFeature.TRANSACTIONAL);
        }

        @Override
        public boolean checksValues() {
            return true;
        }

        @Override
        public Mono<StoredValue> get(StoreGet request) {
            return Mono.fromSupplier(() -> read(request.key()));
        }

        private synchronized @Nullable StoredValue read(String key) {
            return values.get(key);
        }

        @Override
        public Mono<Void> set(StoreSet request) {
            return transact(List.of(request));
        }

        @Override
        public Mono<Void> delete(StoreDelete request) {
            return transact(List.of(request));
        }

        @Override
        public Mono<Void> transact(List<StoreOperation> operations) {
            return Mono.fromRunnable(() -> write(operations));
        }

        @Override
        public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
            return Mono.fromRunnable(() -> checkAndWrite(operations, expected));
        }

        private synchronized void checkAndWrite(List<StoreOperation> operations, List<ExpectedValue> expected) {
            check(expected);
            write(operations);
        }

        final synchronized void check(List<ExpectedValue> expected) {
            for (ExpectedValue each : expected) {
                if (!matches(each, values.get(each.key()))) {
                    throw new UnexpectedValueException(each);
                }
            }
        }

        boolean matches(ExpectedValue expected, @Nullable StoredValue present) {
            return expected.matches(present);
        }

        final synchronized void write(List<StoreOperation> operations) {
            for (StoreOperation operation : operations) {
                if (operation instanceof StoreSet set) {
                    values.put(set.key(), new StoredValue(set.value(), null));
                } else {
                    values.remove(operation.key());
                }
            }
        }
    }
}
