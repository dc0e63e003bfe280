package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.BeanLab.ChangedShop;
import dev.inlay.internal.workflow.BeanLab.Script;
import dev.inlay.internal.workflow.BeanLab.Scripted;
import dev.inlay.internal.workflow.BeanLab.Shop;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Three instances with a workflow in a queue. */
abstract class QueueScenarios {

    static final Duration MINUTE = Duration.ofMinutes(1);

    BeanLab beans = new BeanLab(1, 3, false);

    @Workflow(value = "Script", queue = "orders")
    static class Queued extends Scripted {

        Queued(WorkflowContext flow, Shop shop, ChangedShop changed) {
            super(flow, shop, changed);
        }
    }

    @AfterEach
    void close() {
        beans.close();
    }

    void deploy(Integer concurrency, Integer perKey, String rate, Function<Scripted, String> code) {
        beans.queues = Map.of("orders", QueueSettings.of(concurrency, perKey, rate));
        beans.deployClasses(Queued.class);
        beans.deploy(code);
    }

    void start(String id, String key) {
        beans.lab.result(
                beans.client().start(Script.class, StartOptions.withId(id).queueKey(key), script -> script.run("")));
        beans.lab.pass(Duration.ofMillis(200));
    }

    List<String> running(String... ids) {
        return Stream.of(ids)
                .filter(id -> beans.info(id).status() == WorkflowStatus.RUNNING)
                .toList();
    }

    void assertNothingIsLeft() {
        beans.lab.pass(Duration.ofMinutes(2));
        assertThat(beans.lab.scheduler.names()).isEmpty();
        assertThat(beans.lab.store.values.keySet()).noneMatch(key -> key.contains(".queue||"));
    }

    void crashAtWrite(int number) {
        AtomicInteger left = new AtomicInteger(number);
        beans.lab.store.aroundWrite = writer -> {
            if (left.decrementAndGet() == 0) {
                beans.lab.killAll();
            }
        };
    }
}
