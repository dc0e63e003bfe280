package dev.inlay.services.aws;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.workflow.EmbeddedWorker;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.StopPolicy;
import dev.inlay.internal.workflow.typed.declaration.Proxies;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** A workflow is an actor, so this also runs the fence of actors. */
class DynamoDbWorkflowTests {

    private static final Proxies INTERFACES = new Proxies() {
        @Override
        public <T> T create(Class<T> type, InvocationHandler handler) {
            return type.isInterface()
                    ? type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler))
                    : null;
        }
    };

    @Activities("Shop")
    interface Shop {
        String reserve(String item);
    }

    @Workflow("Order")
    interface Order {
        @Run
        String run(String item);

        @Signal
        void approve(String approver);
    }

    @Workflow("Order")
    static class OrderWorkflow implements Order {
        private final WorkflowContext flow;
        private final Shop shop;
        private String approver;

        OrderWorkflow(WorkflowContext flow, Shop shop) {
            this.flow = flow;
            this.shop = shop;
        }

        @Override
        public String run(String item) {
            String reservation = shop.reserve(item);
            flow.await(() -> approver != null);
            return reservation + ", approved by " + approver;
        }

        @Override
        public void approve(String name) {
            approver = name;
        }
    }

    private final MotoServer server = MotoServer.shared();
    private final String table = server.createTable("key");
    private final List<String> reserved = new CopyOnWriteArrayList<>();

    @Test
    void a_workflow_goes_on_after_a_restart_and_can_be_purged() {
        run(client -> {
            await(client.start(Order.class, "order-1", order -> order.run("a book")));
            AwsFixture.eventually(() -> assertThat(keys()).anyMatch(key -> key.contains("history-000003")));
        });
        run(client -> {
            await(client.signal(Order.class, "order-1", order -> order.approve("Ann")));

            assertThat(result(client.result("order-1", String.class))).isEqualTo("reserved a book, approved by Ann");
            await(client.purge("order-1"));
        });

        assertThat(reserved).containsExactly("a book");
        assertThat(keys()).noneMatch(key -> key.contains("history"));
    }

    private List<String> keys() {
        try (DynamoDbClient client = server.client(DynamoDbClient.builder())) {
            return client.scan(scan -> scan.tableName(table)).items().stream()
                    .map(item -> item.get("key").s())
                    .toList();
        }
    }

    private void run(Consumer<WorkflowClient> use) {
        Map<String, String> fields = new HashMap<>(server.fields());
        fields.putAll(Map.of("table", table, "ttlAttributeName", "ttl", "actorStateStore", "true"));
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
                .component(ComponentManifest.of(
                        "statestore", "state.aws.dynamodb", "v1", fields, ResourceSource.of("the test")))
                .withoutSecondInstanceProbe()
                .build();
        ExecutorService threads = Executors.newCachedThreadPool();
        LazyWorkflows block = runtime.client(LazyWorkflows.class);
        BeanWorkflows workflows = new BeanWorkflows(block, INTERFACES, threads);
        Shop shop = item -> {
            reserved.add(item);
            return "reserved " + item;
        };
        EmbeddedWorker worker = workflows.worker(
                List.of(OrderWorkflow.class),
                List.of(new ActivityBean(Shop.class, shop, method -> null)),
                Map.of(),
                Schedulers.boundedElastic(),
                new StopPolicy(Duration.ofMinutes(5)),
                null);
        try {
            runtime.start().block(Calls.TIMEOUT);
            block.engine().embed(worker);
            runtime.startInbound(AppHealth.alwaysHealthy()).block(Calls.TIMEOUT);
            use.accept(workflows.client(null));
        } finally {
            runtime.stop().block(Calls.TIMEOUT);
            worker.close();
            threads.shutdownNow();
        }
    }
}
