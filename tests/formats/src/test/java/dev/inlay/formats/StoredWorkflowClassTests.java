package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.StopPolicy;
import dev.inlay.internal.workflow.typed.declaration.Proxies;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.scheduler.Schedulers;

/** What workflow classes have left in a store opens and continues: the notes of their steps, a queue and the progress of an activity. */
class StoredWorkflowClassTests {

    @Activities("Files")
    interface Files {

        @Activity(backoff = "1h", heartbeatTimeout = "1h")
        String copy();
    }

    @Workflow("Import")
    interface Import {

        @Run
        String run(boolean isFirst);

        @Update
        int add(String file);
    }

    @Workflow(value = "Import", version = 2, queue = "imports")
    static class Importer implements Import {

        private final WorkflowContext flow;
        private final Files files;
        private final List<String> added = new ArrayList<>();

        Importer(WorkflowContext flow, Files files) {
            this.flow = flow;
            this.files = files;
        }

        @Override
        public String run(boolean isFirst) {
            String began = flow.once(String.class, () -> "now") + " " + flow.patched("checked") + " " + flow.uuid();
            flow.tag("began", began);
            flow.await(Duration.ofDays(1), () -> !added.isEmpty());
            return isFirst ? flow.continueAsNew(false) : began + " " + added + " " + files.copy();
        }

        @Override
        public int add(String file) {
            added.add(file);
            if (file.isEmpty()) {
                throw new WorkflowFailure("no name");
            }
            return file.length();
        }
    }

    private static BlockingWorkflowClient host(ManagedRuntime runtime, Files files) {
        LazyWorkflows block = runtime.client(LazyWorkflows.class);
        Proxies interfaces = new Proxies() {
            @Override
            public <T> T create(Class<T> type, InvocationHandler handler) {
                return type.isInterface()
                        ? type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler))
                        : null;
            }
        };
        BeanWorkflows workflows = new BeanWorkflows(
                block,
                interfaces,
                task -> DetachedThreads.create(task, "workflow").start());
        block.engine()
                .embed(workflows.worker(
                        List.of(Importer.class),
                        List.of(new ActivityBean(Files.class, files, method -> null)),
                        Map.of("imports", QueueSettings.of(1, 1, null)),
                        Schedulers.boundedElastic(),
                        new StopPolicy(Duration.ofMinutes(5)),
                        null));
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        return workflows.client(null).blocking();
    }

    private static Integer add(BlockingWorkflowClient workflows, String id, String updateId, String file) {
        return workflows.update(Import.class, id, updateId, each -> each.add(file));
    }

    @Test
    @Timeout(120)
    void bothWorkflowsContinue(@TempDir Path folder) throws Exception {
        try (LoadedStore store =
                new LoadedStore("after-cedbf669/workflow-classes.sql", folder, "2026-11-02T10:00:00Z")) {
            BlockingWorkflowClient workflows = host(
                    store.start(store.manifest()),
                    () -> "from " + ActivityContext.current().progress(Integer.class) + " in attempt "
                            + ActivityContext.current().attempt());

            String began = workflows.get("busy").tags().get("began");
            assertThat(workflows.result("busy", String.class))
                    .startsWith("then true ")
                    .isEqualTo(began + " [second] from 7 in attempt 2");
            assertThat(add(workflows, "busy", "1", "another")).isEqualTo("first".length());
            assertThatThrownBy(() -> add(workflows, "busy", "2", "another")).hasMessage("no name");

            add(workflows, "waiting", "1", "third");
            assertThat(workflows.result("waiting", String.class))
                    .startsWith("now true ")
                    .endsWith("[third] from null in attempt 1");
        }
    }
}
