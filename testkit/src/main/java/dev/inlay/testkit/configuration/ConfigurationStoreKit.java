package dev.inlay.testkit.configuration;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.configuration.ConfigurationBlock;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.OneComponent;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Schedulers;

/**
 * What every {@link ConfigurationStore} promises. A store's test extends this class, creates the store, and writes to its backing
 * service as an operator would. Each test has keys of its own.
 */
public abstract class ConfigurationStoreKit implements ComponentRules {

    private final String prefix = "kit" + UUID.randomUUID().toString().substring(0, 8) + ".";
    private final Disposable.Composite subscriptions = Disposables.composite();
    private @Nullable ConfigurationStore store;

    /** A client of the backing service. The kit calls {@code init} and {@code close} on it. */
    protected abstract ConfigurationStore createStore() throws Exception;

    /** Sets items in the backing service, and deletes those that are {@link ConfigurationItem#DELETED}. They have no metadata. */
    protected abstract void write(Map<String, ConfigurationItem> items) throws Exception;

    /**
     * The ways in which the store can lose its server, such as a restart or a failover; none by default. Each one runs the step that it
     * is given, which calls {@link #write}, at a time when the store cannot be notified, and returns when the server is back.
     */
    protected List<Outage> outages() {
        return List.of();
    }

    /** See {@link #outages()}. */
    @FunctionalInterface
    public interface Outage {
        void around(Callable<?> write) throws Exception;
    }

    @BeforeEach
    final void openStore() throws Exception {
        store = createStore();
        await(store.init());
    }

    @AfterEach
    final void closeStore() {
        subscriptions.dispose();
        await(component().close());
    }

    @Override
    public final ConfigurationStore component() {
        return Objects.requireNonNull(store);
    }

    private static ConfigurationItem item(String value, int version) {
        return new ConfigurationItem(value, Integer.toString(version), Map.of());
    }

    private Map<String, ConfigurationItem> get(String... keys) {
        return result(component().get(Set.of(keys), Map.of()));
    }

    /** Subscribes to a store as the runtime does. The result always has the items that have arrived last. */
    protected final Map<String, ConfigurationItem> follow(ConfigurationStore followed, String... keys) {
        Map<String, ConfigurationItem> view = new ConcurrentHashMap<>();
        subscriptions.add(
                ConfigurationBlock.client(
                                OneComponent.of("kit", "configuration.kit", followed),
                                ResiliencyPolicies.none(),
                                TimeSource.system())
                        .blocking()
                        .subscribe(
                                "kit",
                                List.of(keys),
                                changed -> changed.forEach((key, item) ->
                                        view.compute(key, (same, old) -> item.isDeleted() ? null : item)))::close);
        return view;
    }

    /** Waits until an assertion holds. */
    protected static void eventually(Runnable assertion) {
        Awaitility.await()
                .atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .untilAsserted(assertion::run);
    }

    @Test
    final void items_are_read_by_key_and_a_missing_key_is_left_out() throws Exception {
        write(Map.of(prefix + "a", item("1", 7), prefix + "b", ConfigurationItem.of("2"), prefix + "c", item("3", 1)));

        assertThat(get(prefix + "a", prefix + "b", prefix + "missing"))
                .isEqualTo(Map.of(prefix + "a", item("1", 7), prefix + "b", ConfigurationItem.of("2")));
        assertThat(get(prefix + "missing")).isEmpty();
    }

    @Test
    final void keys_and_values_are_text_and_no_patterns_or_commands() throws Exception {
        Map<String, ConfigurationItem> items = new HashMap<>();
        for (String key : List.of("*", "%", "a-b c", "A-B C", "grüße/你好", "'; select 1 --", "{\"a\",b}\\")) {
            items.put(prefix + key, item("«" + key + "|\n»", 1));
        }
        Map<String, ConfigurationItem> view = follow(component(), prefix + "*", prefix + "grüße/你好");

        write(items);

        items.forEach((key, item) -> assertThat(get(key)).isEqualTo(Map.of(key, item)));
        eventually(() -> assertThat(view).containsOnlyKeys(prefix + "*", prefix + "grüße/你好"));
    }

    @Test
    final void more_items_than_fit_a_page_are_all_read() throws Exception {
        Map<String, ConfigurationItem> items = new HashMap<>();
        for (int i = 0; i < 450; i++) {
            items.put(prefix + i, item("v" + i, 1));
        }
        write(items);

        assertThat(get()).containsAllEntriesOf(items);
        assertThat(get(items.keySet().toArray(String[]::new))).isEqualTo(items);
    }

    @Test
    final void a_watch_begins_with_an_empty_element_and_reports_every_later_change() throws Exception {
        Queue<Set<String>> reports = new ConcurrentLinkedQueue<>();
        subscriptions.add(component()
                .watch(Set.of(prefix + "a"), Map.of())
                .subscribeOn(Schedulers.parallel())
                .subscribe(reports::add));
        eventually(() -> assertThat(reports).isNotEmpty());
        assertThat(reports.remove()).isEmpty();

        write(Map.of(prefix + "a", item("1", 1)));

        eventually(() -> assertThat(reports).anyMatch(keys -> keys.isEmpty() || keys.contains(prefix + "a")));
    }

    @Test
    final void subscribers_get_new_changed_and_deleted_items() throws Exception {
        write(Map.of(prefix + "changed", item("old", 1), prefix + "deleted", item("old", 1)));
        Map<String, ConfigurationItem> ofAll = follow(component());
        Map<String, ConfigurationItem> ofTwo = follow(component(), prefix + "deleted", prefix + "new");
        assertThat(ofTwo).containsOnlyKeys(prefix + "deleted");

        write(Map.of(prefix + "deleted", ConfigurationItem.DELETED, prefix + "new", item("new", 1)));
        for (int version = 2; version <= 20; version++) {
            write(Map.of(prefix + "changed", item("v" + version, version)));
        }

        eventually(() -> assertThat(ofTwo).isEqualTo(Map.of(prefix + "new", item("new", 1))));
        eventually(() -> assertThat(ofAll)
                .containsEntry(prefix + "changed", item("v20", 20))
                .containsEntry(prefix + "new", item("new", 1))
                .doesNotContainKey(prefix + "deleted"));
    }

    @Test
    final void a_subscriber_gets_what_changed_during_an_outage_and_what_changes_after_it() throws Exception {
        Map<String, ConfigurationItem> view = follow(component(), prefix + "a", prefix + "b");
        for (Outage outage : outages()) {
            write(Map.of(prefix + "a", item("before", 1), prefix + "b", item("before", 1)));
            eventually(() -> assertThat(view.values()).containsExactly(item("before", 1), item("before", 1)));

            outage.around(() -> {
                write(Map.of(prefix + "a", item("during", 2), prefix + "b", ConfigurationItem.DELETED));
                return true;
            });

            eventually(() -> assertThat(view).isEqualTo(Map.of(prefix + "a", item("during", 2))));
        }
        write(Map.of(prefix + "a", item("after", 3)));
        eventually(() -> assertThat(view).isEqualTo(Map.of(prefix + "a", item("after", 3))));
    }
}
