package dev.inlay.component.pluggable.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.secret.SecretStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;

class ProcessConnectionTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final String INIT = "store: Init";

    private final StateServices services = new StateServices(PluggableStateStoreTests.memory(TimeSource.system()), -1);

    @TempDir
    Path folder;

    private ComponentProcess process;
    private StateStore store;

    @BeforeEach
    void createStore() {
        process = new ComponentProcess(folder, "acme", settings -> {}, services.all());
        store = ComponentProcess.manifest(folder, "state.acme").create(StateStore.class);
    }

    @AfterEach
    void close() {
        store.close().block(LIMIT);
        process.close();
    }

    @Test
    void aProcessMayStartLaterThanTheApplication() {
        assertThatThrownBy(() -> store.init().block(LIMIT))
                .hasRootCauseInstanceOf(ConnectException.class)
                .hasMessageContaining(folder.resolve("acme.sock") + " does not exist")
                .hasMessageContaining("DAPR_COMPONENTS_SOCKETS_FOLDER");

        process.start();
        store.init().block(LIMIT);
        store.ping().block(LIMIT);
    }

    @Test
    void aRestartedProcessIsInitialisedBeforeItGetsTheNextCall() {
        process.start();
        store.init().block(LIMIT);
        process.restart();
        process.calls().clear();

        await().atMost(LIMIT).ignoreExceptions().until(() -> write("k"));
        assertThat(process.calls()).startsWith(INIT).contains("store: Set");
        assertThat(store.get(new StoreGet("k")).block(LIMIT)).isNotNull();
    }

    @Test
    void callsAtTheSameTimeShareOneInitialisation() {
        process.start();
        Flux.range(0, 50).flatMap(key -> store.get(new StoreGet("k" + key)), 50).blockLast(LIMIT);
        assertThat(Collections.frequency(process.calls(), INIT)).isEqualTo(1);
    }

    @Test
    void aProcessThatOnlyClosedTheConnectionIsNotInitialisedAgain() {
        process.close();
        process = new ComponentProcess(
                folder, "acme", settings -> settings.maxConnectionAge(1, TimeUnit.SECONDS), services.all());
        process.start();
        store.init().block(LIMIT);

        await().atMost(LIMIT).until(() -> write("k") && process.calls().contains("store: Ping"));
        assertThat(Collections.frequency(process.calls(), INIT)).isEqualTo(1);
    }

    @Test
    void withoutItsProcessEveryCallFailsAtOnceAndSaysWhy() {
        process.start();
        store.init().block(LIMIT);
        process.stop();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatThrownBy(() -> write("k"))
                        .satisfies(failure -> assertThat(Exceptions.unwrap(failure))
                                .isInstanceOf(ConnectException.class)
                                .hasMessageContaining("acme.sock")));
        assertThatThrownBy(() -> store.ping().block(LIMIT)).hasCauseInstanceOf(IOException.class);
    }

    @Test
    void aProcessThatServesAnotherCategoryIsRefused() {
        process.start();
        SecretStore secrets =
                ComponentProcess.manifest(folder, "secretstores.acme").create(SecretStore.class);

        assertThatThrownBy(() -> secrets.init().block(LIMIT))
                .isInstanceOfSatisfying(
                        InvalidComponentException.class,
                        failure -> assertThat(failure.isPermanent()).isTrue())
                .hasMessageContaining("acme.sock does not serve components of this category")
                .hasMessageContaining("dapr.proto.components.v1.SecretStore");
        secrets.close().block(LIMIT);
    }

    private boolean write(String key) {
        store.set(new StoreSet(key, StateValue.raw(new byte[] {1}))).block(LIMIT);
        return true;
    }
}
