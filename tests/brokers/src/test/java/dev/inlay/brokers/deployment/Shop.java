package dev.inlay.brokers.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractDocuments;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** What all versions of the application have in common. An instance takes its orders from the table {@code items}, and prints its contract and what waits. */
public final class Shop {

    private final ApplicationContext context;
    private final JdbcTemplate sql;
    private final Contracts contracts;
    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final Set<String> inProgress = ConcurrentHashMap.newKeySet();
    private final Set<String> printed = new HashSet<>();

    private Shop(ApplicationContext context) {
        this.context = context;
        this.sql = context.getBean(JdbcTemplate.class);
        this.contracts = context.getBean(InlayRuntime.class).client(Contracts.class);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // It runs until the process ends.
    public static void run(Class<?> application, String[] arguments) {
        Shop shop = new Shop(SpringApplication.run(application, arguments));
        byte[] contract = JsonCodec.standard().encode(ContractDocuments.write(shop.contracts.entries()));
        System.out.println("> contract " + new String(contract, UTF_8) + " .");
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(shop::poll, 0, 500, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        contracts.waiting().stream()
                .filter(wait -> !wait.isUnderstoodByPeer() && printed.add(wait.name()))
                .forEach(wait -> System.out.println("> waiting " + wait.name() + " ."));
        try {
            if (Boolean.getBoolean("replays")) {
                replayDeadLetters();
            }
            sql
                    .queryForList(
                            "select * from items where (token is null and creator = ?)"
                                    + " or (state = 'releasing' and id not in (select id from notes))",
                            Integer.getInteger("instance"))
                    .stream()
                    .filter(item -> inProgress.add((String) item.get("id")))
                    .forEach(item -> threads.execute(() -> work(item)));
        } catch (RuntimeException e) {
            System.out.println("> failed to poll: " + e);
        }
    }

    /** As an operator does after the cure. */
    private void replayDeadLetters() {
        RawTopicClient topics = context.getBean(InlayRuntime.class).client(RawTopicClient.class);
        for (ContractEntry entry : contracts.entries()) {
            if (entry.kind() == WorkKind.LISTENER) {
                topics.replay("pubsub", entry.name().substring("pubsub/".length()))
                        .block();
            }
        }
    }

    private void work(Map<String, Object> item) {
        String id = (String) item.get("id");
        Department department = context.getBean((String) item.get("department"), Department.class);
        try {
            if (item.get("token") instanceof String token) {
                department.release(id, token);
                sql.update("update items set state = 'released' where id = ?", id);
            } else if (sql.queryForObject("select token is null from items where id = ?", Boolean.class, id)) {
                sql.update("update items set token = ? where id = ?", department.store(id), id);
            }
        } catch (RuntimeException e) {
            System.out.println("> failed " + id + ": " + e);
        } finally {
            inProgress.remove(id);
        }
    }

    /** Stores and reads one kind of work. A call that fails is repeated. */
    public abstract static class Department {

        @Autowired
        private ApplicationContext context;

        /** Returns what the release needs. */
        public abstract String store(String id);

        public abstract void release(String id, String token);

        public void note(String id, String values) {
            sql().update("insert into notes values (?, ?)", id, values);
        }

        public void begin(String id) {
            sql().update("update items set has_begun = true where id = ?", id);
        }

        public void requireBegun(String id) {
            if (!sql().queryForObject("select has_begun from items where id = ?", Boolean.class, id)) {
                throw new IllegalStateException("its activity has not begun yet");
            }
        }

        public void awaitRelease(String id) {
            Awaitility.await()
                    .forever()
                    .dontCatchUncaughtExceptions()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(500))
                    .until(() ->
                            sql().queryForObject("select state <> 'held' from items where id = ?", Boolean.class, id));
        }

        /** No API starts a reminder early. */
        public void makeDue(String id) {
            if (sql().update(
                                    "update inlay_cluster_jobs set due_at = 0 where job_key like ? and queue like '%scheduled'",
                                    "%" + id + "%")
                    == 0) {
                throw new IllegalStateException("its reminder is not scheduled");
            }
        }

        public TaskOptions later(String id) {
            return TaskOptions.after(Duration.ofDays(1)).withKey(id);
        }

        public String call(String type, String id, String method) {
            return context.getBean(ActorClient.class)
                    .invoke(new ActorKey(type, id), method, null, String.class)
                    .block();
        }

        public String toJson(Object value) {
            return new String(context.getBean(JsonCodec.class).encode(value), UTF_8);
        }

        public void publish(String topic, String json) {
            Object event = JsonCodec.standard().decode(json.getBytes(UTF_8), Object.class);
            context.getBean(PublishClient.class).blocking().publish("pubsub", topic, event);
        }

        public BlockingJobClient jobs() {
            return context.getBean(JobClient.class).blocking();
        }

        public BlockingWorkflowClient workflows() {
            return context.getBean(WorkflowClient.class).blocking();
        }

        private JdbcTemplate sql() {
            return context.getBean(JdbcTemplate.class);
        }
    }
}
