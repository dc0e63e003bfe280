package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.state.StateStoreKit;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The in-memory store, served by a process of its own. */
@Tag("slow")
class PluggableStateStoreTests extends StateStoreKit {

    private static final int LIMIT = 200;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final StateServices services = new StateServices(memory(TimeSource.of(clock)), LIMIT);

    @TempDir
    Path folder;

    private final List<ComponentProcess> processes = new ArrayList<>();

    static StateStore memory(TimeSource time) {
        return TestManifest.of("state.in-memory").at(time).create(StateStore.class);
    }

    @Override
    protected StateStore createStore() {
        return createStore("memory");
    }

    /** Through a process of its own, which {@link #connectionCut} leaves alone. */
    @Override
    protected StateStore createSecondClient() {
        return createStore("witness");
    }

    private StateStore createStore(String name) {
        processes.add(ComponentProcess.start(folder, name, services.all()));
        return ComponentProcess.manifest(folder, "state." + name)
                .with("region", "north")
                .create(StateStore.class);
    }

    @Override
    protected void letTimePass(Duration time) {
        clock.advanceTimeBy(time);
    }

    @Override
    protected Runnable connectionCut() {
        return () -> processes.get(0).restart();
    }

    @Test
    void the_component_gets_the_metadata_of_its_manifest() {
        assertThat(services.metadata()).containsExactly(entry("region", "north"));
    }

    @Test
    void it_can_do_what_the_component_declares() {
        StateStore store = createStore("other");
        store.init().block();
        assertThat(store.capabilities()).contains("ETAG", "TRANSACTIONAL", "ACTOR");
        store.close().block();
    }

    @Test
    void aTransactionLargerThanTheComponentAllowsIsNotSent() {
        StateStore store = createStore("other");
        List<StoreOperation> operations = Collections.nCopies(LIMIT + 1, new StoreDelete("k"));
        assertThatThrownBy(() -> store.transact(operations).block())
                .hasMessageContaining("contains " + (LIMIT + 1) + " operations")
                .hasMessageEndingWith("supports: " + LIMIT);
        store.close().block();
    }

    @AfterEach
    void stopProcesses() {
        processes.forEach(ComponentProcess::close);
    }
}
