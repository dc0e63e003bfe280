package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.call.CrashCounter;
import dev.inlay.internal.call.HintStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.activity.SideStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.MDC;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.ThrowingConsumer;

/** What holds for every kind of background method. The subclasses share two applications, because a start takes seconds. */
@SuppressWarnings("NullAway.Init")
@ExtendWith(BackgroundContract.Applications.class)
abstract class BackgroundContract {

    static final Duration LIMIT = Duration.ofSeconds(60);
    static final int CONCURRENCY = 6;

    /** Sets no property. */
    static ConfigurableApplicationContext standard;

    /** Has a low concurrency, tenants and a stored context, and has crashed twice. */
    static ConfigurableApplicationContext configured;

    final CountDownLatch end = new CountDownLatch(1);

    static final class Applications implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) throws IOException {
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get(Applications.class) == null) {
                Path home = Files.createTempDirectory("background-work");
                start(home);
                store.put(Applications.class, (ExtensionContext.Store.CloseableResource) () -> stop(home));
            }
        }
    }

    private static void start(Path home) {
        standard = Office.start(home.resolve("standard"));
        configured = Office.start(
                home.resolve("configured"),
                "tenants=true",
                "inlay.background.concurrency=" + CONCURRENCY,
                "inlay.background.context.mdc=request",
                "inlay.background.context.baggage=plan",
                "inlay.background.context.thread-locals=tenant");
        long earlier = Instant.now().getEpochSecond() - 60;
        crashes()
                .write("processes", ("a=" + earlier + "&b=" + earlier).getBytes(StandardCharsets.UTF_8))
                .block(LIMIT);
    }

    private static void stop(Path home) throws IOException {
        standard.close();
        configured.close();
        FileSystemUtils.deleteRecursively(home);
    }

    @AfterEach
    void endWork() {
        end.countDown();
        Office.TENANT.remove();
        MDC.clear();
    }

    static HintStore crashes() {
        return SideStore.unobserved(
                configured
                        .getBean(InlayRuntime.class)
                        .client(LazyWorkflows.class)
                        .context(),
                "crashes",
                CrashCounter.MEMORY);
    }

    static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).atMost(LIMIT).until(condition);
    }

    static Script submit(Kind kind, BeanFactory app, String method, ThrowingConsumer<Script> code) {
        Script script = new Script(code);
        kind.submit(app, method, script.id);
        return script;
    }

    static List<Script> submit(int count, Kind kind, BeanFactory app, String method, ThrowingConsumer<Script> code) {
        return Stream.generate(() -> submit(kind, app, method, code))
                .limit(count)
                .toList();
    }

    static void awaitReturn(Script script) {
        assertThat(script.returned).succeedsWithin(LIMIT);
    }

    static void note(BeanFactory app, Script script) {
        app.getBean(JdbcTemplate.class).update("INSERT INTO notes VALUES (?)", script.id);
    }

    static int notes(BeanFactory app, Script script) {
        return app.getBean(JdbcTemplate.class)
                .queryForList("SELECT id FROM notes WHERE id = ?", script.id)
                .size();
    }
}
